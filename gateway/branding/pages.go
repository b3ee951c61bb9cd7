package branding

import (
	"cmp"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// defaultAccent is the value of --accent in components.css.
const defaultAccent = "#1f63c6"

type settingsView struct {
	Available bool // the cluster format can store branding
	Here      string
	Logo      *api.Logo
	Accent    string // the color in effect
	Custom    bool   // the color is set here, and not inherited
}

// SettingsPage shows the logo and the accent color of the request's space, or of the site.
func (g *Handlers) SettingsPage(c *edge.Call) error { return g.show(c, http.StatusOK, nil) }

func (g *Handlers) show(c *edge.Call, status int, f *web.FormErrors) error {
	v := settingsView{
		Available: g.HasFormat(domain.Format6),
		Here:      settingsPath(c),
		Logo:      g.LogoOf(c.Space),
		Accent:    cmp.Or(g.AccentOf(c.Space), defaultAccent),
		Custom:    g.BrandingOf(c.Space).Accent != "",
	}
	if c.Sent != nil && c.Sent.Get("accent") != "" {
		v.Accent = c.Sent.Get("accent")
	}
	return g.Render(c, status, "appearance.html",
		web.View{Title: "Appearance", Assets: []string{"appearance.css"}, Errors: f, Data: &v})
}

func settingsPath(c *edge.Call) string { return "/appearance" + web.InSpace(c.Slug()) }

// SettingsForm handles all forms of the settings page.
func (g *Handlers) SettingsForm(c *edge.Call, f *edge.Form) (err error) {
	switch {
	case f.Get("remove") == "logo":
		err = g.removeLogo(c)
	case f.Get("remove") == "accent":
		err = g.setAccent(c, "")
	case f.Values.Has("accent"):
		err = g.setAccent(c, f.Get("accent"))
	default:
		err = g.setLogo(c, f.File)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			faults *web.FormErrors) error {
			return g.show(c, status, faults)
		})
	}
	return web.RedirectWithFlash(c, settingsPath(c), "noted")
}
