package authoring

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"ticketing/plugins/sdk"
)

// A language describes how New scaffolds a plugin and how Build compiles it. Its template is in templates/<name>.
type language struct {
	name    string                            // the value of --lang
	marker  string                            // a glob for the files that identify a plugin in this language
	sdk     func() (map[string][]byte, error) // the files that New copies, by slash-separated path
	sdkDir  string                            // where New puts them
	compile func(context.Context, job) ([]byte, error)
}

// A job is the input of a compiler.
type job struct {
	dir      string // the plugin's directory
	tmp      string // an empty directory that is deleted after the build
	manifest []byte // with the golden tests and the default configuration; Build appends it to the module

	warn func(string) // receives the compiler's warnings
}

// vendored is where templates with a package manager expect the SDK.
const vendored = "vendor/ticketing-sdk"

func languages() []language {
	return []language{
		{name: "javascript", marker: "rule.js", sdk: sdk.JavaScript, compile: compileScript("rule.js")},
		{name: "typescript", marker: "rule.ts", sdk: sdk.JavaScript, compile: compileScript("rule.ts")},
		{name: "go", marker: "*.go", sdk: sdk.Go, sdkDir: "rule", compile: compileGo},
		{name: "c", marker: "*.c", sdk: sdk.C, compile: compileC},
		{name: "rust", marker: "Cargo.toml", sdk: sdk.Rust, sdkDir: vendored, compile: compileRust},
		{name: "assemblyscript", marker: "asconfig.json", sdk: sdk.AssemblyScript, sdkDir: vendored,
			compile: compileAssemblyScript},
	}
}

// Languages returns the names of the languages that New and Build support.
func Languages() []string {
	var names []string
	for _, l := range languages() {
		names = append(names, l.name)
	}
	return names
}

func languageNamed(name string) (language, error) {
	i := slices.Index(Languages(), name)
	if i < 0 {
		return language{}, fmt.Errorf("unknown language %q; supported languages are %s", name,
			strings.Join(Languages(), ", "))
	}
	return languages()[i], nil
}

// languageOf detects the language of the plugin in dir.
func languageOf(dir string) (language, error) {
	var found []language
	var markers, files []string
	for _, l := range languages() {
		markers = append(markers, l.marker)
		if names := glob(dir, l.marker); len(names) > 0 {
			found, files = append(found, l), append(files, names[0])
		}
	}
	switch len(found) {
	case 0:
		return language{}, fmt.Errorf("%s has no source files (%s)", dir, strings.Join(markers, ", "))
	case 1:
		return found[0], nil
	}
	return language{}, fmt.Errorf("%s contains both %s and %s; a plugin must use one language", dir, files[0], files[1])
}

// glob returns the names in dir that match a constant pattern. Metacharacters in dir have no special meaning.
func glob(dir, pattern string) []string {
	names, _ := fs.Glob(os.DirFS(dir), pattern) // the only error is a malformed pattern
	return names
}
