package docs

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestNamedTestsAreThere: a test that is renamed does not silently leave the table of faults, or what make test runs
// with the race detector.
func TestNamedTestsAreThere(t *testing.T) {
	var tests []string
	declared := regexp.MustCompile(`(?m)^func (Test\w+)\(`)
	for _, path := range files(t, ".go") {
		for _, m := range declared.FindAllStringSubmatch(read(t, path), -1) {
			tests = append(tests, m[1])
		}
	}
	var patterns []string
	for _, name := range regexp.MustCompile(`\bTest[A-Z]\w+`).FindAllString(read(t, "internals/reliability.md"), -1) {
		patterns = append(patterns, "^"+name+"$")
	}
	makefile := strings.NewReplacer("\\\n", "", "$$", "$").Replace(read(t, filepath.Join(root, "Makefile")))
	lists := regexp.MustCompile(`(?m)^RACE_(?:SKIP|SERVER_TESTS) +:= (.*)`).FindAllStringSubmatch(makefile, -1)
	if len(lists) != 2 {
		t.Fatalf("the Makefile has %d lists of tests", len(lists))
	}
	for _, pattern := range append(patterns, strings.Fields(lists[0][1]+" "+lists[1][1])...) {
		if !slices.ContainsFunc(tests, regexp.MustCompile(pattern).MatchString) {
			t.Errorf("no test is called %s", pattern)
		}
	}
}
