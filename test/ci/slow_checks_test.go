package ci

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/checkout"
	"ticketing/test/testutil/tool"
)

var slowChecks = []string{"shell", "workflows", "javascript", "css", "python", "c", "sdks", "php", "modules", "engine"}

// edits each append a line to a file. check names those that must then run.
var edits = []struct{ check, file string }{
	{"shell", ".ci/deps"},
	{"shell", "deploy/packaging/version.sh"},
	{"workflows", ".github/workflows/ci.yml"},
	{"workflows", ".ci/actionlint.mod"},
	{"javascript", "gateway/web/static/confirm.js"},
	{"javascript", "client/typescript/index.mjs"},
	{"javascript", "gateway/widget/tsconfig.json"},
	{"javascript", ".ci/eslint/package-lock.json"},
	{"css", "gateway/web/static/components.css"},
	{"css", ".ci/css/stylelint.yaml"},
	{"python", "examples/discourse/to_jsonl.py"},
	{"python", ".ci/python/requirements.txt"},
	{"c", ".ci/c/clang-tidy.yaml"},
	{"sdks", "plugins/sdk/rust/src/abi.rs"},
	{"sdks", "plugins/authoring/templates/assemblyscript/assembly/index.ts.txt"},
	{"php", "integrations/wordpress/ticketing-moderation/includes/class-item.php"},
	{"shell php", ".ci/php/check-types"},
	{"shell php", ".ci/php/mago"},
	{"php", ".ci/php/mago.toml"},
	{"c modules", "plugins/rules/blocklist/blocklist.c"},
	{"modules", "plugins/rules/blocklist/blocklist.wasm"},
	{"c modules engine", "plugins/javascript/engine/engine.c"},
	{"modules engine", "plugins/javascript/engine/engine.wasm"},
	{"engine", "plugins/javascript/link.go"},
	{"modules engine", "plugins/buildwasm/engine.go"},
	{"modules engine", "plugins/authoring/clang.go"},
	{"", "plugins/buildwasm/engine_test.go"},
	{"", "README.md"},
	{"", "Makefile"},
	{"", "go.mod"},
}

func shell(t *testing.T, dir, script string) string {
	t.Helper()
	cmd := exec.Command("sh", "-ec", script)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull, "GIT_CEILING_DIRECTORIES="+filepath.Dir(dir),
		"MAKEFLAGS=")
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v", script, err)
	}
	return string(out)
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(checkout.Path(file))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func write(t *testing.T, dir, file, text string) {
	t.Helper()
	path := filepath.Join(dir, file)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o700); err != nil {
		t.Fatal(err)
	}
}

const recordRelease = `release=test/compat/testdata/$(git rev-parse --short HEAD)
	mkdir -p "$release"; touch "$release/settings.txt"; git add .; git commit -qm record`

// newRepository returns a repository with two releases. The second has today's version of all files in edits.
func newRepository(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	shell(t, dir, `git init -qb main; git config user.name Test; git config user.email test@example.org
		git commit -q --allow-empty -m first;`+recordRelease)

	write(t, dir, ".ci/unchanged-checks", read(t, ".ci/unchanged-checks"))
	for _, e := range edits {
		write(t, dir, e.file, read(t, e.file))
	}
	shell(t, dir, "git add .; git commit -qm second;"+recordRelease)
	return dir
}

func wantToRun(t *testing.T, dir, after string, checks ...string) {
	t.Helper()
	want := slices.DeleteFunc(slices.Clone(slowChecks), func(c string) bool { return slices.Contains(checks, c) })
	if got := strings.Fields(shell(t, dir, ".ci/unchanged-checks")); !slices.Equal(got, want) {
		t.Errorf("after %s, CI leaves out %v, want %v", after, got, want)
	}
}

func TestChangedInputSelectsItsCheck(t *testing.T) {
	tool.Need(t, "git", "make")
	dir := newRepository(t)
	wantToRun(t, dir, "a release")

	for _, e := range edits {
		original := read(t, e.file)
		write(t, dir, e.file, original+"\n# edited\n")
		wantToRun(t, dir, "an edit of "+e.file, strings.Fields(e.check)...)
		write(t, dir, e.file, original)
	}

	write(t, dir, "plugins/buildwasm/new.go", "")
	wantToRun(t, dir, "a new file", "modules", "engine")
	shell(t, dir, `git rm -q examples/discourse/to_jsonl.py; git add .; git commit -qm change
		git commit -q --allow-empty -m later`)
	wantToRun(t, dir, "earlier commits", "python", "modules", "engine")
	shell(t, dir, recordRelease)
	wantToRun(t, dir, "the next release")
}

func TestAllChecksRunIfGitCannotTell(t *testing.T) {
	tool.Need(t, "git", "make")
	dir := newRepository(t)
	shell(t, dir, `git clone -q --depth 1 "file://$PWD" shallow`)
	wantToRun(t, filepath.Join(dir, "shallow"), "a shallow clone", slowChecks...)

	shell(t, dir, "rm -rf .git")
	wantToRun(t, dir, "an export without Git", slowChecks...)
}

func TestMakeLeavesOutOnlyTheNamedCheck(t *testing.T) {
	tool.Need(t, "git", "make")
	commands := map[string]string{
		"shell":      "shellcheck",
		"workflows":  "actionlint",
		"javascript": "/eslint ",
		"css":        ".ci/css/lint",
		"python":     "/mypy ",
		"c":          ".ci/c/lint",
		"sdks":       ".ci/lint-sdks",
		"php":        ".ci/php/check-types",
		"modules":    "TestModulesMatchTheirSources",
		"engine":     "TestEngineMatchesItsSource",
	}
	for _, leftOut := range append([]string{""}, slowChecks...) {
		plan := shell(t, checkout.Path("."), "make --dry-run verify check LEAVE_OUT="+leftOut)
		for _, check := range slowChecks {
			if runs := strings.Contains(plan, commands[check]); runs == (check == leftOut) {
				t.Errorf("with LEAVE_OUT=%s, %s runs: %t", leftOut, check, runs)
			}
		}
	}
}
