package account

import (
	"cmp"
	"log/slog"
	"net/http"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

func (g *Handlers) ownPasskeys(c *edge.Call) ([]domain.Passkey, error) {
	own, err := g.Services.Passkeys.Passkeys(c.Context(), c.Caller.User)
	return own, domain.Wrap("gateway.ownPasskeys", err)
}

func passkeyOf(p domain.Passkey) api.Passkey {
	return api.Passkey{
		ID:        p.ID,
		Name:      p.Name,
		Host:      p.Host,
		Synced:    p.Synced(),
		CreatedAt: p.CreatedAt.UTC(),
		UsedAt:    p.UsedAt.UTC(),
	}
}

// PasskeysOf lists the caller's passkeys.
func (g *Handlers) PasskeysOf(c *edge.Call) ([]api.Passkey, error) {
	views := []api.Passkey{}
	own, err := g.ownPasskeys(c)
	for _, p := range own {
		views = append(views, passkeyOf(p))
	}
	return views, err
}

// ListPasskeys returns the caller's passkeys.
func (g *Handlers) ListPasskeys(c *edge.Call) error {
	views, err := g.PasskeysOf(c)
	return c.Respond(api.List[api.Passkey]{Items: views}, err)
}

// NewPasskeyPage offers to register a passkey. It checks everything that it can beforehand, because a passkey that is
// refused afterwards stays on the user's device.
func (g *Handlers) NewPasskeyPage(c *edge.Call) error {
	if err := g.RequireRecentProof(c); err != nil {
		return err
	}
	return g.showNewPasskey(c, http.StatusOK, "", nil)
}

func (g *Handlers) showNewPasskey(c *edge.Call, status int, name string, faults *web.FormErrors) error {
	own, err := g.ownPasskeys(c)
	if err != nil {
		return err
	}
	if len(own) >= domain.MaxPasskeys {
		return domain.ErrTooManyPasskeys
	}
	f, err := g.ownFactors(c)
	if err != nil {
		return err
	}
	v := web.View{Title: "Add a passkey", Tab: "dashboard", Errors: faults}
	form := g.newPasskeyForm(c, &v, "/account/passkeys", func(y ceremony) string {
		return y.creationOptions(cmp.Or(g.Site().Name, web.Product), f.User, own)
	})
	v.Data = struct {
		Name        string
		First       bool // the passkey turns on two-factor authentication
		PasskeyForm *passkeyForm
	}{name, f.HasPassword && !f.User.Methods.MultiFactor(), form}
	return g.Render(c, status, "passkey.html", v)
}

// NewPasskeyForm registers a passkey, and shows recovery codes if the account had none.
func (g *Handlers) NewPasskeyForm(c *edge.Call) error {
	f, err := c.Form()
	if err != nil {
		return err
	}
	if err := g.RequireRecentProof(c); err != nil {
		return err
	}

	codes, err := g.addPasskey(c, f)
	switch {
	case err != nil:
		return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
			return g.showNewPasskey(c, status, f.Get("name"), faults)
		})
	case codes != nil:
		return g.showRecoveryCodes(c, codes)
	}
	return web.RedirectWithFlash(c, accountPath, "passkey-added")
}

// addPasskey returns the account's new recovery codes, or nil if it keeps its old ones.
func (g *Handlers) addPasskey(c *edge.Call, f *edge.Form) (codes []string, err error) {
	cmd := domain.ChangePasskey{Meta: c.FreshMeta(), User: c.Caller.User, Session: c.Caller.Session}
	y := g.ceremonyOf(c, f.Get("csrf_token"))
	if cmd.Passkey, cmd.Challenge, err = y.verifyRegistration(c.Caller.User, f.Get(passkeyField)); err != nil {
		g.logPasskeyRefusal(c, c.Caller.User, err)
		return nil, err
	}
	browser := web.AgentText(domain.CleanAgent(string(c.Request.Header.UserAgent())))
	cmd.Passkey.ID = c.NewID(c.Caller.User.Slot(), cmd.Meta)
	cmd.Passkey.Name = cmp.Or(strings.TrimSpace(f.Get("name")), domain.ImportedName(browser))
	codes, cmd.RecoveryCodes = newRecoveryCodes(c.Caller.User)
	added, err := g.Services.Passkeys.AddPasskey(c.Context(), cmd)
	if err != nil {
		return nil, domain.Wrap("gateway.addPasskey", err)
	}
	g.RoleChanged(c.Caller.User)
	g.Audit(c, slog.LevelWarn, "passkey added", c.Caller.User)
	g.TellSignInChanged(c, added.User, "A passkey was added to your account.")
	g.RotateSession(c)
	if !added.NewRecoveryCodes {
		return nil, nil
	}
	return codes, nil
}

