package architecture

import (
	"go/build"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// TestServerTestsAreOutsideTheServer checks that no package below node has a test that imports testserver. Such a test
// costs a link of the whole server. If the package also has in-package tests, Go recompiles every package between it
// and the test. The exception is package gateway, which cannot run without services, and lies directly below node.
func TestServerTestsAreOutsideTheServer(t *testing.T) {
	ctx := build.Default
	ctx.BuildTags = []string{"chaos"}
	found := []string{"node"}
	for i := 0; i < len(found); i++ {
		pkg, err := ctx.ImportDir(filepath.Join("..", "..", found[i]), 0)
		if err != nil {
			t.Fatal(err)
		}
		testImports := slices.Concat(pkg.TestImports, pkg.XTestImports)
		if i > 0 && found[i] != "gateway" && slices.Contains(testImports, module+"/test/testutil/testserver") {
			t.Errorf("a test of %s imports testserver: move the test to test/server", found[i])
		}
		for _, path := range pkg.Imports {
			if dir, ours := strings.CutPrefix(path, module+"/"); ours && !slices.Contains(found, dir) {
				found = append(found, dir)
			}
		}
	}
	if !slices.Contains(found, "gateway/spaces") {
		t.Fatalf("only these packages were checked: %v", found)
	}
}
