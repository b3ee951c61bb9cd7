package spaces

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// settingsView is the data of a space's settings page.
type settingsView struct {
	Form  url.Values
	Rules []string // the names of the server-wide rules
	Here  string

	SiteAllowsImages bool
	Embedded         bool // other sites show the space's comments
}

// Without reports whether the form disables a server-wide rule.
func (v *settingsView) Without(rule string) bool { return slices.Contains(v.Form["without"], rule) }

// SettingsPage shows a space's settings form.
func (g *Handlers) SettingsPage(c *edge.Call) error {
	s := c.Space
	form := url.Values{"name": {s.Name}, "description": {s.Description}, "link": {s.Link}, "without": s.Without}
	if s.Public {
		form.Set("public", "1")
	}
	if s.StaffThreads {
		form.Set("threads", "staff")
	}
	if s.InheritImageUploads {
		form.Set("imageUploads", "site")
	} else if s.ImageUploads {
		form.Set("imageUploads", "on")
	}
	if !s.ForbidKeyTrials {
		form.Set("keyTrials", "on")
	}
	if s.AutoLockDays == domain.NeverAutoLock {
		form.Set("neverAutoLock", "1")
	} else if s.AutoLockDays != 0 {
		form.Set("autoLockDays", strconv.Itoa(s.AutoLockDays))
	}
	for name, n := range map[string]int64{
		"retentionDays":  int64(s.RetentionDays),
		"order":          int64(s.Order),
		"textsPerMinute": int64(s.TextsPerMinute),
		"fuelPerSecond":  s.FuelPerSecond,
	} {
		if n != 0 {
			form.Set(name, strconv.FormatInt(n, 10))
		}
	}
	return g.showSettings(c, http.StatusOK, form, nil)
}

func (g *Handlers) showSettings(c *edge.Call, status int, form url.Values, f *web.FormErrors) error {
	set, err := g.Services.Plugins.RuleSet(c.Context())
	if err != nil {
		return domain.Wrap("spaces.showSettings", err)
	}
	v := settingsView{Form: form, Here: web.LinkToSpace(c.Slug()) + "/settings"}
	v.Embedded = len(c.Space.Embed.Origins) > 0
	v.SiteAllowsImages = g.ImageUploads(nil)
	for _, r := range set.Rules {
		if (!r.Idle() && domain.RunsInSpaces(r.Name)) || v.Without(r.Name) {
			v.Rules = append(v.Rules, r.Name)
		}
	}
	return g.Render(c, status, "space_settings.html", web.View{Title: "Settings", Tab: "settings", Errors: f, Data: &v})
}

// SettingsForm saves a space's settings.
func (g *Handlers) SettingsForm(c *edge.Call, f *edge.Form) (err error) {
	var faults domain.Fields
	number := func(name string) int {
		n, err := strconv.Atoi(cmp.Or(strings.TrimSpace(f.Get(name)), "0"))
		if err != nil {
			faults.Add(name, "Enter a whole number, or leave this field empty.")
		}
		return n
	}
	to := domain.SpaceChange{
		Name:          new(f.Get("name")),
		Link:          new(strings.TrimSpace(f.Get("link"))),
		Public:        new(f.Get("public") != ""),
		RetentionDays: new(number("retentionDays")),
	}
	if f.Values.Has("threads") {
		to.StaffThreads = new(f.Get("threads") == "staff")
	}
	if f.Values.Has("description") {
		to.Description = new(f.Get("description"))
		to.Order = new(number("order"))
	}
	if f.Get("imageUploads") == "site" {
		to.InheritImageUploads = new(true)
	} else if f.Values.Has("imageUploads") {
		to.ImageUploads = new(f.Get("imageUploads") == "on")
	}
	if f.Values.Has("keyTrials") {
		to.ForbidKeyTrials = new(f.Get("keyTrials") != "on")
	}
	if f.Get("neverAutoLock") != "" {
		to.AutoLockDays = new(domain.NeverAutoLock)
	} else if f.Values.Has("autoLockDays") {
		to.AutoLockDays = new(number("autoLockDays"))
	}
	if c.Caller.Principal().Operates(domain.FirstSpace) {
		to.TextsPerMinute = new(number("textsPerMinute"))
		to.FuelPerSecond = new(int64(number("fuelPerSecond")))
		to.Without = new(edge.OrEmpty(f.Values["without"]))
	}
	if err = faults.Err(); err == nil {
		_, err = g.change(c, to)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showSettings(c, status, f.Values, fs)
		})
	}
	return web.RedirectWithFlash(c, web.LinkToSpace(c.Slug())+"/settings", "noted")
}
