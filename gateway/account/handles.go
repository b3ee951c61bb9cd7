package account

import (
	"log/slog"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

var handleSeparators = strings.NewReplacer("_", " ", "-", " ")

// checkHandle applies the checks for display names to a handle that a user has typed. A handle cannot wait for review,
// so one that a rule would hold is refused.
func (g *Handlers) checkHandle(c *edge.Call, u domain.User, handle string) error {
	if err := domain.CheckHandle(handle); err != nil {
		return err
	}
	words := handleSeparators.Replace(handle)
	err := g.checkName(c.Context(), u.ID, u.Roles, words)
	if domain.KindOf(err) == domain.Invalid || (!u.Roles.Moderates() && domain.IsReservedHandle(handle)) {
		return domain.CodeReserved.Field("handle", "This handle is reserved. Choose another.")
	} else if err != nil {
		return err
	}
	if u.Renamed && !u.Roles.Moderates() {
		return domain.InvalidField("handle", "You can change your handle after a moderator has approved your new name.")
	}
	held, err := g.judgeNameOrHandle(c, u, domain.TypeHandle, words)
	if held != "" || domain.KindOf(err) == domain.Invalid {
		return domain.InvalidField("handle", "This handle is not allowed here. Choose another.")
	}
	return err
}

// setHandle changes the caller's handle.
func (g *Handlers) setHandle(c *edge.Call, handle string) (domain.User, error) {
	const op = "gateway.setHandle"
	meta, err := c.Meta()
	if err != nil {
		return domain.User{}, err
	}
	u, err := g.Services.Users.User(c.Context(), c.Caller.User)
	if err != nil || (u.Handle == handle && handle != "") {
		return u, domain.Wrap(op, err)
	}
	if err := g.checkHandle(c, u, handle); err != nil {
		return u, err
	}
	u, pos, err := g.Services.ProfileEdits.SetHandle(c.Context(), domain.SetHandle{
		Meta:   meta,
		User:   u.ID,
		Handle: handle,
	})
	if err != nil {
		return u, domain.Wrap(op, err)
	}
	c.SetPosition(pos)
	c.AwaitVisible(pos)
	g.RoleChanged(u.ID)
	g.Audit(c, slog.LevelInfo, "handle changed", u.ID)
	return u, nil
}

// SetHandle changes the caller's handle.
func (g *Handlers) SetHandle(c *edge.Call) error {
	var in api.HandleChange
	if err := c.JSON(&in); err != nil {
		return err
	}
	u, err := g.setHandle(c, in.Handle)
	if err != nil {
		return err
	}
	return c.Reply(200, UserOf(u, c.At))
}

// HandleForm is SetHandle for the account page.
func (g *Handlers) HandleForm(c *edge.Call, f *edge.Form) error {
	if _, err := g.setHandle(c, typedHandle(f)); err != nil {
		return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
			return g.renderAccount(c, status, accountView{Name: c.Caller.Name, TypedHandle: f.Get("handle")}, faults)
		})
	}
	return web.RedirectWithFlash(c, "/account", "handle")
}

// typedHandle reads a form's handle, which people tend to type the way it is displayed.
func typedHandle(f *edge.Form) string {
	return strings.TrimPrefix(strings.TrimSpace(f.Get("handle")), "@")
}
