// Package compat tests that programs which follow the last release's user docs keep working. release.sh records a
// release in testdata/RELEASE. A test fails if the current code offers less than the last one, unless breaks.txt
// announces that:
//
//   - openapi.json: the API description (api_test.go)
//   - go.txt: the Go client, the types in its signatures, and the plugin SDK (go_test.go)
//   - commands.txt: commands and flags (cmd/ticketing)
//   - settings.txt: settings with their defaults and environment variables (settings_test.go)
//   - metrics.txt: metrics and their labels (node)
//   - protocol.txt: the numbers that nodes exchange (protocol)
//
// Stored data opens forever, so every release keeps its compiled plugins and their verdicts (guests_test.go), and its
// data directories (fixtures).
package compat

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/checkout"
)

var record = flag.String("release", "", "record the compatibility files under this release name instead of checking them")

// Recording reports whether release.sh is recording a release. The tests then write the files instead of checking them.
func Recording() bool { return *record != "" }

// A Release names the folder of one release's files.
type Release string

// Releases returns the recorded releases, or only the one that is being recorded.
func Releases(t *testing.T) (all []Release) {
	t.Helper()
	if Recording() {
		return []Release{Release(*record)}
	}
	folders, err := os.ReadDir(Release("").Path(""))
	if err != nil || len(folders) == 0 {
		t.Fatal("no release is recorded:", err)
	}
	for _, f := range folders {
		all = append(all, Release(f.Name()))
	}
	return all
}

// Last returns the last release, which is the only one whose interfaces are recorded.
func Last(t *testing.T) Release {
	t.Helper()
	all := slices.DeleteFunc(Releases(t), func(r Release) bool {
		_, err := os.Stat(r.Path("openapi.json"))
		return err != nil && !Recording()
	})
	if len(all) != 1 {
		t.Fatalf("the interfaces of %d releases are recorded: %v", len(all), all)
	}
	return all[0]
}

// Keep fails the test for each line of the last release's file that is neither in offered nor an announced break.
func Keep(t *testing.T, name string, offered []string) {
	t.Helper()
	CheckAnnounced(t, name, Last(t).Missing(t, name, offered))
}

// Path returns the path of one of the release's files.
func (r Release) Path(name string) string {
	return filepath.Join(checkout.Path("test/compat/testdata"), string(r), name)
}

// Missing returns the lines of a file that are not in offered.
func (r Release) Missing(t *testing.T, name string, offered []string) (missing []string) {
	t.Helper()
	slices.Sort(offered)
	if Recording() {
		r.Write(t, name, []byte(strings.Join(offered, "\n")+"\n"))
		return nil
	}
	for line := range strings.Lines(string(r.Read(t, name))) {
		line = strings.TrimSuffix(line, "\n")
		if _, found := slices.BinarySearch(offered, line); !found {
			missing = append(missing, line)
		}
	}
	return missing
}

// Read returns one of the release's files.
func (r Release) Read(t *testing.T, name string) []byte {
	t.Helper()
	content, err := os.ReadFile(r.Path(name))
	if err != nil {
		t.Fatal(err)
	}
	return content
}

// Write writes one of the release's files.
func (r Release) Write(t *testing.T, name string, content []byte) {
	t.Helper()
	if err := os.WriteFile(r.Path(name), content, 0o644); err != nil {
		t.Fatal(err)
	}
}
