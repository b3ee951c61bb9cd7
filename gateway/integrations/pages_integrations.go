package integrations

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// integrationsView is the data of the pages with API keys and with apps.
type integrationsView struct {
	Keys   []domain.APIKey
	Apps   []domain.App
	Spaces []domain.Space
	Scopes []scopeBox
	Name   string // of the new key, as it was entered
	For    string // the space of the new key
	Days   string // its lifetime
	App    api.NewApp
	Made   *newSecret // a secret that was just created, and is shown only once
	Now    time.Time

	Perspective *domain.PerspectiveSettings // nil in a space
}

// HasPrevious reports whether a key's previous secret is still valid.
func (v *integrationsView) HasPrevious(k domain.APIKey) bool { return hasPrevious(&k, v.Now) }

// PreviousEnd returns when a key's previous secret stops working.
func (v *integrationsView) PreviousEnd(k domain.APIKey) time.Time {
	if k.Over(k.FormerEnd) {
		return k.ExpiresAt
	}
	return k.FormerEnd
}

// newSecret is a secret with the message that introduces it.
type newSecret struct{ Text, Secret string }

// scopeBox is the checkbox for a scope.
type scopeBox struct {
	Name, Words string
	Chosen      bool
}

var scopeWords = []scopeBox{
	{Name: "read", Words: "Read: view topics and the key's own content"},
	{Name: "write", Words: "Write: post, comment and report"},
	{Name: "moderate", Words: "Moderate: view the queue and act as a moderator"},
	{Name: "rules", Words: "Rules: upload plugins and change rules"},
	{Name: "events", Words: "Events: receive events in real time"},
	{Name: "judge", Words: "Judge: moderate external content"},
	{Name: "spaces", Words: "Sites: manage sites and their members"},
}

// appsPath is the page with the apps that sign their own users in. Its forms post to it or below it.
const appsPath = "/programs/apps"

// ProgramsPage lists the API keys or, at appsPath, the apps.
func (g *Handlers) ProgramsPage(c *edge.Call) error {
	return g.showIntegrations(c, http.StatusOK, integrationsView{}, nil)
}

func (g *Handlers) showIntegrations(c *edge.Call, status int, v integrationsView, f *web.FormErrors) (err error) {
	if v.Keys, err = g.keys(c); err != nil {
		return domain.Wrap("gateway.showIntegrations", err)
	}
	if v.Apps, err = g.apps(c); err == nil && c.Space != nil {
		v.Apps = slices.DeleteFunc(v.Apps, func(a domain.App) bool { return a.Space != c.Slug() })
		v.Keys = slices.DeleteFunc(v.Keys, func(k domain.APIKey) bool { return k.Space != c.Slug() })
	} else if err == nil {
		v.Spaces, err = c.Spaces()
	}
	if err != nil {
		return domain.Wrap("gateway.showIntegrations", err)
	}
	v.Now = c.At
	if c.Space == nil {
		v.Perspective = new(g.Site().Perspective)
	}
	if v.Scopes == nil {
		v.Scopes = scopeWords
	}
	view := web.View{Title: "API keys", Tab: "programs", Wide: true, Errors: f, Data: &v}
	if !strings.HasPrefix(c.Route.Pattern, appsPath) {
		return g.Render(c, status, "programs.html", view)
	}
	view.Title = "Single sign-on"
	view.Tab = "apps"
	return g.Render(c, status, "sso_apps.html", view)
}

// scopeBoxes returns a checkbox for every scope, with the named ones checked.
func scopeBoxes(names []string) []scopeBox {
	boxes := slices.Clone(scopeWords)
	for i := range boxes {
		boxes[i].Chosen = slices.Contains(names, boxes[i].Name)
	}
	return boxes
}

