package spaces

import (
	"log/slog"
	"net/http"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Delete closes a space and starts erasing its data. ?confirm= must repeat the slug.
func (g *Handlers) Delete(c *edge.Call) error {
	confirm, err := c.Query("confirm")
	if err != nil {
		return err
	}
	return c.NoContent(g.delete(c, confirm, "slug of the space"))
}

// delete requires confirm to be the space's slug. asked names what the caller was asked to enter.
func (g *Handlers) delete(c *edge.Call, confirm, asked string) error {
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	switch {
	case !c.Caller.Principal().Operates(domain.FirstSpace):
		return domain.Errorf(domain.Forbidden, "Only a server operator can delete a space.")
	case confirm != c.Slug():
		return domain.InvalidField("confirm", "Enter the %s to confirm.", asked)
	}
	cmd := domain.DeleteSpace{Meta: meta, By: c.Caller.Principal(), Slug: c.Slug()}
	if err := g.Services.Spaces.DeleteSpace(c.Context(), cmd); err != nil {
		return domain.Wrap("spaces.delete", err)
	}
	g.Audit(c, slog.LevelWarn, "space deleted", c.Caller.User, slog.String("space", cmd.Slug))
	return nil
}

// exportView is the page on which a space is exported and deleted.
type exportView struct {
	Space     *domain.Space
	Confirm   string
	CanDelete bool
	Proven    bool
	Here      string
}

// ExportPage offers a space's export, and its deletion after that.
func (g *Handlers) ExportPage(c *edge.Call) error { return g.showExport(c, http.StatusOK, "", nil) }

func (g *Handlers) showExport(c *edge.Call, status int, confirm string, f *web.FormErrors) error {
	v := exportView{
		Space:     c.Space,
		Confirm:   confirm,
		Proven:    c.HasRecentAuth(),
		Here:      web.LinkToSpace(c.Slug()) + "/settings/export",
		CanDelete: c.Caller.Principal().Operates(domain.FirstSpace),
	}
	return g.Render(c, status, "space_export.html",
		web.View{Title: "Export or delete", Tab: "settings", Errors: f, Data: &v})
}

// DeleteForm deletes a space. The form must repeat its name or its slug.
func (g *Handlers) DeleteForm(c *edge.Call, f *edge.Form) error {
	confirm := strings.TrimSpace(f.Get("confirm"))
	slug := confirm
	if confirm == c.Space.Name {
		slug = c.Slug()
	}

	if err := g.delete(c, slug, "name of the site"); err != nil {
		return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error {
			return g.showExport(c, status, confirm, fs)
		})
	}
	return web.RedirectWithFlash(c, "/admin/spaces", "space-deleted")
}
