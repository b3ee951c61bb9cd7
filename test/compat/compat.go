// Package compat tests backward compatibility: clients, scripts and plugins that were written against a release must
// keep working. release.sh records each release in testdata/RELEASE, and adds its Go names to names/released. A test
// fails when the current code offers less than any release:
//
//   - openapi.json: the API description (api_test.go)
//   - names/released: Go files that use every exported name of the public packages, and compare the comparable structs
//   - commands.txt: commands and flags (cmd/ticketing)
//   - settings.txt: settings with their defaults and environment variables (settings_test.go)
//   - metrics.txt: metrics and their labels (node)
//   - protocol.txt: the numbers that nodes exchange (protocol)
//   - guests, verdicts.txt: compiled plugins and their verdicts (guests_test.go)
//
// Nothing that was released is ever removed; see CONTRIBUTING.md.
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

// Keep calls [Release.Keep] for every release.
func Keep(t *testing.T, name string, offered []string) {
	t.Helper()
	for _, r := range Releases(t) {
		r.Keep(t, name, offered)
	}
}

// Path returns the path of one of the release's files.
func (r Release) Path(name string) string {
	return filepath.Join(checkout.Path("test/compat/testdata"), string(r), name)
}

// Keep fails the test for each line of a file that is not in offered. Additional lines in offered are fine.
func (r Release) Keep(t *testing.T, name string, offered []string) {
	t.Helper()
	if Recording() {
		slices.Sort(offered)
		r.Write(t, name, []byte(strings.Join(offered, "\n")+"\n"))
		return
	}
	for line := range strings.Lines(string(r.Read(t, name))) {
		line = strings.TrimSuffix(line, "\n")
		if !slices.Contains(offered, withRaisedDefault(line)) {
			t.Errorf("release %s has this in %s, and the current code does not: %s", r, name, line)
		}
	}
}

// withRaisedDefault returns a released line with today's default, if that is an upper limit which has been raised. Such
// a server accepts everything that it did before.
func withRaisedDefault(line string) string {
	if before, ok := strings.CutSuffix(line, ` int "4096"`); ok && strings.Contains(line, "rules.module_size ") {
		return before + ` int "8192"`
	}
	return line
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
