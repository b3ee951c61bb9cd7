package account

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// healthMailLife is how long a queued message about a health check remains worth sending.
const healthMailLife = 24 * time.Hour

var errNoOperatorMailbox = errors.New("no operator has an email address")

// healthEmails returns an email for each of the server's operators, and may return some together with an error. It
// includes unconfirmed addresses, because the first operator's address may be one.
func (g *Handlers) healthEmails(ctx context.Context, message domain.HealthMessage) (all []domain.Mail, failed error) {
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	kind := problemMail
	if message.Solved {
		kind = solvedMail
	}

	staff, failed := g.StaffOf(ctx, domain.FirstSpace)
	for id, roles := range staff {
		if !roles.Has(domain.RoleOperator) {
			continue
		}

		u, err := g.Services.Query.User(ctx, id)
		failed = cmp.Or(failed, err)
		if err != nil || u.Disabled || !HasMailbox(u.Email) {
			continue
		}

		sentences := make([]string, max(len(message.Sentences), 1))
		for i, sentence := range message.Sentences {
			sentences[i] = g.Language(u.Emails.Language).Say(sentence)
		}
		all = append(all, domain.Mail{
			Kind:     kind,
			To:       u.Email,
			User:     u.ID,
			Words:    []string{"PROBLEM", sentences[0], "REMEDY", strings.Join(sentences[1:], " ")},
			Until:    g.Now().Add(healthMailLife),
			Language: u.Emails.Language,
		})
	}
	return all, failed
}

// SendHealthEmail emails the server's operators without the queue, and returns nil if the SMTP server has accepted the
// message for at least one of them. Only then does it queue the emails that need a retry.
func (g *Handlers) SendHealthEmail(ctx context.Context, message domain.HealthMessage) error {
	emails, failed := g.healthEmails(ctx, message)
	delivered := false
	var retries []domain.Mail
	for _, m := range emails {
		switch err := g.Outbox.try(ctx, &m); domain.KindOf(err) {
		case domain.OK:
			delivered = true
		case domain.Unavailable:
			retries = append(retries, m)
			failed = err
		default:
			failed = cmp.Or(failed, err)
		}
	}
	if !delivered {
		return cmp.Or(failed, errNoOperatorMailbox)
	}

	for _, m := range retries {
		_ = g.Outbox.add(m, domain.CommandID{}) // it keeps trying to store the email
	}
	return nil
}

// TellProblem queues an email to the server's operators about a failing health check, once for each cause, and returns
// their number.
func (g *Handlers) TellProblem(ctx context.Context, check domain.HealthCheck, cause domain.CommandID) (int, error) {
	emails, failed := g.healthEmails(ctx, domain.HealthMessage{Sentences: []string{check.Summary, check.Remedy}})
	for _, m := range emails {
		err := g.Outbox.add(m, domain.DerivedCommandID("email", cause[:], m.User[:]))
		if !errors.Is(err, errAlreadyQueued) {
			failed = cmp.Or(failed, err)
		}
	}
	return len(emails), failed
}

// SendTestEmail sends an email to the caller without the queue, so that the error says whether the SMTP server works.
// It returns the address.
func (g *Handlers) SendTestEmail(c *edge.Call) (to string, err error) {
	u, err := g.Services.Query.User(c.Context(), c.Caller.User)
	if err != nil {
		return "", err
	}
	if !HasMailbox(u.Email) {
		return "", domain.Errorf(domain.Conflict, "Your account has no email address.")
	}

	m := domain.Mail{Kind: smtpTestMail, To: u.Email, Language: g.LanguageOf(c)}
	return u.Email, g.send(c.Context(), &m, func() error { return nil })
}
