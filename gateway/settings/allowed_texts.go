package settings

import (
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// ListAllowedTexts returns the texts that raid detection does not count in the request's space.
func (g *Handlers) ListAllowedTexts(c *edge.Call) error {
	out := api.List[api.AllowedText]{Items: []api.AllowedText{}}
	for _, a := range g.Site().AllowedTextsIn(c.Slug()) {
		out.Items = append(out.Items, api.AllowedTextOf(&a))
	}
	return c.Reply(http.StatusOK, &out)
}

// WithdrawAllowedText makes raid detection count a text again. It succeeds if the text is not allowed.
func (g *Handlers) WithdrawAllowedText(c *edge.Call) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}

	change := domain.AllowedTextChange{Entry: domain.AllowedText{ID: id, Space: c.Slug()}, Withdraw: true}
	if _, err := g.overwrite(c, domain.ChangeSite{AllowedText: &change}); err != nil {
		return err
	}
	c.SetStatusCode(http.StatusNoContent)
	return nil
}

// AllowedTextForm allows or withdraws a text.
func (g *Handlers) AllowedTextForm(c *edge.Call, f *edge.Form) (err error) {
	change := domain.AllowedTextChange{Withdraw: f.Get("withdraw") != ""}
	if change.Withdraw {
		change.Entry.Space = c.Slug()
		change.Entry.ID, err = f.ID("withdraw")
	} else {
		change.Entry, err = domain.NewAllowedText(c.Slug(), "", f.Get("text"), c.At)
	}

	if err == nil {
		_, err = g.overwrite(c, domain.ChangeSite{AllowedText: &change})
	}
	if err != nil {
		v := g.lockdownView(c)
		v.Text = f.Get("text")
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showLockdown(c, status, v, f)
		})
	}
	return web.RedirectWithFlash(c, lockdownPage+web.InSpace(c.Slug()), "noted")
}
