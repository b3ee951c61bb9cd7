package account

import (
	"log/slog"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Paths of the emailed links that confirm and undo a change of email address.
const (
	movePath    = "/address"
	restorePath = "/address/undo"
)

// moveText is the response to a request to change the email address.
const moveText = "We sent a confirmation link to your new email address. Your current address stays in use until you " +
	"open the link."

func (g *Handlers) MoveEmail(c *edge.Call) error {
	var in credentials
	if err := c.JSON(&in); err != nil {
		return err
	}
	if err := g.requestEmailChange(c, in, "password"); err != nil {
		return err
	}
	return c.Reply(202, struct {
		Message string `json:"message"`
	}{moveText})
}

// requestEmailChange emails a confirmation link to the caller's new address. Errors about the address refer to the
// field "email", and errors about the password refer to the named field.
func (g *Handlers) requestEmailChange(c *edge.Call, in credentials, field string) error {
	const op = "gateway.requestEmailChange"
	email, err := g.checkNewAddress(in.Email)
	switch {
	case err != nil:
		return err
	case email == c.Caller.Email:
		return domain.InvalidField("email", "This is already your email address.")
	case !g.CanMail():
		return domain.Errorf(domain.Unavailable, "This site cannot send email right now.")
	}
	known, err := g.confirm(c, field, in.Password)
	if err != nil {
		return err
	}
	if err := limitRequestedEmail(c, email); err != nil {
		return err
	}
	if g.HidesAddresses() {
		c.OmitPosition()
	}
	other, err := g.Services.Users.Credentials(c.Context(), email)
	switch {
	case domain.KindOf(err) == domain.NotFound:
	case err != nil:
		return domain.Wrap(op, err)
	case !g.HidesAddresses():
		return g.addressTaken(c.Context(), email)
	default: // only the account's owner learns that the address is taken
		return g.sendSignUpEmail(c, other.User.Email, domain.User{}, 0, domain.Invitation{})
	}
	return domain.Wrap(op, g.sendEmailChangeLink(c, email, known.PasswordHash))
}

// sendEmailChangeLink registers a token for a new address, and queues the email with its link. A retry keeps the token
// of the email that is already queued.
func (g *Handlers) sendEmailChangeLink(c *edge.Call, email, passwordHash string) error {
	m := domain.Mail{
		ID:       g.Outbox.newID(),
		Kind:     moveMail,
		To:       email,
		User:     c.Caller.User,
		Until:    c.At.Add(domain.VerifyLife),
		Language: g.LanguageOf(c),
	}
	_, hash := g.deriveLinkToken(m.User, m.ID)
	cmd := domain.MoveEmail{Meta: c.FreshMeta(), User: m.User, PasswordHash: passwordHash, Email: email, Token: hash}
	if id := c.RetryID(); !id.IsZero() {
		cmd.Meta = domain.Meta{ID: id, Body: domain.Hash64(m.ID[:]), At: c.At}
	}

	_, err := g.Services.Users.MoveEmail(c.Context(), cmd)
	retried := domain.KindOf(err) == domain.Reused
	if err != nil && !retried {
		return err
	}
	g.Audit(c, slog.LevelInfo, "new address asked", m.User)

	err = g.Outbox.add(m, causeOf(c, &m))
	if err != nil || !retried {
		return queueFailure(c, err)
	}

	// The first attempt registered its token but queued no email.
	cmd.Meta = c.FreshMeta()
	_, err = g.Services.Users.MoveEmail(c.Context(), cmd)
	return err
}

func (g *Handlers) ConfirmEmail(c *edge.Call) error { return redeemToken(c, g.confirmEmailChange) }

// confirmEmailChange changes an account's address to the one that received the token. If the previous address was
// verified, it gets a notification with a link that undoes the change.
func (g *Handlers) confirmEmailChange(c *edge.Call, token string) (domain.User, error) {
	user, proof, err := parseLinkToken(token)
	if err != nil {
		return domain.User{}, err
	}
	m := domain.Mail{ID: g.Outbox.newID(), Kind: movedMail, User: user, Until: c.At.Add(domain.UndoLife)}
	_, hash := g.deriveLinkToken(m.User, m.ID)
	r, err := g.Services.Users.ChangeEmail(c.Context(), domain.ChangeEmail{
		Meta:  c.FreshMeta(),
		User:  user,
		Token: proof,
		Undo:  hash,
	})
	if err != nil {
		return r.User, domain.Wrap("gateway.confirmEmailChange", err)
	}
	g.RoleChanged(user)
	c.StoreMailboxLink(user, r.Before)
	g.Audit(c, slog.LevelWarn, "address changed", user)
	if r.Proved && g.CanMail() {
		m.To = r.Before
		_ = g.queueEmail(c, m) // the token is used up, so the client cannot retry
	}
	return r.User, nil
}

func (g *Handlers) RestoreEmail(c *edge.Call) error { return redeemPasswordToken(c, g.restoreEmail) }

// restoreEmail undoes a change of address and sets a new password, which returns the account to its previous owner.
func (g *Handlers) restoreEmail(c *edge.Call, token, password string) (domain.User, error) {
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

	cmd := domain.RestoreEmail{Meta: c.FreshMeta(), User: user, Token: proof, PasswordHash: hash}
	if admitting != nil {
		cmd.KeepIdentity = admitting.ID()
	}
	var r domain.EmailChanged
	err = g.dropMappedMemberships(c, user, func() (err error) {
		r, err = g.Services.Users.RestoreEmail(c.Context(), cmd)
		return err
	})
	if err != nil {
		return r.User, domain.Wrap("gateway.restoreEmail", err)
	}
	g.Revoke(user, domain.ID{}, c.At)
	g.RoleChanged(user)
	c.StoreMailboxLink(user, r.Before)
	g.Audit(c, slog.LevelWarn, "address taken back", user)
	return r.User, nil
}

func (g *Handlers) MoveForm(c *edge.Call, f *edge.Form) error {
	err := g.requestEmailChange(c, credentials{Email: f.Get("email"), Password: f.Get("proof")}, "proof")
	return g.accountForm(c, c.Caller.Name, err, "moving")
}

func (g *Handlers) MovePage(c *edge.Call) error {
	return g.linkPage(c, "address.html", "Use this email address")
}

func (g *Handlers) RestorePage(c *edge.Call) error {
	return g.linkPage(c, "address_undo.html", "Recover your account")
}

// linkPage renders the landing page of an emailed link.
func (g *Handlers) linkPage(c *edge.Call, page, title string) error {
	in, err := readLinkToken(c)
	if err != nil {
		return err
	}
	return g.Render(c, 200, page, web.View{Title: title, Data: &in})
}

// linkForm handles the form of a linkPage by calling do. It redirects on success, and shows the form again on failure.
func (g *Handlers) linkForm(c *edge.Call, page, title, to, done string, do func(f *edge.Form) error) error {
	f, err := c.Form()
	if err != nil {
		return err
	}
	if err := do(f); err != nil {
		return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error {
			return g.Render(c, status, page, web.View{Title: title, Errors: fs, Data: &authView{Token: f.Get("token")}})
		})
	}
	return web.RedirectWithFlash(c, to, done)
}

func (g *Handlers) ConfirmMoveForm(c *edge.Call) error {
	return g.linkForm(c, "address.html", "Use this email address", edge.Home, "moved", func(f *edge.Form) error {
		_, err := g.confirmEmailChange(c, f.Get("token"))
		return err
	})
}

func (g *Handlers) RestoreForm(c *edge.Call) error {
	return g.linkForm(c, "address_undo.html", "Recover your account", "/login", "reset", func(f *edge.Form) error {
		_, err := g.restoreEmail(c, f.Get("token"), f.Get("password"))
		return err
	})
}
