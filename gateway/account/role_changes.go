package account

import (
	"cmp"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// notifyRoleChange tells a user that their roles have changed, in a space or, for [domain.FirstSpace], on the server. A
// new moderator gets a link to the introduction. The change stands if this fails, so errors are only logged.
func (g *Handlers) notifyRoleChange(c *edge.Call, user domain.ID, space string, before, now domain.Roles) {
	if before == now || (c.Caller != nil && c.Caller.User == user && now != 0) {
		return
	}
	u, err := g.Services.Users.User(c.Context(), user)
	if before.Moderates() != now.Moderates() {
		_, err = g.Services.Users.NotePromotion(domain.WithoutAudit(c.Context()),
			domain.NotePromotion{Meta: c.FreshMeta(), User: user, Space: space, Revoked: before.Moderates()})
	}
	if err != nil {
		g.Log.Info("failed to notify a user of their new roles", "user", user, "error", err)
	}
	if now.Moderates() && !before.Moderates() {
		g.sendSecurityEmail(c, u, promotedMail, "SITE", cmp.Or(g.NameOfSpace(c.Context(), space), g.SenderName()))
	} else if space == domain.FirstSpace {
		g.sendSecurityEmail(c, u, rolesMail, "ROLES", strings.Join(now.Names(), ", "))
	}
}

// ChangeMemberships calls change, and notifies the user of each space whose moderator they became or ceased to be.
func (g *Handlers) ChangeMemberships(c *edge.Call, user domain.ID, change func() error) error {
	before, err := g.Services.Spaces.RolesOf(c.Context(), user)
	if err == nil {
		err = change()
	}
	if err != nil {
		return err
	}
	now, err := g.Services.Spaces.RolesOf(c.Context(), user)
	for _, roles := range []map[string]domain.Roles{before, now} {
		for space := range roles {
			if err == nil && roles[space].Moderates() && before[space].Moderates() != now[space].Moderates() {
				g.notifyRoleChange(c, user, space, before[space], now[space])
			}
		}
	}
	return nil
}
