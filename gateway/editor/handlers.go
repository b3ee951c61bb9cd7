// Package editor serves the admin pages on which operators write JavaScript plugins.
//
// The server keeps no draft: every request carries the project's files, and every response shows them again. Trying a
// sample and running tests store nothing. Saving builds an ordinary module and hands it to package rules, like an
// upload. The pages work without JavaScript; static/script_editor.js replaces their text areas with CodeMirror, which
// is bundled from the codemirror directory.
package editor

import (
	"net/http"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/rules"
	"ticketing/gateway/web"
)

// Handlers serves the script editor. The routes are in package gateway.
type Handlers struct {
	*web.Web
	rules *rules.Handlers
}

// New returns the handlers.
func New(w *web.Web, rules *rules.Handlers) *Handlers { return &Handlers{w, rules} }

// NewPage lists the templates.
func (g *Handlers) NewPage(c *edge.Call) error {
	templates, err := g.Services.Scripts.Templates()
	if err != nil {
		return err
	}
	return g.Render(c, http.StatusOK, "script_new.html",
		web.View{Title: "New script", Assets: []string{"script_editor.css"}, Data: templates})
}

// EditorPage opens the template or the plugin that the query names.
func (g *Handlers) EditorPage(c *edge.Call) error {
	p, err := g.newPage(c)
	if err != nil {
		return err
	}
	if name := p.query.Get("plugin"); name != "" {
		err = g.openPlugin(c, p, name)
	} else {
		err = g.openTemplate(p, p.query.Get("template"))
	}
	if err != nil {
		return err
	}
	return g.show(c, http.StatusOK, p, nil)
}

func (g *Handlers) openTemplate(p *page, name string) error {
	templates, err := g.Services.Scripts.Templates()
	if err != nil {
		return err
	}
	templates = append(slices.Clip(templates), blankTemplate)
	i := slices.IndexFunc(templates, func(t domain.ScriptTemplate) bool { return t.Name == name || name == "" })
	if i < 0 {
		return edge.NotFound()
	}
	p.Name = templates[i].Name
	p.project = templates[i].Project
	return nil
}

// openPlugin opens the version that the query names, or else the newest one.
func (g *Handlers) openPlugin(c *edge.Call, p *page, name string) error {
	stored, err := readPlugin(c, name)
	if err != nil {
		return err
	}
	v := stored.newest()
	if digest := p.query.Get("version"); digest != "" {
		v = stored.version(digest)
	}
	if v == nil {
		return edge.NotFound()
	}
	if p.project, err = g.Services.Scripts.Source(c.Context(), v.Digest); err != nil {
		return domain.Wrap("editor.openPlugin", err)
	}
	p.Name = name
	p.Origin = "Based on " + v.Version + "."
	if newest := stored.newest(); newest != v {
		p.Origin += " The newest version is " + newest.Version + "."
	}
	if active := stored.version(stored.rule.Active.String()); active != nil && active != v {
		p.Origin += " The active version is " + active.Version + "."
	}
	// Any module can carry a project, so only a rebuild shows that these files are what the version runs.
	if module, err := g.Services.Scripts.Build(p.project); err != nil || domain.DigestOf(module) != v.Digest {
		p.Origin += " " + v.Version + " was bundled, or built by another release or tool, " +
			"so its code may differ from these files."
	}
	if config := stored.configInUse(v.Digest); config != "" && !sameJSON(config, p.project.Config) {
		p.project.Config = config
		p.Origin += " The config is the one that the rule uses now."
	}
	p.rebase(stored)
	return nil
}
