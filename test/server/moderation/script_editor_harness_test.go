package moderation_test

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

const (
	draftPath = "/plugins/scripts/edit"
	savePath  = "/plugins/scripts/save"
)

// shouting holds text in capital letters, and has one test.
var shouting = domain.ScriptProject{
	Script: `import { config } from "ticketing"

export default function (item) {
	console.log("length", item.text.length)
	if (item.text.length >= config.least && item.text === item.text.toUpperCase()) {
		return { action: "hold", labels: ["caps"], detail: "Please do not </textarea> shout." }
	}
}
`,
	Manifest: `{"name": "shouting", "abi": "ticketing/1"}`,
	Tests:    `[{"name": "loud", "item": {"text": "HELLO THERE"}, "want": {"action": "hold"}}]`,
	Config:   `{"least": 5}`,
}

// A scriptPage is what the operator's browser has loaded, without JavaScript.
type scriptPage struct {
	t      *testing.T
	site   *testserver.Site
	status int
	path   string
	body   []byte
	text   string
	form   url.Values
}

// startScriptEditor starts a server, and opens the editor for a new script.
func startScriptEditor(t *testing.T, changes ...func(*config.Config)) *scriptPage {
	return (&scriptPage{t: t, site: testserver.Start(t, changes...)}).open(draftPath)
}

func (p *scriptPage) open(path string) *scriptPage { return p.request(http.MethodGet, path, "") }

// set returns the page with pairs of field names and values typed into its form.
func (p *scriptPage) set(changes ...string) *scriptPage {
	typed := *p
	typed.form = maps.Clone(p.form)
	for pair := range slices.Chunk(changes, 2) {
		typed.form.Set(pair[0], pair[1])
	}
	return &typed
}

func (p *scriptPage) write(name string, s domain.ScriptProject) *scriptPage {
	return p.set("name", name, "script", s.Script, "tests", s.Tests, "config", s.Config,
		"manifest", strings.Replace(s.Manifest, "shouting", name, 1))
}

func (p *scriptPage) project() domain.ScriptProject {
	f := p.form
	return domain.ScriptProject{Script: f.Get("script"), Manifest: f.Get("manifest"), Tests: f.Get("tests"),
		Config: f.Get("config")}
}

// press submits the form with a button. If the response is the editor again, it must have kept what was typed.
func (p *scriptPage) press(button string) *scriptPage {
	p.t.Helper()
	path := draftPath
	if button == "save" || button == "backtest" || button == "shadow" {
		path = savePath
	}
	next := p.request(http.MethodPost, path, strings.ReplaceAll(p.set("do", button).form.Encode(), "%0A", "%0D%0A"))
	for _, field := range []string{"name", "script", "manifest", "config", "tests", "text"} {
		changes := strings.Contains(button, "-test") && field == "tests" ||
			button == "download" && next.status == http.StatusOK
		if next.path == path && !changes && next.form.Get(field) != p.form.Get(field) {
			p.t.Errorf("%s changed %s to %q", button, field, next.form.Get(field))
		}
	}
	return next
}

func (p *scriptPage) request(method, path, body string) *scriptPage {
	r := p.site.Follow(p.t, p.site.Operator.Token(), method, path, body)
	next := &scriptPage{t: p.t, site: p.site, status: r.Status, path: r.Path, body: []byte(r.Body)}
	next.text, next.form = r.Form("script-form")
	next.text, _, _ = strings.Cut(next.text, "Script API reference")
	return next
}

// shows checks the page's status and that it contains some texts.
func (p *scriptPage) shows(status int, texts ...string) *scriptPage {
	p.t.Helper()
	missing := slices.DeleteFunc(texts, func(s string) bool { return strings.Contains(p.text, s) })
	if p.status != status || len(missing) > 0 {
		p.t.Fatalf("%s has status %d, want %d, and lacks %q:\n%s", p.path, p.status, status, missing, p.text)
	}
	return p
}

// hasVersions checks how many versions a plugin has, and returns them.
func (p *scriptPage) hasVersions(name string, want int) []domain.PluginVersion {
	p.t.Helper()
	all := must(p.site.Operator.Plugins(p.t.Context()))
	all = slices.DeleteFunc(all, func(v domain.PluginVersion) bool { return v.Name != name })
	if len(all) != want {
		p.t.Fatalf("%s has %d versions, want %d", name, len(all), want)
	}
	return all
}
