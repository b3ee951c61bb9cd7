package main

import (
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// declaredTests returns the names of the tests of each package, whatever their build tags.
func declaredTests(t *testing.T) (hasTests map[string]bool, names map[string][]string) {
	t.Helper()
	t.Chdir("../..")
	hasTests, err := listPackages()
	if err != nil {
		t.Fatal(err)
	}

	names = map[string][]string{}
	declaration := regexp.MustCompile(`(?m)^func ((?:Test|Fuzz|Example)\w*)\((?:\w+ \*testing\.[TF])?\)`)
	for pkg, tested := range hasTests {
		if !tested {
			continue
		}
		files, _ := filepath.Glob(path.Join(".", strings.TrimPrefix(pkg, module), "*_test.go")) // the pattern is valid
		for _, file := range files {
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			for _, match := range declaration.FindAllSubmatch(source, -1) {
				names[pkg] = append(names[pkg], string(match[1]))
			}
		}
	}
	return hasTests, names
}

// A pattern that skips a test of make verify would also skip another package's test of the same name.
func TestLandingRunsEveryTestOnce(t *testing.T) {
	hasTests, names := declaredTests(t)
	if len(names["ticketing/node"]) == 0 {
		t.Fatal("found no test of node")
	}

	for _, changed := range [][]string{nil, {"docs/docs.go", "node/node.go", "test/model/doc.go"}} {
		p := newPlan(hasTests, changed, nil)
		runs := map[[2]string]int{}
		for _, r := range slices.Concat(verifyRuns(), p.testRuns(), p.restRuns([]string{"ticketing/node"})) {
			run, skip := regexp.MustCompile(r.run), regexp.MustCompile(r.skip)
			for _, pkg := range slices.Compact(slices.Sorted(slices.Values(r.packages))) {
				for _, name := range slices.Compact(slices.Sorted(slices.Values(names[pkg]))) {
					if run.MatchString(name) && (r.skip == "" || !skip.MatchString(name)) {
						runs[[2]string{pkg, name}]++
					}
				}
			}
		}

		for pkg := range names {
			for _, name := range names[pkg] {
				if n := runs[[2]string{pkg, name}]; n != 1 {
					t.Errorf("with the changes %q, %s in %s runs %d times; give it another name", changed, name, pkg, n)
				}
			}
		}
	}
}

func TestListedTestsExist(t *testing.T) {
	_, names := declaredTests(t)
	for _, set := range []testSet{listChecks, generators, slowGenerators} {
		for dir, listed := range set {
			for _, name := range listed {
				if !slices.Contains(names[path.Join(module, dir)], name) {
					t.Errorf("%s has no test %s", dir, name)
				}
			}
		}
	}
}
