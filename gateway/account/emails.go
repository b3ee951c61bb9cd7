package account

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/translation"
	"ticketing/gateway/web"
	"ticketing/internal/logredact"
)

// Email kinds. Queued emails are stored with these values, so never reuse a value for another purpose.
const (
	resetMail     = "password reset"
	verifyMail    = "confirmation"
	takenMail     = "sign-up notice"
	claimMail     = "claim"          // never queued; see claimMethodFor
	providerMail  = "single sign-on" // never queued; see usesProvider
	moveMail      = "new address"
	movedMail     = "changed address"
	passwordMail  = "password notice"
	signInMail    = "sign-in notice"
	deviceMail    = "device notice"
	methodsMail   = "sign-in methods notice"
	rescuedMail   = "rescue notice"
	guessingMail  = "incorrect codes notice"
	rolesMail     = "roles notice"
	promotedMail  = "promotion notice"
	suspendedMail = "suspension notice"
	webhookMail   = "webhook notice"
	problemMail   = "health notice"
	solvedMail    = "all-clear"
	smtpTestMail  = "test" // never queued
)

// mailText is the template of an email. The placeholder LIFE stands for the remaining lifetime of its link.
type mailText struct {
	subject, path string // path is the link's target
	before, after string
	secret        bool             // the link has a token
	proof         domain.ProofKind // the kind under which the token is registered at send time; 0 if already registered
}

var mailTexts = map[string]mailText{
	resetMail: {"Reset your password", resetPath,
		"We received a request to reset your password.\n\n" +
			"To choose a new password, open this link within LIFE:\n\n",
		"\n\nIf you did not request this, you can ignore this email. Your password will not change.\n",
		true, domain.ProveReset},
	verifyMail: {"Confirm your email address", verifyPath,
		"Welcome to SITE!\n\nTo confirm your email address, open this link within LIFE:\n\n",
		"\n\nIf you did not sign up, you can ignore this email.\n", true, domain.ProveVerify},
	takenMail: {"You already have an account", resetPath,
		"Someone tried to sign up with this email address, but you already have an account.\n\n" +
			"If you forgot your password, you can reset it here:\n\n",
		"\n\nIf this was not you, you can ignore this email.\n", false, 0},
	claimMail: {"Claim your account", resetPath,
		"Your earlier comments on SITE belong to an account with this email address.\n\n" +
			"To claim it and choose a password, open this link within LIFE:\n\n",
		"\n\nIf you did not request this, you can ignore this email.\n", true, domain.ProveReset},
	providerMail: {"Sign in", "/login",
		"Your account on SITE uses single sign-on, and has no password reset. Sign in here:\n\n",
		"\n\nIf you did not request this, you can ignore this email.\n", false, 0},
	moveMail: {"Confirm your new email address", movePath,
		"We received a request to use this email address for an account.\n\n" +
			"To confirm the change, open this link within LIFE:\n\n",
		"\n\nIf this was not you, you can ignore this email.\n", true, 0},
	movedMail: {"Your email address was changed", restorePath,
		"The email address of your account was changed. We will no longer send email to this address.\n\n" +
			"If this was not you, open this link within LIFE to recover your account and set a new password:\n\n",
		"\n\nIf this was you, you can ignore this email.\n", true, 0},
	passwordMail: {"Your password was changed", resetPath,
		"Your password was changed, and all other sessions were signed out.\n\n" +
			"If this was not you, reset your password here:\n\n",
		"\n\nIf this was you, you can ignore this email.\n", false, 0},
	signInMail: {"New sign-in to your account", resetPath,
		"Someone signed in to your account from a new browser: AGENT.\n\n" +
			"If this was not you, reset your password here to sign out all sessions:\n\n",
		"\n\nIf this was you, you can ignore this email.\n", false, 0},
	deviceMail: {"New sign-in to your account", accountPath,
		"You approved a sign-in from a terminal at the IP address ADDRESS.\n\n" +
			"If you did not start it yourself, end its session here:\n\n", "\n", false, 0},
	methodsMail: {"Your sign-in methods have changed", accountPath,
		"CHANGE\n\nIf you did not expect this, change your password and review your sign-in methods here:\n\n",
		"\n\nIf you cannot sign in, contact the site operator.\n", false, 0},
	rescuedMail: {"Your sign-in methods have changed", accountPath,
		"The server's administrator has reset your two-factor authentication or your password.\n\n" +
			"Review your sign-in methods here:\n\n", "\n", false, 0},
	guessingMail: {"Incorrect two-factor codes for your account", accountPath,
		"Someone entered several incorrect two-factor codes for your account. They had already passed the first " +
			"step of signing in, so they may know your password.\n\nIf this was not you, change your password here:\n\n",
		"\n\nIf this was you, you can ignore this email.\n", false, 0},
	rolesMail: {"Your roles have changed", accountPath,
		"An operator changed your roles on this site. Your roles are now: ROLES.\n\n" +
			"View your account:\n\n", "\n", false, 0},
	promotedMail: {"You are now a moderator", "/admin/welcome",
		"You can now moderate SITE. This page explains the basics:\n\n", "\n", false, 0},
	suspendedMail: {"You were banned", standingPath,
		"A moderator banned you until UNTIL. You can still sign in, but you cannot post.\n\n" +
			"Reason: REASON\n\nRead the statement of reasons, and how to appeal:\n\n", "\n", false, 0},
	webhookMail: {"A webhook was disabled", "/webhooks/WEBHOOK",
		"The webhook for ADDRESS was disabled. REASON\n\n" +
			"Its events are kept. Once the endpoint works again, enable the webhook here:\n\n", "\n", false, 0},
	problemMail: {"Your server needs attention", "/admin",
		"PROBLEM REMEDY\n\nThe overview page has the details:\n\n", "\n", false, 0},
	solvedMail: {"A problem on your server is solved", "/admin",
		"PROBLEM REMEDY\n\nThe overview page shows the health of your server:\n\n", "\n", false, 0},
	smtpTestMail: {"Test email", "/admin",
		"Your server can send email. If this message is in your spam folder, set up SPF and DKIM for the sender's " +
			"domain.\n\nThe overview page shows the health of your server:\n\n", "\n", false, 0},
}

