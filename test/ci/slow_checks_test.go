//go:build integration

package ci

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/checkout"
)

var slowChecks = []string{"php-types", "engine", "model-server", "arm64"}

// edits each append a line to a file, or replace a text in it. check names those that must then run.
var edits = []struct{ check, file, text string }{
	{"php-types", "integrations/wordpress/ticketing-moderation/includes/class-item.php", ""},
	{"php-types", ".ci/php/check-types", ""},
	{"php-types", ".ci/php/mago", ""},
	{"php-types", ".ci/php/mago.toml", ""},
	{"php-types", ".ci/deps", "usr/share/wordpress"},
	{"engine", "plugins/javascript/engine/engine.c", ""},
	{"engine", "plugins/javascript/engine/engine.wasm", ""},
	{"engine", "plugins/javascript/link.go", ""},
	{"engine", "plugins/buildwasm/engine.go", ""},
	{"engine", "plugins/authoring/clang.go", ""},
	{"engine", ".ci/deps", "missing+=(wasi-libc)"},
	{"model-server", "internal/models/modelclient/chat_request.go", ""},
	{"model-server", "internal/outbound/client.go", ""},
	{"model-server", ".ci/llama/install", ""},
	{"model-server", ".ci/python/requirements.txt", "gguf=="},
	{"arm64", "internal/models/localmodel/encoder/kernels_arm64.s", ""},
	{"arm64", "Makefile", "-cpu cortex-a72"},
	{"arm64 model-server", "go.mod", "\ngo 1."},
	{"arm64", "go.mod", "golang.org/x/sys v"},
	{"", "README.md", ""},
	{"", "Makefile", ""},
	{"", "go.mod", "spf13/cobra v"},
	{"", ".ci/python/requirements.txt", "ruff=="},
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
	dir := newRepository(t)
	wantToRun(t, dir, "a release")

	for _, e := range edits {
		original := read(t, e.file)
		edited := original + "\n# edited\n"
		if e.text != "" {
			edited = strings.Replace(original, e.text, e.text+"9", 1)
		}
		write(t, dir, e.file, edited)
		wantToRun(t, dir, "an edit of "+e.file+" "+e.text, strings.Fields(e.check)...)
		write(t, dir, e.file, original)
	}

	write(t, dir, "plugins/buildwasm/new.go", "")
	wantToRun(t, dir, "a new file", "engine")
	shell(t, dir, "git rm -q .ci/llama/install; git add .; git commit -qm change; git commit -q --allow-empty -m later")
	wantToRun(t, dir, "earlier commits", "engine", "model-server")
	shell(t, dir, recordRelease)
	wantToRun(t, dir, "the next release")
}

func TestAllChecksRunIfGitCannotTell(t *testing.T) {
	dir := newRepository(t)
	shell(t, dir, `git clone -q --depth 1 "file://$PWD" shallow`)
	wantToRun(t, filepath.Join(dir, "shallow"), "a shallow clone", slowChecks...)

	shell(t, dir, "rm -rf .git")
	wantToRun(t, dir, "an export without Git", slowChecks...)
}

func TestMakeLeavesOutOnlyTheNamedCheck(t *testing.T) {
	for _, leftOut := range append([]string{""}, slowChecks...) {
		plan := shell(t, checkout.Path("."), "make --dry-run check test-tools LEAVE_OUT="+leftOut)
		runs := map[string]bool{
			"php-types":    strings.Contains(plan, ".ci/php/check-types"),
			"engine":       !strings.Contains(plan, "TestEngineMatchesItsSource"),
			"model-server": !strings.Contains(plan, "TestChatWithLlamaServer"),
			"arm64":        strings.Contains(plan, "qemu-aarch64"),
		}
		if strings.Contains(plan, ".ci/llama/install") != runs["model-server"] {
			t.Errorf("with LEAVE_OUT=%s, the model server's installation does not match its test", leftOut)
		}
		for _, check := range slowChecks {
			if runs[check] == (check == leftOut) {
				t.Errorf("with LEAVE_OUT=%s, %s runs: %t", leftOut, check, runs[check])
			}
		}
	}
}
