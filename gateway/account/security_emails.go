package account

import (
	"cmp"
	"context"
	"net/url"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Pages where people see their sessions, and their restrictions.
const (
	accountPath  = "/account"
	standingPath = "/account/standing"
)

// sendSecurityEmail emails a user about their account. words are pairs of a placeholder and its value. An unconfirmed
// address may be a stranger's, so it gets nothing. c is nil if no request has caused the email.
func (g *Handlers) sendSecurityEmail(c *edge.Call, u domain.User, kind string, words ...string) {
	if u.Verified && u.Email != "" && g.CanMail() {
		_ = g.queueEmail(c, domain.Mail{
			Kind:     kind,
			To:       u.Email,
			User:     u.ID,
			Words:    words,
			Until:    g.Now().Add(domain.MailLife),
			Language: u.Emails.Language,
		}, words...)
	}
}

// TellSignInChanged emails the owner about a change to the account's sign-in methods. change is a whole sentence, such
// as "A passkey was added to your account."
func (g *Handlers) TellSignInChanged(c *edge.Call, u domain.User, change string) {
	m := domain.Mail{Kind: methodsMail, Language: u.Emails.Language}
	if c.Caller == nil || c.Caller.User == u.ID {
		m.Language = g.LanguageOf(c)
	}
	m.Words = []string{"CHANGE", g.Language(m.Language).Say(change)}
	g.tellOwner(c, u, m)
}

// tellOwner sends a security alert. Unlike sendSecurityEmail, it also writes to an unconfirmed address, because that
// mailbox can reset the password and its owner has to know about a second factor that they did not add.
func (g *Handlers) tellOwner(c *edge.Call, u domain.User, m domain.Mail) {
	if u.Email != "" && HasMailbox(u.Email) && g.CanMail() && (u.Verified || g.AllowAlert(u.Email)) {
		m.To = u.Email
		m.User = u.ID
		m.Until = g.Now().Add(domain.MailLife)
		_ = g.queueEmail(c, m, m.Words...)
	}
}

// TellSuspended emails a user that they are suspended.
func (g *Handlers) TellSuspended(c *edge.Call, u domain.User) {
	g.sendSecurityEmail(c, u, suspendedMail, "UNTIL", web.WhenText(u.Suspension.Until), "REASON", u.Suspension.Reason)
}

// TellWebhookOff emails the operators of the server, and those of its space, that a webhook was disabled.
func (g *Handlers) TellWebhookOff(ctx context.Context, w *domain.Webhook) {
	staff, failed := g.StaffOf(ctx, w.Space)
	for id, roles := range staff {
		if roles.Has(domain.RoleOperator) {
			u, err := g.Services.Query.User(ctx, id)
			failed = cmp.Or(failed, err)
			g.sendSecurityEmail(nil, u, webhookMail, "ADDRESS", webhookOrigin(w), "REASON", w.OffReason,
				"WEBHOOK", w.ID.String())
		}
	}
	if failed != nil {
		g.Log.Warn("failed to notify operators of a disabled webhook", "webhook", w.ID, "error", failed)
	}
}

// webhookOrigin returns the scheme and host of a webhook, because the rest of its URL may hold a token.
func webhookOrigin(w *domain.Webhook) string {
	u, err := url.Parse(w.URL)
	if err != nil {
		return w.ID.String()
	}
	return u.Scheme + "://" + u.Host
}

// signInGracePeriod is the account age below which sign-ins send no email, because the owner is still setting up their
// devices.
const signInGracePeriod = time.Hour

// notifyNewSignIn emails a user about a sign-in from a new browser.
func (g *Handlers) notifyNewSignIn(c *edge.Call, u domain.User) {
	if c.At.Sub(u.CreatedAt) < signInGracePeriod {
		return
	}
	g.sendSecurityEmail(c, u, signInMail,
		"AGENT", web.AgentText(domain.CleanAgent(string(c.Request.Header.UserAgent()))))
}