// minLinkLife is the lifetime that a link with a token must have left to be sent.
const minLinkLife = 5 * time.Minute

// send renders an email and sends it. In development mode without a mailer, it shows the link instead. Every attempt
// produces the same link.
func (g *Handlers) send(ctx context.Context, m *domain.Mail, begin func() error) error {
	if m.Kind == receiptMail || m.Kind == answerMail {
		return g.sendNoticeMail(ctx, m, begin)
	}
	text, ok := mailTexts[m.Kind]
	if !ok { // queued by a node that runs a newer release
		return domain.Errorf(domain.Unavailable, "This release does not support this type of email.")
	}

	method, err := g.claimMethodFor(ctx, m)
	if err != nil || method == claimByOperator {
		return err
	}

	if method == claimByEmail {
		text = mailTexts[claimMail]
	}
	switch uses, err := g.usesProvider(ctx, m); {
	case err != nil:
		return err
	case uses:
		text = mailTexts[providerMail]
	}
	if m.Kind == suspendedMail && g.Private() {
		text.before = strings.Replace(text.before, "\n\n", "\n\n"+web.ReadingBan+"\n\n", 1)
	}
	renewal, left := linkLife(m, text.proof, g.Now())
	if text.secret && left < minLinkLife {
		return domain.Errorf(domain.Conflict, "The link expires too soon to be sent.")
	}
	to := m.To
	link := g.link(strings.NewReplacer(m.Words...).Replace(text.path), "")
	if text.secret {
		u, token, err := g.registerLinkToken(ctx, m, text.proof, renewal)
		if err != nil || token == "" {
			return err
		}
		if u.Email != "" {
			to = u.Email
		}
		link = g.link(text.path, token)
	}
	l := g.Language(m.Language)
	words := slices.Concat(m.Words, []string{"LIFE", l.Say(lifeText(left)), "SITE", g.SenderName()}) // the first value wins
	body := l.Letter(text.before, words) + link + l.Letter(text.after, nil)
	return g.deliver(ctx, outgoing{
		language: l,
		to:       to,
		subject:  l.Say(text.subject),
		body:     body,
		link:     link,
		button:   l.Say(text.button()),
		test:     m.Kind == smtpTestMail,
	}, begin)
}

// button returns the label of the email's link.
func (t *mailText) button() string {
	switch {
	case t.path == restorePath:
		return "Recover your account"
	case t.secret:
		return t.subject
	case t.path == resetPath:
		return mailTexts[resetMail].subject
	}
	return "View details"
}

