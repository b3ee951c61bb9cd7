package web

import (
	"errors"
	"html/template"
	"io"
	"io/fs"
	"path"
	"testing"

	"ticketing/gateway/web/templates"
	"ticketing/test/testutil/shortrun"
)

func parseTemplates(t *testing.T, pattern string) *template.Template {
	t.Helper()
	parsed, err := template.New("").Funcs(testEditions(t).all[0].pages.funcs).ParseFS(templates.Files, pattern)
	if err != nil {
		t.Fatal(err)
	}
	return parsed
}

func testEditions(t *testing.T) *editions {
	t.Helper()
	all, err := loadEditions()
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestEveryTemplateIsDefinedOnce(t *testing.T) {
	files, err := fs.Glob(templates.Files, templatePattern)
	if err != nil || len(files) == 0 {
		t.Fatal(err)
	}

	for _, file := range files {
		for _, defined := range parseTemplates(t, file).Templates() {
			if indexed := templateFiles()[defined.Name()]; defined.Tree != nil && indexed != file {
				t.Errorf("%s defines %q, but the server would load it from %q", file, defined.Name(), indexed)
			}
		}
	}
}

// The server loads a template on first use, so a syntax error, an unknown template or an ambiguous escaping context
// does not stop it from starting.
func TestEveryTemplateLoads(t *testing.T) {
	all := testEditions(t)
	for name := range templateFiles() {
		isPage := path.Ext(name) == ".html" || name == "page start" || name == "page end"
		for _, e := range shortrun.Size(all.all, all.all[:1]) {
			if e.Language != nil && (!isPage || all.forPage(e, name) != e) {
				continue
			}

			loaded, err := e.pages.load(name)
			if err != nil {
				t.Fatalf("%s in %s: %v", name, e.Tag, err)
			}

			// The first execution adds the escaping. Other errors come from the missing data.
			if err, ok := errors.AsType[*template.Error](loaded.Execute(io.Discard, nil)); ok {
				t.Errorf("%s in %s: %v", name, e.Tag, err)
			}
		}
	}

	if _, err := all.all[0].pages.load("missing.html"); err == nil {
		t.Error("an unknown template was loaded")
	}
}

// The page that links to a script may come from another node, or precede a change of language.
func TestTranslatedScriptsAreFoundInAnyLanguage(t *testing.T) {
	a, err := loadAssets()
	if err != nil {
		t.Fatal(err)
	}

	for _, e := range testEditions(t).all {
		if _, ok := a.find(path.Base(a.link("app.js", e.Language)), "en"); !ok {
			t.Errorf("app.js in %s is not served", e.Tag)
		}
	}
}

func TestLanguagesAreNamedAsInTheirCatalogs(t *testing.T) {
	for _, e := range testEditions(t).all {
		if want := e.Say("English"); e.Name != want {
			t.Errorf("%s is named %q, want %q", e.Tag, e.Name, want)
		}
	}
}
