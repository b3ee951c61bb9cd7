package editor

import (
	"encoding/json"
	"net/url"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/rules"
	"ticketing/gateway/web"
)

// page is the state of the editor.
type page struct {
	rules.Sample
	Name         string
	Description  string // of a new plugin; if empty, the manifest keeps its own
	Origin       string // says which version was opened
	Base         string // digest of the plugin's newest version that the operator knows of; empty for a new plugin
	RuleVersion  uint64 // likewise, the Changed of its rule
	Shadow       string // the version that runs as the shadow
	Declarations string
	Newer        *newerVersion

	Problem  *problem
	Tried    *tried
	Backtest *web.Backtest
	Tested   bool
	Results  []domain.ScriptResult // of the tests
	NewTests string                // the tests file, if the request changed it

	project domain.ScriptProject
	query   url.Values
}

// newerVersion is a version that was saved while the editor was open.
type newerVersion struct {
	Version string
	Files   []file // those that differ from the editor's
}

// file is one text area of the editor.
type file struct{ Field, Label, Hint, Text string }

func filesOf(p domain.ScriptProject) []file {
	return []file{
		{"script", "Script", "Exports one function from item to verdict.", p.Script},
		{"config", "Config", "JSON settings, such as word lists. Operators can change them later.", p.Config},
		{"tests", "Tests", "Samples with their expected verdicts. A version must pass all of them.", p.Tests},
		{"manifest", "Manifest", "The name, the description, and the schema of the config.", p.Manifest},
	}
}

func (g *Handlers) newPage(c *edge.Call) (*page, error) {
	scripts := g.Services.Scripts
	p := &page{Declarations: scripts.Declarations(), query: url.Values{}}
	for _, name := range []string{"plugin", "version", "template"} {
		value, err := c.Query(name)
		if err != nil {
			return nil, err
		}
		if value != "" {
			p.query.Set(name, value)
		}
	}
	return p, nil
}

// readForm returns the editor as it was submitted.
func (g *Handlers) readForm(c *edge.Call) (*page, *edge.Form, error) {
	p, err := g.newPage(c)
	if err != nil {
		return nil, nil, err
	}
	f, err := c.Form()
	if err != nil {
		return nil, nil, err
	}
	p.Name, p.Base, p.Sample = f.Get("name"), f.Get("base"), rules.SampleOf(f)
	p.Description = strings.TrimSpace(f.Get("description"))
	p.project = domain.ScriptProject{
		Script:   f.Get("script"),
		Manifest: f.Get("manifest"),
		Tests:    f.Get("tests"),
		Config:   f.Get("config"),
	}
	p.RuleVersion, err = edge.FormVersion(f)
	return p, f, err
}

// applyName checks the plugin name. A new plugin also gets its name and description in its manifest.
func (p *page) applyName() error {
	err := domain.CheckPluginName(p.Name)
	if err == nil && p.Base == "" {
		p.project.Manifest = withName(p.project.Manifest, p.Name)
		if p.Description != "" {
			quoted, _ := json.Marshal(p.Description) // a string always encodes
			p.project.Manifest = withField(p.project.Manifest, "description", string(quoted))
		}
	}
	return err
}

// rebase records that the operator has seen the plugin's current state.
func (p *page) rebase(stored *plugin) {
	p.Base = stored.newest().Digest.String()
	p.RuleVersion = stored.rule.Changed
	p.Shadow = ""
	if stored.rule.Shadow != nil {
		p.Shadow = stored.rule.Shadow.Version
	}
}

// Query is the query that opened the editor. The form keeps it, because browsers store drafts by the form's URL.
func (p *page) Query() string {
	if len(p.query) == 0 {
		return ""
	}
	return "?" + p.query.Encode()
}

// Files returns the text areas.
func (p *page) Files() []file { return filesOf(p.project) }

// Actions returns the verdicts that a test can expect.
func (p *page) Actions() []string { return []string{"none", "allow", "flag", "hold", "reject"} }

// Failing counts the tests that failed.
func (p *page) Failing() (n int) {
	for _, r := range p.Results {
		if r.Fault != nil {
			n++
		}
	}
	return n
}

func (g *Handlers) show(c *edge.Call, status int, p *page, f *web.FormErrors) error {
	title := "New script"
	if p.Base != "" {
		title = "Edit " + p.Name
	}
	return g.Render(c, status, "script_editor.html", web.View{
		Title:  title,
		Errors: f,
		Data:   p,
		Assets: []string{"script_editor.css", "codemirror.min.js", "script_completion.js", "script_editor.js"},
	})
}

// showError shows the editor again with the reason for a refusal. Unlike other forms it does so for every error,
// because an error page would lose the script.
func (g *Handlers) showError(c *edge.Call, p *page, err error) error {
	show := func(status int, f *web.FormErrors) error {
		if p.Problem == nil && p.Failing() == 0 && !f.Calm {
			p.Problem = problemOf(f)
		}
		if c.Request.Header.Peek("HX-Request") != nil { // only the output panel is replaced
			f = nil
		}
		return g.show(c, status, p, f)
	}
	switch kind := domain.KindOf(err); kind {
	case domain.Internal:
		g.Log.Warn("request failed", "request", edge.RequestID(c.RequestCtx), "route", c.Route.Pattern, "error", err)
		fallthrough
	case domain.Forbidden, domain.NotFound:
		return show(edge.StatusFor(kind), &web.FormErrors{General: edge.Sentence(err)})
	}
	return g.RedisplayForm(c, err, show)
}
