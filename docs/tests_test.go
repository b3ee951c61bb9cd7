package docs

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestNamedTestsAreThere: a test that is renamed does not silently leave the table of faults, or a make target that
// selects it by name.
func TestNamedTestsAreThere(t *testing.T) {
	var tests []string
	declared := regexp.MustCompile(`(?m)^func (Test\w+)\(`)
	for _, path := range files(t, ".go") {
		for _, m := range declared.FindAllStringSubmatch(read(t, path), -1) {
			tests = append(tests, m[1])
		}
	}
	var patterns []string
	text := read(t, "internals/reliability.md") + read(t, filepath.Join(root, ".ci/checks.mk")) +
		regexp.MustCompile(`(?m)^test-quick-start:.*\n.*`).FindString(read(t, filepath.Join(root, "Makefile")))
	for _, name := range regexp.MustCompile(`\bTest[A-Z]\w+`).FindAllString(text, -1) {
		patterns = append(patterns, "^"+name+"$")
	}
	makefile := strings.NewReplacer("\\\n", "", "$$", "$").Replace(read(t, filepath.Join(root, "Makefile")))
	list := regexp.MustCompile(`(?m)^RACE_SERVER_TESTS +:= (.*)`).FindStringSubmatch(makefile)
	if list == nil {
		t.Fatal("the Makefile has no list RACE_SERVER_TESTS")
	}
	for _, pattern := range append(patterns, strings.Fields(list[1])...) {
		if !slices.ContainsFunc(tests, regexp.MustCompile(pattern).MatchString) {
			t.Errorf("no test is called %s", pattern)
		}
	}
}
