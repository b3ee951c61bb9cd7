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
	toolchain.Need(t)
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

// A new plugin builds without warnings. Doubtful code builds too, and its warning names the file on every build.
func TestBuildReturnsCompilerWarnings(t *testing.T) {
	toolchain.Need(t)
	toolchain.Use(t)
	for _, tc := range []struct{ lang, source, code, want string }{
		{"c", "my-rule.c", "static int forgotten;", "unused variable 'forgotten'"},
		{"rust", "src/lib.rs", "fn forgotten() {}", "never used"},
		{"assemblyscript", "assembly/index.ts", "export class Forgotten {}", "WARNING AS235"},
		{"javascript", "rule.js", "const twice = { a: 1, a: 2 }", `Duplicate key "a"`},
		{"typescript", "rule.ts", "const twice = { a: 1, a: 2 }", `Duplicate key "a"`},
	} {
		t.Run(tc.lang, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "my-rule")
			if _, err := authoring.New(dir, tc.lang); err != nil {
				t.Fatal(err)
			}

			if built, err := authoring.Build(t.Context(), dir); err != nil || len(built.Warnings) > 0 {
				t.Fatalf("building the template: warnings %q, error %v", built.Warnings, err)
			}

			path := filepath.Join(dir, tc.source)
			source, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(path, append(source, tc.code...), 0o644); err != nil {
				t.Fatal(err)
			}

			for range 2 { // cargo caches the first build
				built, err := authoring.Build(t.Context(), dir)
				got := strings.Join(built.Warnings, "\n")
				if err != nil || !strings.Contains(got, tc.want) || !strings.Contains(got, tc.source) {
					t.Errorf("got warnings %q, error %v; want %q in %s", got, err, tc.want, tc.source)
				}
			}
		})
	}
}
