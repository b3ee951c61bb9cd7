package tool

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"ticketing/test/testutil/racerun"
)

// TestNeed runs itself in a child process, which needs the program that the variable NEEDED names.
func TestNeed(t *testing.T) {
	if program := os.Getenv("NEEDED"); program != "" {
		Need(t, program)
		return
	}
	racerun.Skip(t, "Need always skips")

	for _, c := range []struct{ program, ci, short, want string }{
		{"go", "", "false", "PASS"},
		{".ci/run", "true", "false", "PASS"},
		{"no-such-program", "", "false", "SKIP"},
		{"no-such-program", "true", "false", "FAIL"},
		{".ci/no-such-program", "true", "false", "FAIL"},
		{"no-such-program", "true", "true", "SKIP"},
		{"go", "true", "true", "SKIP"},
	} {
		child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestNeed$", "-test.v", "-test.short="+c.short)
		child.Env = append(os.Environ(), "NEEDED="+c.program, "CI="+c.ci)
		out, err := child.CombinedOutput()
		if !strings.Contains(string(out), "--- "+c.want+": TestNeed") {
			t.Errorf("%+v: %v\n%s", c, err, out)
		}
	}
}
