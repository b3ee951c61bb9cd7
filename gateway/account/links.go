package account

import (
	"cmp"
	"log/slog"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// The pages that links in mails lead to, below Config.PublicURL. Each takes ?token=.
const (
	resetPath  = "/reset"
	verifyPath = "/verify"
)

// SetupPath is the page of the one-time link that makes the first operator; it takes ?token=, too.
const SetupPath = "/setup"

// link makes the address of a page.
func (g *Handlers) link(path, token string) string {
	base := g.Home()
	if token != "" {
		path += "?token=" + token
	}
	return base + path
}

func (g *Handlers) Reset(c *edge.Call) error {
	var in struct {
		Email string `json:"email"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	if err := g.askReset(c, in.Email); err != nil {
		return err
	}
	return c.Reply(202, struct {
		Message string `json:"message"`
	}{g.resetText()})
}

// resetText is the answer whether there is such an account or not. Where no mail is sent, an operator has to help.
func (g *Handlers) resetText() string {
	if !g.CanMail() {
		return noMailText
	}
	return "If an account exists for this email address, we have sent it a password reset link."
}

const noMailText = "This site cannot send email. Ask the site operator for a password reset link."

// askReset has a link mailed to an address, if it is an account's. What it does here and now is the same in both cases:
// whether there is an account is looked up later, when nobody waits.
func (g *Handlers) askReset(c *edge.Call, address string) error {
	email, err := NormalizeEmail(address)
	if err != nil {
		return err
	}
	if err := g.LimitReset(c, email); err != nil {
		return err
	}
	g.Audit(c, slog.LevelInfo, "password reset asked", domain.ID{}, slog.String("account", g.Names.Of(email)))
	if !g.CanMail() {
		g.warnNoMail.Do(func() {
			g.Log.Warn("cannot send password reset emails: smtp.url is not set")
		})
		return nil
	}
	g.Outbox.add(domain.Mail{Kind: resetMail, To: email, Until: c.At.Add(domain.ResetLife),
		Language: g.LanguageOf(c)})
	return nil
}

func (g *Handlers) ConfirmReset(c *edge.Call) error { return redeemPasswordToken(c, g.resetPassword) }

// redeemPasswordToken passes the request's emailed token and new password to redeem, and responds with the user.
func redeemPasswordToken(c *edge.Call, redeem func(*edge.Call, string, string) (domain.User, error)) error {
	var in struct {
		Token    string `json:"token"`
		Password string `json:"password"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	u, err := redeem(c, in.Token, in.Password)
	if err != nil {
		return err
	}
	return c.Reply(200, UserOf(u, c.At))
}

// resetPassword sets a password by a mailed token. All sessions of the account end; nobody is signed in by it. Faults are
// in the fields token and password.
func (g *Handlers) resetPassword(c *edge.Call, token, password string) (domain.User, error) {
	const op = "gateway.resetPassword"
	user, proof, err := openMailed(token)
	if err != nil {
		return domain.User{}, err
	}
	if err := g.checkReset(c, user, proof, password); err != nil {
		return domain.User{}, err
	}
	hash, err := g.Passwords.hash(c.Context(), password)
	if err != nil {
		return domain.User{}, err
	}
	u, err := g.Services.Users.ResetPassword(c.Context(), domain.ResetPassword{Meta: c.FreshMeta(), User: user, Token: proof, PasswordHash: hash})
	if err != nil {
		g.Audit(c, slog.LevelWarn, "password reset refused", user)
		return u, domain.Wrap(op, err)
	}
	g.Revoke(user, domain.ID{}, c.At)
	g.RoleChanged(user)
	g.tell(u, passwordMail)
	g.Audit(c, slog.LevelWarn, "password reset", user)
	return u, nil
}

// checkReset checks a password that somebody sets by a mailed token. It is compared with what is known of the account
// only for who has that token: to anybody else the answers would tell its address, letter by letter.
func (g *Handlers) checkReset(c *edge.Call, user domain.ID, proof []byte, password string) error {
	if err := g.Passwords.check("password", password); err != nil {
		return err
	}
	u, err := g.Services.Users.Proven(c.Context(), user, proof)
	if domain.KindOf(err) == domain.Unavailable { // a leader of an older program does not know the question
		return nil
	} else if err != nil {
		g.Audit(c, slog.LevelWarn, "password reset refused", user)
		return domain.Wrap("gateway.checkReset", err)
	}
	return g.Passwords.check("password", password, u.Email, u.Name, g.Site().Name)
}

func (g *Handlers) Verify(c *edge.Call) error {
	if err := g.resendVerification(c); err != nil {
		return err
	}
	return c.Reply(202, struct {
		Message string `json:"message"`
	}{"If your email address is not verified yet, we have sent you a verification link."})
}

func (g *Handlers) resendVerification(c *edge.Call) error {
	if g.CanMail() && !c.Who.Verified && HasMailbox(c.Who.Email) {
		if err := limitRequestedEmail(c, c.Who.Email); err != nil {
			return err
		}
	}
	return g.sendVerification(c, c.Who.User, c.Who.Email)
}

// sendVerification emails the link that confirms a user's address. It is Unavailable if email is not configured.
func (g *Handlers) sendVerification(c *edge.Call, user domain.ID, email string) error {
	if !g.CanMail() {
		return domain.Errorf(domain.Unavailable, "This site cannot send email right now.")
	}
	if !HasMailbox(email) {
		return nil
	}
	g.Outbox.add(domain.Mail{Kind: verifyMail, To: email, User: user, Until: g.Now().Add(domain.VerifyLife),
		Language: g.LanguageOf(c), Words: []string{"SITE", cmp.Or(g.popUpHost(c, authorizePath), g.SenderName())}})
	return nil
}

func (g *Handlers) ConfirmVerify(c *edge.Call) error { return redeemToken(c, g.verifyEmail) }

// redeemToken passes the request's emailed token to redeem, and responds with the user.
func redeemToken(c *edge.Call, redeem func(*edge.Call, string) (domain.User, error)) error {
	var in struct {
		Token string `json:"token"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	u, err := redeem(c, in.Token)
	if err != nil {
		return err
	}
	return c.Reply(200, UserOf(u, c.At))
}

// verifyEmail confirms an address by a mailed token. The fault of a bad one is in the field token.
func (g *Handlers) verifyEmail(c *edge.Call, token string) (domain.User, error) {
	user, proof, err := openMailed(token)
	if err != nil {
		return domain.User{}, err
	}
	u, err := g.Services.Users.VerifyEmail(c.Context(), domain.VerifyEmail{Meta: c.FreshMeta(), User: user, Token: proof})
	if err != nil {
		return u, domain.Wrap("gateway.verifyEmail", err)
	}
	g.RoleChanged(user)
	g.Audit(c, slog.LevelInfo, "e-mail verified", user)
	return u, nil
}
