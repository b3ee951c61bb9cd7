//go:build integration

// These tests compile plugins with cargo and asc.

package authoring_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/test/testutil/toolchain"
)

// A new plugin passes its golden tests. A compile error then names the file, and leaves the last module in place.
func TestTemplatesBuildOutsideTheRepository(t *testing.T) {
	toolchain.Use(t)
	for lang, source := range map[string]string{"rust": "src/lib.rs", "assemblyscript": "assembly/index.ts"} {
		t.Run(lang, func(t *testing.T) {
			t.Chdir(t.TempDir())
			dir := filepath.Join("my [plugins]", "my-rule")
			if err := os.Mkdir(filepath.Dir(dir), 0o755); err != nil {
				t.Fatal(err)
			}
			if _, err := authoring.New(dir, lang); err != nil {
				t.Fatal(err)
			}
			report, err := authoring.Test(t.Context(), dir, nil)
			if err != nil || len(report.Golden) != 4 || report.Failed > 0 {
				t.Fatalf("%+v, %v", report.Golden, err)
			}
			if err := os.WriteFile(filepath.Join(dir, source), []byte("\nconst = ;"), 0o644); err != nil {
				t.Fatal(err)
			}
			_, err = authoring.Build(t.Context(), dir)
			if tool, ok := errors.AsType[*authoring.ToolError](err); !ok || !strings.Contains(tool.Said, source) {
				t.Errorf("a syntax error: %v", err)
			}
			if module, err := os.ReadFile(report.Path); err != nil || domain.DigestOf(module) != report.Digest {
				t.Errorf("the failed build changed the module: %v", err)
			}
		})
	}
}
