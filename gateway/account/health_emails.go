package account

import (
	"cmp"
	"context"
	"errors"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// TellProblem emails the server's operators about a failing health check, once for each cause, and returns their
// number. It also writes to unconfirmed addresses, because the first operator's address may be one.
func (g *Handlers) TellProblem(ctx context.Context, check domain.HealthCheck, cause domain.CommandID) (int, error) {
	staff, failed := g.StaffOf(ctx, domain.FirstSpace)
	reached := 0
	for id, roles := range staff {
		if !roles.Has(domain.RoleOperator) {
			continue
		}

		u, err := g.Services.Query.User(ctx, id)
		failed = cmp.Or(failed, err)
		if err != nil || u.Disabled || !HasMailbox(u.Email) {
			continue
		}

		l := g.Speech(u.Emails.Language)
		words := []string{"PROBLEM", l.Say(check.Summary), "REMEDY", l.Say(check.Remedy)}
		m := domain.Mail{Kind: problemMail, To: u.Email, User: u.ID, Words: words, Until: g.Now().Add(noticeLife),
			Language: u.Emails.Language}
		err = g.Outbox.add(m, domain.DerivedCommandID("email", cause[:], id[:]))
		if !errors.Is(err, errAlreadyQueued) {
			failed = cmp.Or(failed, err)
		}
		reached++
	}
	return reached, failed
}

// SendTestEmail sends an email to the caller without the queue, so that the error says whether the SMTP server works.
// It returns the address.
func (g *Handlers) SendTestEmail(c *edge.Call) (to string, err error) {
	u, err := g.Services.Query.User(c.Context(), c.Who.User)
	if err != nil {
		return "", err
	}
	if !HasMailbox(u.Email) {
		return "", domain.Errorf(domain.Conflict, "Your account has no email address.")
	}

	m := domain.Mail{Kind: smtpTestMail, To: u.Email, Language: g.LanguageOf(c)}
	return u.Email, g.send(c.Context(), &m, func() error { return nil })
}
