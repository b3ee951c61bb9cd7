package rules_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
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

// A scriptPage is the script editor, or a page that it leads to, as the operator sees it without JavaScript.
type scriptPage struct {
	site *testserver.Site
	form *testserver.FormPage
}

func openScriptPage(s *testserver.Site, path string) scriptPage {
	s.T.Helper()
	return scriptPage{s, s.OpenForm(s.Operator, path, "script-form")}
}

// set returns the page with pairs of field names and values entered into its form.
func (p scriptPage) set(changes ...string) scriptPage {
	return scriptPage{p.site, p.form.Set(changes...)}
}

// write returns the page with a project entered under a name.
func (p scriptPage) write(name string, project domain.ScriptProject) scriptPage {
	return p.set("name", name, "script", project.Script, "tests", project.Tests, "config", project.Config,
		"manifest", strings.Replace(project.Manifest, "shouting", name, 1))
}

func (p scriptPage) project() domain.ScriptProject {
	return domain.ScriptProject{
		Script:   p.form.Fields.Get("script"),
		Manifest: p.form.Fields.Get("manifest"),
		Tests:    p.form.Fields.Get("tests"),
		Config:   p.form.Fields.Get("config"),
	}
}

// press submits the form with a button. If the response is the editor again, it must have kept the input.
func (p scriptPage) press(button string) scriptPage {
	p.site.T.Helper()
	path := draftPath
	if button == "save" || button == "shadow" {
		path = savePath
	}

	withCRLF := strings.ReplaceAll(p.form.Set("do", button).Fields.Encode(), "%0A", "%0D%0A") // as browsers send it
	next := p.form.Load(http.MethodPost, path, must(url.ParseQuery(withCRLF)))

	downloaded := button == "download" && next.Status == http.StatusOK
	for _, field := range []string{"name", "script", "manifest", "config", "tests", "text"} {
		edited := strings.Contains(button, "-test") && field == "tests"
		if next.Path == path && !downloaded && !edited {
			assert.Equal(p.site.T, field+" after "+button, next.Fields.Get(field), p.form.Fields.Get(field))
		}
	}
	return scriptPage{p.site, next}
}

// want checks the status and the visible text. It ignores the API reference, which has many of the same words.
func (p scriptPage) want(status int, texts ...string) scriptPage {
	p.site.T.Helper()
	text, _, _ := strings.Cut(p.form.Want(status).Text(), "Script API reference")
	if !assert.Contains(p.site.T, p.form.Path, text, texts...) {
		p.site.T.FailNow()
	}
	return p
}

// wantVersions returns the versions of a plugin, and ends the test unless there are n.
func wantVersions(s *testserver.Site, name string, n int) []domain.PluginVersion {
	s.T.Helper()
	all := must(s.Operator.Plugins(s.Ctx))
	all = slices.DeleteFunc(all, func(v domain.PluginVersion) bool { return v.Name != name })
	if len(all) != n {
		s.T.Fatalf("%s has %d versions, want %d", name, len(all), n)
	}
	return all
}
