package account

import (
	"cmp"
	"log/slog"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Paths of emailed links, relative to Config.PublicURL. Each accepts the query parameter "token".
const (
	resetPath  = "/reset"
	verifyPath = "/verify"
)

// SetupPath is the path of the page that creates the first operator. It accepts the one-time token in the query
// parameter "token".
const SetupPath = "/setup"

// link returns the absolute URL of a page, with the token if there is one.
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
	if err := g.requestReset(c, in.Email); err != nil {
		return err
	}
	return c.Reply(202, struct {
		Message string `json:"message"`
	}{g.resetText()})
}

// resetText returns the response to a reset request, which does not reveal whether the account exists. If the site
// cannot send email, the text refers the user to an operator.
func (g *Handlers) resetText() string {
	if !g.CanMail() {
		return noMailText
	}
	return "If an account exists for this email address, we have sent it a password reset link."
}

const noMailText = "This site cannot send email. Ask the site operator for a password reset link."

// requestReset queues a password reset email. The account is only looked up when the email is sent, so neither the
// response nor its timing reveals whether the account exists.
func (g *Handlers) requestReset(c *edge.Call, address string, words ...string) error {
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
	return g.queueEmail(c, domain.Mail{
		Kind:     resetMail,
		To:       email,
		Words:    words,
		Until:    c.At.Add(domain.ResetLife),
		Language: g.LanguageOf(c),
	})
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

// resetPassword sets a password with an emailed token. It revokes all of the account's sessions, and does not start a
// new one. Validation errors refer to the fields "token" and "password".
func (g *Handlers) resetPassword(c *edge.Call, token, password string) (domain.User, error) {
	const op = "gateway.resetPassword"
	user, proof, err := parseLinkToken(token)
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

	admitting, err := g.admittingIdentity(c.Context(), user)
	if err != nil {
		return domain.User{}, err
	}

	claims := g.isClaimLink(c, token)
	var u domain.User
	err = g.dropMappedMemberships(c, user, func() (err error) {
		u, err = g.Services.Users.ResetPassword(c.Context(), domain.ResetPassword{
			Meta:            c.FreshMeta(),
			User:            user,
			Token:           proof,
			PasswordHash:    hash,
			ProviderDecides: admitting != nil,
		})
		return err
	})
	if err != nil {
		g.Audit(c, slog.LevelWarn, "password reset refused", user)
		return u, domain.Wrap(op, err)
	}
	g.Revoke(user, domain.ID{}, c.At)
	g.RoleChanged(user)
	if !claims {
		g.sendSecurityEmail(c, u, passwordMail)
	}
	g.Audit(c, slog.LevelWarn, "password reset", user)
	return u, nil
}

// checkReset validates a password that is set with an emailed token. It compares the password with the account's
// details only after verifying the token. Otherwise, the errors would let an attacker guess the email address piece by
// piece.
func (g *Handlers) checkReset(c *edge.Call, user domain.ID, proof []byte, password string) error {
	if err := g.Passwords.check("password", password); err != nil {
		return err
	}
	u, err := g.Services.Users.Proven(c.Context(), user, proof)
	if err != nil {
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
	if g.CanMail() && !c.Caller.Verified && HasMailbox(c.Caller.Email) {
		if err := limitRequestedEmail(c, c.Caller.Email); err != nil {
			return err
		}
	}
	return g.sendVerification(c, c.Caller.User, c.Caller.Email)
}

// sendVerification emails the link that confirms a user's address. It is Unavailable if email is not configured.
func (g *Handlers) sendVerification(c *edge.Call, user domain.ID, email string) error {
	if !g.CanMail() {
		return domain.Errorf(domain.Unavailable, "This site cannot send email right now.")
	}
	if !HasMailbox(email) {
		return nil
	}

	life := domain.MailLife
	return g.queueEmail(c, domain.Mail{
		Kind:     verifyMail,
		To:       email,
		User:     user,
		Until:    g.Now().Add(life),
		Language: g.LanguageOf(c),
		Words:    []string{"SITE", cmp.Or(g.popUpSite(c, authorizePath), g.SenderName())},
	})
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

// verifyEmail confirms an address with an emailed token. An invalid token is an error in the field "token".
func (g *Handlers) verifyEmail(c *edge.Call, token string) (domain.User, error) {
	user, proof, err := parseLinkToken(token)
	if err != nil {
		return domain.User{}, err
	}
	u, err := g.Services.Users.VerifyEmail(c.Context(), domain.VerifyEmail{
		Meta:  c.FreshMeta(),
		User:  user,
		Token: proof,
	})
	if err != nil {
		return u, domain.Wrap("gateway.verifyEmail", err)
	}
	g.RoleChanged(user)
	g.Audit(c, slog.LevelInfo, "e-mail verified", user)
	return u, nil
}