// KeyForm creates an API key. It shows the secret in the response instead of redirecting, because the secret is not
// stored.
func (g *Handlers) KeyForm(c *edge.Call) error {
	f, meta, err := web.CommandForm(c)
	if err != nil {
		return err
	}
	in := api.NewKey{Name: f.Get("name"), Scopes: f.Values["scope"], Space: f.Get("space")}
	if days, err := strconv.Atoi(f.Get("days")); err == nil {
		in.ExpiresAt = c.At.AddDate(0, 0, days)
	}
	k, text, err := g.createKey(c, meta, in)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error {
			return g.showIntegrations(c, status, integrationsView{
				Name:   in.Name,
				For:    in.Space,
				Days:   f.Get("days"),
				Scopes: scopeBoxes(in.Scopes),
			}, fs)
		})
	}
	return g.showIntegrations(c, http.StatusOK, integrationsView{Made: &newSecret{"Copy the API key for " + k.Name + " now.", text}}, nil)
}

// RotateKeyForm gives an API key a new secret, and shows it.
func (g *Handlers) RotateKeyForm(c *edge.Call) error {
	return g.handleItemForm(c, func(meta domain.Meta, id domain.ID) error {
		k, text, err := g.rotateKey(c, meta, id, defaultOverlap)
		if err != nil {
			return err
		}
		return g.showIntegrations(c, http.StatusOK, integrationsView{
			Made: &newSecret{"Copy the new API key for " + k.Name + " now.", text}}, nil)
	})
}

// EndKeyForm revokes an API key.
func (g *Handlers) EndKeyForm(c *edge.Call) error {
	return g.handleItemForm(c, func(meta domain.Meta, id domain.ID) error {
		if err := g.revokeKey(c, meta, id); err != nil {
			return err
		}
		return web.RedirectWithFlash(c, "/programs"+web.InSpace(c.Slug()), "key-ended")
	})
}

// AppForm registers an SSO app, and shows its shared secret if it has one.
func (g *Handlers) AppForm(c *edge.Call) error {
	f, meta, err := web.CommandForm(c)
	if err != nil {
		return err
	}
	in := api.NewApp{Name: f.Get("app"), PublicKey: f.Get("publicKey"), Space: c.Slug()}
	a, err := g.createApp(c, meta, in)
	if domain.CheckName(in.Name) != nil { // the field is "app" in the form, but "name" in the API
		err = domain.InvalidField("app", "The name must be 1 to %d visible characters long.", domain.MaxUserName)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error {
			return g.showIntegrations(c, status, integrationsView{App: in}, fs)
		})
	}
	v := integrationsView{}
	if a.Secret != "" {
		v.Made = &newSecret{"Copy the secret for " + a.Name + " now.", a.Secret}
	}
	return g.showIntegrations(c, http.StatusOK, v, nil)
}

// RotateAppForm gives an SSO app a new shared secret, and shows it.
func (g *Handlers) RotateAppForm(c *edge.Call) error {
	return g.handleItemForm(c, func(meta domain.Meta, id domain.ID) error {
		a, err := g.rotateApp(c, meta, id)
		if err != nil {
			return err
		}
		return g.showIntegrations(c, http.StatusOK,
			integrationsView{Made: &newSecret{"Copy the secret for " + a.Name + " now.", a.Secret}}, nil)
	})
}

// EndAppForm revokes an SSO app.
func (g *Handlers) EndAppForm(c *edge.Call) error {
	return g.handleItemForm(c, func(meta domain.Meta, id domain.ID) error {
		if err := g.revokeApp(c, meta, id); err != nil {
			return err
		}
		return web.RedirectWithFlash(c, appsPath+web.InSpace(c.Slug()), "app-ended")
	})
}

// handleItemForm calls do with the key or app in the request's path, and shows the page again if that fails.
func (g *Handlers) handleItemForm(c *edge.Call, do func(meta domain.Meta, id domain.ID) error) error {
	id, _, meta, err := web.ItemCommandForm(c)
	if err != nil {
		return err
	}
	if err := do(meta, id); err != nil {
		return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error {
			return g.showIntegrations(c, status, integrationsView{}, fs)
		})
	}
	return nil
}
