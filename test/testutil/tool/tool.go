// Package tool guards the tests that need more than Go, such as a browser, a compiler or another server.
package tool

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"ticketing/test/testutil/checkout"
	"ticketing/test/testutil/racerun"
)

// Need skips the test unless all programs are installed. If the variable CI is set, as in .ci/run, a missing program
// fails the test instead. A program is a name on the PATH, or a path from the root of the repository.
//
// Under -short and with the race detector, Need always skips, so those runs do not depend on what is installed.
func Need(tb testing.TB, programs ...string) {
	tb.Helper()
	if testing.Short() || racerun.Enabled {
		tb.Skip("only in make test-full: needs more than Go")
	}

	missing := tb.Skipf
	if os.Getenv("CI") != "" {
		missing = tb.Fatalf
	}
	for _, program := range programs {
		if strings.Contains(program, "/") {
			program = checkout.Path(program)
		}
		if _, err := exec.LookPath(program); err != nil {
			missing("%v; run make deps", err)
		}
	}
}
