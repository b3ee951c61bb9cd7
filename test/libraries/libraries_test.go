// This test needs cargo and npm, which download the pinned libraries.

package libraries

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/test/testutil/tool"
	"ticketing/test/testutil/toolchain"
)

const tests = `[
	{"name": "a link", "item": {"text": "See HTTPS://example.co.uk/a"}, "want": {"labels": ["example.co.uk"]}},
	{"name": "no link", "item": {"text": "Hello"}, "want": {"action": "none"}}
]`

// crates pins regex to a version that builds with the oldest supported Rust. Its optional engines would double the
// time to compile it.
const crates = `[dependencies]
regex = { version = "=1.9.6", default-features = false, features = ["std", "unicode-case", "unicode-perl"] }
`

// Each plugin labels content with the domain of its last link.
func TestLibrariesHandleTheLongestTexts(t *testing.T) {
	tool.Need(t, "cargo", "npm")
	dirs := map[string]string{}
	for _, lang := range []string{"typescript", "go", "rust"} {
		dirs[lang] = toolchain.Project(t, lang, filepath.Join("testdata", lang))
		write(t, filepath.Join(dirs[lang], "golden.json"), tests)
	}
	run(t, dirs["typescript"], "npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund")
	addCrates(t, dirs["rust"])
	toolchain.Use(t)

	for lang, dir := range dirs {
		t.Run(lang, func(t *testing.T) {
			report, err := authoring.Test(t.Context(), dir, nil)
			if err != nil || report.Failed > 0 || len(report.Budget.Texts) != 2 {
				t.Fatalf("%+v, %+v, %v", report.Golden, report.Budget, err)
			}
			for _, text := range report.Budget.Texts {
				if text.FailsAt != 0 {
					t.Errorf("%+v", text)
				}
			}
			if info, err := os.Stat(report.Path); err != nil || info.Size() > domain.DefaultModuleSize {
				t.Errorf("the module exceeds the default of rules.module_size (%v)", err)
			}
		})
	}
}

// addCrates downloads the crates with the developer's own cargo, because the oldest supported one would clone the
// registry's whole index. It must precede toolchain.Use.
func addCrates(t *testing.T, dir string) {
	t.Helper()
	path := filepath.Join(dir, "Cargo.toml")
	manifest, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if regexp.MustCompile(`(?m)^(lto|codegen-units)\b`).Match(manifest) { // only newer compilers would show this
		t.Error("the template's profile makes functions of regex 1.13 too large with Rust 1.96")
	}
	write(t, path, strings.Replace(string(manifest), "[dependencies]\n", crates, 1))

	config := run(t, dir, "cargo", "vendor", "--respect-source-config", filepath.Join(dir, "crates"))
	home := t.TempDir()
	write(t, filepath.Join(home, "config.toml"), config)
	t.Setenv("CARGO_HOME", home)
	if err := os.Remove(filepath.Join(dir, "Cargo.lock")); err != nil { // an older cargo cannot read its format
		t.Fatal(err)
	}
}

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// run returns a tool's standard output.
func run(t *testing.T, dir, tool string, args ...string) string {
	t.Helper()
	c := exec.CommandContext(t.Context(), tool, args...)
	c.Dir = dir
	c.Stderr = t.Output()
	out, err := c.Output()
	if err != nil {
		t.Fatalf("%s: %v", tool, err)
	}
	return string(out)
}
