package account

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// MutedAuthors returns the accounts that the caller has muted, oldest first.
func (g *Handlers) MutedAuthors(c *edge.Call) ([]domain.Author, error) {
	muted, err := c.Mutes()
	authors := make([]domain.Author, len(muted))
	for i, id := range muted {
		authors[i].ID = id
		g.NewestName(c, &authors[i])
	}
	return authors, err
}

// ListMutes lists the accounts that the caller has muted.
func (g *Handlers) ListMutes(c *edge.Call) error {
	authors, err := g.MutedAuthors(c)
	if err != nil {
		return err
	}
	return c.Reply(200, &api.List[domain.Author]{Items: authors})
}

// Mute adds an account to the caller's mute list.
func (g *Handlers) Mute(c *edge.Call) error { return g.changeMute(c, domain.SetMute{Muted: true}) }

// Unmute removes an account from the caller's mute list.
func (g *Handlers) Unmute(c *edge.Call) error { return g.changeMute(c, domain.SetMute{}) }

func (g *Handlers) changeMute(c *edge.Call, cmd domain.SetMute) (err error) {
	if cmd.Target, cmd.Meta, err = c.Command(nil); err != nil {
		return err
	}
	return c.NoContent(g.setMute(c, cmd))
}

// MuteForm mutes or unmutes an account, and returns to the page that the form is on.
func (g *Handlers) MuteForm(c *edge.Call, f *edge.Form) (err error) {
	cmd := domain.SetMute{Muted: f.Get("muted") == "1"}
	notice := "unmuted"
	if cmd.Muted {
		notice = "muted"
	}
	if cmd.Target, err = domain.ParseID(f.Get("user")); err != nil {
		return edge.NotFound()
	}
	// Muting is idempotent, and the forms of one page share a key, so the key is not used.
	cmd.Meta = c.FreshMeta()
	if err := g.setMute(c, cmd); err != nil {
		return err
	}
	return web.RedirectWithFlash(c, g.SafeNext(f.Get("next")), notice)
}

func (g *Handlers) setMute(c *edge.Call, cmd domain.SetMute) error {
	const op = "gateway.setMute"
	cmd.User = c.Caller.User
	if cmd.Muted {
		target, err := g.Services.Users.User(c.Context(), cmd.Target)
		if err == nil {
			err = c.RequireProfile(&target)
		}
		if err != nil {
			return domain.Wrap(op, err)
		}
	}
	pos, err := g.Services.ProfileEdits.SetMute(c.Context(), cmd)
	if err != nil {
		return domain.Wrap(op, err)
	}
	c.SetPosition(pos)
	c.AwaitVisible(pos)
	return nil
}
