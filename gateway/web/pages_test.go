package web

import (
	"io/fs"
	"regexp"
	"testing"
)

// A page that names a template which there is not fails only when somebody opens it.
func TestTemplatesAreThere(t *testing.T) {
	pages, err := loadPages(nil)
	if err != nil {
		t.Fatal(err)
	}
	files, err := fs.Glob(embedded, "*/*/*.html")
	if err != nil || len(files) == 0 {
		t.Fatal(err)
	}
	named := regexp.MustCompile(`\{\{-?\s*template "([^"]+)"`)
	for _, f := range files {
		text, err := embedded.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range named.FindAllStringSubmatch(string(text), -1) {
			if pages.Lookup(m[1]) == nil {
				t.Errorf("%s uses the template %q, which is not there", f, m[1])
			}
		}
	}
}
