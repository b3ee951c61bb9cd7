package main

import (
	"os"
	"strings"
	"testing"

	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/shortrun"
)

func TestCommandsPrintCompilerWarnings(t *testing.T) {
	racerun.Skip(t, "compiling the engine may exceed the compiler's CPU time limit")
	shortrun.Skip(t, "compiles the JavaScript engine")
	server(t)
	t.Chdir(t.TempDir())

	const dir = "site/plugins/script"
	succeed(t, "", "rules", "pull", "site")
	if err := os.MkdirAll("site/plugins", 0o755); err != nil {
		t.Fatal(err)
	}
	succeed(t, "", "plugin", "new", dir, "--lang", "javascript")

	script, err := os.ReadFile(dir + "/rule.js")
	if err != nil {
		t.Fatal(err)
	}
	script = append([]byte("const twice = { a: 1, a: 2 }\n"), script...)
	if err := os.WriteFile(dir+"/rule.js", script, 0o644); err != nil {
		t.Fatal(err)
	}

	const warning = "rule.js:1:23: Duplicate key"
	for _, args := range [][]string{
		{"plugin", "build", dir},
		{"plugin", "test", dir},
		{"plugin", "push", "script", dir},
		{"rules", "pull", "site"},
	} {
		if code, _, stderr := command(t, "", args...); code != 0 || !strings.Contains(stderr, "warning: "+warning) {
			t.Errorf("%s: exit code %d, stderr %q; want the warning %q", args, code, stderr, warning)
		}
	}

	if out := succeed(t, "", "plugin", "build", dir, "--json"); !strings.Contains(out, warning) {
		t.Errorf("the JSON output lacks the warning: %s", out)
	}
}