// passkeyChange returns a command about the passkey that the path names.
func (g *Handlers) passkeyChange(c *edge.Call) (cmd domain.ChangePasskey, err error) {
	cmd = domain.ChangePasskey{Meta: c.FreshMeta(), User: c.Caller.User, Session: c.Caller.Session}
	cmd.Passkey.ID, err = c.ID("id")
	return cmd, err
}

func (g *Handlers) renamePasskey(c *edge.Call, name string) (domain.Passkey, error) {
	cmd, err := g.passkeyChange(c)
	if err != nil {
		return domain.Passkey{}, err
	}
	cmd.Passkey.Name = strings.TrimSpace(name)
	renamed, err := g.Services.Passkeys.RenamePasskey(c.Context(), cmd)
	return renamed.Passkey, domain.Wrap("gateway.renamePasskey", err)
}

// RenamePasskey changes a passkey's name.
func (g *Handlers) RenamePasskey(c *edge.Call) error {
	var in struct {
		Name string `json:"name"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	p, err := g.renamePasskey(c, in.Name)
	if err != nil {
		return err
	}
	return c.Reply(http.StatusOK, passkeyOf(p))
}

// RenamePasskeyForm changes a passkey's name.
func (g *Handlers) RenamePasskeyForm(c *edge.Call, f *edge.Form) error {
	_, err := g.renamePasskey(c, f.Get("name"))
	if e, ok := web.AsError(err); ok && len(e.Fields) > 0 { // the page's field "name" is the display name
		err = domain.InvalidField("", "%s", e.Fields[0].Message)
	}
	return g.accountForm(c, c.Caller.Name, err, "noted")
}

func (g *Handlers) removePasskey(c *edge.Call) error {
	cmd, err := g.passkeyChange(c)
	if err != nil {
		return err
	}
	if err := g.RequireRecentProof(c); err != nil {
		return err
	}
	if err := g.checkDisabledProviders(c, domain.AuthPasskey); err != nil {
		return err
	}
	cmd.PasswordOff = !g.passwordWorks(&domain.User{Roles: c.Self().Roles})
	removed, err := g.Services.Passkeys.RemovePasskey(c.Context(), cmd)
	if err != nil {
		return domain.Wrap("gateway.removePasskey", err)
	}
	g.RoleChanged(c.Caller.User)
	g.Audit(c, slog.LevelWarn, "passkey removed", c.Caller.User)
	g.TellSignInChanged(c, removed.User, "A passkey was removed from your account.")
	return nil
}

// RemovePasskey deletes a passkey.
func (g *Handlers) RemovePasskey(c *edge.Call) error { return c.NoContent(g.removePasskey(c)) }

// RemovePasskeyForm deletes a passkey.
func (g *Handlers) RemovePasskeyForm(c *edge.Call) error {
	return g.accountForm(c, c.Caller.Name, g.removePasskey(c), "passkey-removed")
}

func (g *Handlers) removePassword(c *edge.Call) error {
	if err := g.RequireRecentProof(c); err != nil {
		return err
	}
	if err := g.checkDisabledProviders(c, domain.AuthPassword); err != nil {
		return err
	}
	us, err := g.Services.Passkeys.RemovePassword(c.Context(), ownChange(c))
	if err != nil {
		return domain.Wrap("gateway.removePassword", err)
	}
	g.Audit(c, slog.LevelWarn, "password removed", c.Caller.User)
	g.TellSignInChanged(c, us.User, "The password was removed from your account.")
	return nil
}

// RemovePassword makes the account passwordless.
func (g *Handlers) RemovePassword(c *edge.Call) error { return c.NoContent(g.removePassword(c)) }

// RemovePasswordForm makes the account passwordless.
func (g *Handlers) RemovePasswordForm(c *edge.Call) error {
	return g.accountForm(c, c.Caller.Name, g.removePassword(c), "password-removed")
}
