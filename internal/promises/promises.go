// Package promises keeps what the released version offers: programs, scripts and rules that rely on it go on
// working. The files in testdata and names were made from that version by release.sh, and a test fails when the
// program offers less than they say:
//
//   - testdata/openapi.json: the description of the API (api_test.go)
//   - names: programs that use every exported name of the packages that are offered to others
//   - testdata/commands.txt: commands and flags (cmd/ticketing)
//   - testdata/settings.txt: settings with their defaults and environment variables (settings_test.go)
//   - testdata/metrics.txt: metrics and their labels (internal/node)
//   - testdata/guests, verdicts.txt: rules as they were compiled, and what they answered (guests_test.go)
//
// CONTRIBUTING.md says how a promise is changed.
package promises

import (
	"flag"
	"os"
	"slices"
	"strings"
	"testing"

	"ticketing/internal/checkout"
)

// Release is set while release.sh makes the files: the program is not held to them, but writes them.
var Release = flag.Bool("release", false, "write what the program offers to the files of promises")

// Path returns the path of a file of promises.
func Path(name string) string { return checkout.Path("internal/promises/testdata/" + name) }

// Keep fails the test for each line of a file that the program does not offer. What it offers beyond them is no fault.
func Keep(t *testing.T, name string, offered []string) {
	t.Helper()
	if *Release {
		slices.Sort(offered)
		Write(t, name, []byte(strings.Join(offered, "\n")+"\n"))
		return
	}
	promised, err := os.ReadFile(Path(name))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(promised)) {
		if line = strings.TrimSuffix(line, "\n"); !slices.Contains(offered, line) {
			t.Errorf("%s promises, and the program does not offer: %s", name, line)
		}
	}
}

// Write writes a file of promises.
func Write(t *testing.T, name string, content []byte) {
	t.Helper()
	if err := os.WriteFile(Path(name), content, 0o644); err != nil {
		t.Fatal(err)
	}
}
