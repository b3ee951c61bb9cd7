package account

import (
	"log/slog"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// SessionsOf lists the user's live sessions, the most recently used first.
func (g *Handlers) SessionsOf(c *edge.Call) ([]api.Session, error) {
	all, err := g.Services.Users.Sessions(c.Context(), c.Caller.User)
	if err != nil {
		return nil, domain.Wrap("gateway.sessionsOf", err)
	}
	views := make([]api.Session, len(all))
	for i, s := range all {
		views[i] = api.Session{
			ID:        s.ID,
			StartedAt: s.StartedAt.UTC(),
			SeenAt:    s.SeenAt.UTC(),
			Current:   s.ID == c.Caller.Session,
			Agent:     s.Agent,
			Address:   s.Address,
		}
		views[i].Origin = s.Scope.Origin
		views[i].Space = s.Scope.Space
		views[i].Methods = strings.Join(s.Methods.Names(), " ")
	}
	slices.SortStableFunc(views, func(a, b api.Session) int { return b.SeenAt.Compare(a.SeenAt) })
	return views, nil
}

func (g *Handlers) ListSessions(c *edge.Call) error {
	views, err := g.SessionsOf(c)
	return c.Respond(api.List[api.Session]{Items: views}, err)
}

func (g *Handlers) EndSession(c *edge.Call) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	return c.NoContent(g.revokeOne(c, id))
}

// revokeOne revokes one of the caller's sessions. It returns NotFound for any other ID.
func (g *Handlers) revokeOne(c *edge.Call, id domain.ID) error {
	if id == c.Caller.Session {
		return g.endCurrentSession(c)
	}
	if _, err := g.Services.Users.Session(c.Context(), c.Caller.User, id); domain.KindOf(err) == domain.Unauthorized {
		return edge.NotFound()
	} else if err != nil {
		return domain.Wrap("gateway.revokeOne", err)
	}
	if err := g.TerminateSession(c, &edge.Identity{User: c.Caller.User, Session: id}); err != nil {
		return err
	}
	g.Audit(c, slog.LevelInfo, "sessions ended", c.Caller.User, edge.SessionAttr(id))
	return nil
}

func (g *Handlers) EndSessions(c *edge.Call) error {
	others, err := c.Query("others")
	if err != nil {
		return err
	}
	switch others {
	case "true":
		err = g.revokeOthers(c)
	case "", "false":
		err = g.revokeAll(c)
	default:
		err = domain.InvalidField("others", "The others parameter must be true or omitted.")
	}
	if err == nil {
		c.SetStatusCode(204)
	}
	return err
}

// revokeOthers revokes all of the caller's sessions except the current one.
func (g *Handlers) revokeOthers(c *edge.Call) error {
	all, err := g.Services.Users.Sessions(c.Context(), c.Caller.User)
	if err == nil {
		err = g.Services.Users.EndSession(c.Context(), domain.EndSession{
			Meta:   c.FreshMeta(),
			User:   c.Caller.User,
			Except: c.Caller.Session,
		})
	}
	if err != nil {
		return domain.Wrap("gateway.revokeOthers", err)
	}
	g.Audit(c, slog.LevelInfo, "sessions ended", c.Caller.User)
	for _, s := range all { // immediate on this node; a session that started meanwhile is revoked by its event
		if s.ID != c.Caller.Session {
			g.Revoke(c.Caller.User, s.ID, c.At)
		}
	}
	return nil
}

// revokeAll revokes all of the caller's sessions, including the current one.
func (g *Handlers) revokeAll(c *edge.Call) error {
	if err := g.Services.Users.EndSession(c.Context(),
		domain.EndSession{Meta: c.FreshMeta(), User: c.Caller.User}); err != nil {
		return domain.Wrap("gateway.revokeAll", err)
	}
	g.Revoke(c.Caller.User, domain.ID{}, c.At)
	g.Audit(c, slog.LevelInfo, "sessions ended", c.Caller.User)
	g.clearBrowserState(c)
	return nil
}

// clearBrowserState clears a browser's session cookie, cache and storage.
func (g *Handlers) clearBrowserState(c *edge.Call) {
	if c.Use != edge.ForAPI {
		g.ClearSessionCookie(c)
		c.Response.Header.Set("Clear-Site-Data", `"cache", "storage"`)
	}
}
