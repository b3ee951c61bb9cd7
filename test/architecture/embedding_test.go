package architecture

import (
	"go/build"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// maxEmbedderImporters limits the packages that Go recompiles after an edit of an embedded file: the package that
// embeds it, and all that import this package directly.
const maxEmbedderImporters = 2

// Pages, styles, scripts, translations and the manual change often, so they belong in packages that few others import.
func TestEditedFilesAreEmbeddedInSmallPackages(t *testing.T) {
	importers := map[string][]string{}
	var embedders []string
	for dir, pkg := range packagesBelow(t, "docs", "gateway", "node", "cmd") {
		for _, target := range pkg.Imports {
			importers[target] = append(importers[target], dir)
		}
		if anyWithin(dir, []string{"docs", "gateway"}) && slices.ContainsFunc(pkg.EmbedPatterns, isEdited) {
			embedders = append(embedders, dir)
		}
	}

	for _, dir := range embedders {
		if n := len(importers[module+"/"+dir]); n > maxEmbedderImporters {
			t.Errorf("an edit of a file that %s embeds recompiles %d packages: give it its own package", dir, n+1)
		}
	}
	if !slices.Contains(embedders, "gateway/web/static") {
		t.Errorf("only these packages were checked: %v", embedders)
	}
}

func isEdited(pattern string) bool { return !strings.HasSuffix(pattern, ".gz") }

// packagesBelow returns the packages in some top-level folders, by their directories.
func packagesBelow(t *testing.T, folders ...string) map[string]*build.Package {
	t.Helper()
	packages := map[string]*build.Package{}
	for _, folder := range folders {
		err := filepath.WalkDir("../../"+folder, func(path string, d fs.DirEntry, err error) error {
			if err != nil || !d.IsDir() {
				return err
			}
			if d.Name() == "testdata" || d.Name() == "node_modules" {
				return filepath.SkipDir
			}

			if pkg, err := build.ImportDir(path, 0); err == nil {
				packages[strings.TrimPrefix(filepath.ToSlash(path), "../../")] = pkg
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return packages
}
