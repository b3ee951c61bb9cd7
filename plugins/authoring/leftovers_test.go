package authoring_test

import (
	"os"
	"path/filepath"
	"testing"

	"ticketing/plugins/authoring"
)

func TestLeftoversOfEveryTemplate(t *testing.T) {
	generated := map[string][]string{
		"javascript":     {"node_modules/x/index.js", "package-lock.json"},
		"typescript":     {"node_modules/.package-lock.json", ".idea/workspace.xml"},
		"assemblyscript": {"node_modules/.bin/asc", "package-lock.json", "assembly/.DS_Store"},
		"rust":           {"target/CACHEDIR.TAG", "Cargo.lock", "src/lib.rs~", "vendor/ticketing-sdk/target/x"},
		"go":             {"go.sum"},
	}
	for _, lang := range authoring.Languages() {
		dir := filepath.Join(t.TempDir(), "caps")
		sources, err := authoring.New(dir, lang)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range append(generated[lang], "caps.wasm") {
			path := filepath.Join(dir, name)
			if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(path, nil, 0o644); err != nil {
				t.Fatal(err)
			}
		}

		remove := func(name string) {
			if err := os.RemoveAll(filepath.Join(dir, name)); err != nil {
				t.Fatal(err)
			}
		}
		for _, name := range []string{"plugin.json", "config.json", "golden.json", "README.md"} {
			remove(name)
		}
		if authoring.HasOnlyLeftovers(dir) {
			t.Errorf("%s: a project that still has its code counts as removed", lang)
		}

		for _, name := range sources {
			remove(name)
		}
		if !authoring.HasOnlyLeftovers(dir) {
			t.Errorf("%s: a project without its files does not count as removed", lang)
		}
	}
}