// linkLife returns how long an email's link is valid if it is sent now, and how often its token has been renewed. An
// email can wait longer than a token lasts, so the token is registered again after each half of its lifetime. A
// password reset expires with its request.
func linkLife(m *domain.Mail, proof domain.ProofKind, now time.Time) (renewal int, left time.Duration) {
	if proof == 0 || m.Kind == resetMail {
		return 0, m.Until.Sub(now)
	}

	life := domain.ResetLife
	if proof == domain.ProveVerify {
		life = domain.VerifyLife
	}
	age := max(now.Sub(m.ID.Time()), 0)
	return int(age / (life / 2)), life - age%(life/2)
}

// outgoing is a translated email. Its body includes the link.
type outgoing struct {
	language                *translation.Language
	to, subject, body, link string
	button                  string // takes the link's place in the HTML part
	test                    bool   // as in [domain.EmailMessage]
}

// deliver signs an email with the site's name and sends it. A development server without SMTP logs its link instead.
func (g *Handlers) deliver(ctx context.Context, m outgoing, begin func() error) error {
	if g.Services.Mail == nil {
		g.Log.Info("email is not configured; logging the link instead", "subject", m.subject,
			"link", logredact.Verbatim(m.link))
		return nil
	}
	if site := g.Site().Name; site != "" {
		m.subject = "[" + site + "] " + m.subject
	}

	text := m.body + "\n-- \n" + g.SenderName() + "\n"
	html := g.NewEmailHTML(ctx, m.language)
	before, after, _ := strings.Cut(m.body, m.link)
	html.Paragraphs(before)
	html.Action(m.button, m.link)
	html.Paragraphs(after)
	message := domain.EmailMessage{To: m.to, Subject: m.subject, Text: text, Test: m.test}
	html.AddTo(&message)
	return g.Services.Mail.SendMessage(ctx, message, begin)
}

// registerLinkToken returns the token for an email's link and, unless k is 0, registers it with the users service. The
// token is empty if there is no eligible account or nothing left to confirm.
func (g *Handlers) registerLinkToken(ctx context.Context, m *domain.Mail, k domain.ProofKind, renewal int) (
	u domain.User, token string, err error) {
	user := m.User
	if user.IsZero() {
		known, err := g.Services.Users.Credentials(ctx, m.To)
		if err != nil {
			return u, "", ignoreObsolete(err)
		}
		user = known.User.ID
	}
	token, hash := g.deriveLinkToken(user, m.ID)
	if k == 0 {
		return u, token, nil
	}
	// The command ID derives from the email's ID, so that a retry cannot replace a token that was requested later.
	start := domain.StartProof{User: user, Kind: k, Token: hash}
	start.ID = domain.KeyCommandID(user, "mail", m.ID.String())
	if renewal > 0 {
		start.ID = domain.KeyCommandID(user, "mail", fmt.Sprintf("%s %d", m.ID, renewal))
	}
	start.At = g.Now().UTC().Truncate(time.Millisecond)
	if u, err = g.Services.Users.StartProof(ctx, start); err != nil {
		return u, "", ignoreObsolete(err)
	}
	return u, token, nil
}

// deriveLinkToken derives the token for an email's link from the cluster secret, so that the token is never stored.
func (g *Handlers) deriveLinkToken(user, mail domain.ID) (text string, hash []byte) {
	mac := hmac.New(sha256.New, g.Keys.Secret())
	mac.Write([]byte("mailed link\x00"))
	mac.Write(mail[:])
	return encodeLinkToken(mac.Sum(user[:]))
}

// lifeText formats a remaining lifetime in words, rounded down to its largest unit.
func lifeText(left time.Duration) string {
	left += 30 * time.Second // to the nearest minute
	for _, u := range []struct {
		of         time.Duration
		one, units string
	}{{7 * 24 * time.Hour, "a week", "weeks"}, {24 * time.Hour, "a day", "days"}, {time.Hour, "an hour", "hours"}} {
		switch n := left / u.of; {
		case n == 1:
			return u.one
		case n > 1:
			return fmt.Sprintf("%d %s", n, u.units)
		}
	}
	return fmt.Sprintf("%d minutes", left/time.Minute)
}

// ignoreObsolete drops the errors that make an email unnecessary: there is no eligible account, or nothing to confirm.
func ignoreObsolete(err error) error {
	switch domain.KindOf(err) {
	case domain.NotFound, domain.Forbidden, domain.Conflict:
		return nil
	}
	return err
}
