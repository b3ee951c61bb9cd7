package soak

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/checkout"
)

// wantEveryRow checks that each row of data-retention.md begins with one of the texts.
func wantEveryRow(tb testing.TB, covered []string) {
	tb.Helper()
	manual, err := os.ReadFile(checkout.Path("docs/operations/data-retention.md"))
	if err != nil {
		tb.Fatal(err)
	}

	for _, table := range strings.Split(string(manual), "|---|\n")[1:] {
		rows, _, _ := strings.Cut(table, "\n\n")
		for row := range strings.Lines(rows) {
			row = strings.TrimPrefix(strings.ReplaceAll(row, "[", ""), "| ")
			if !slices.ContainsFunc(covered, func(start string) bool { return strings.HasPrefix(row, start) }) {
				tb.Errorf("this row of data-retention.md is not tested: %s", row)
			}
		}
	}
}

// This finds the names of the rows in the source of the tests. TestMonths needs a server to check that their data is
// stored.
func TestEveryRetentionRowHasData(t *testing.T) {
	// A name is the first argument of marker or expect, a constant, or a line of uncheckedRows.
	name := regexp.MustCompile(`(?m)(?:\.marker\(|\.expect\(|const \w+ = |^\t\t)"([A-Z][^"]+)"`)
	files, _ := filepath.Glob("retention_*_test.go") // the pattern is valid

	var covered []string
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range name.FindAllSubmatch(source, -1) {
			covered = append(covered, string(match[1]))
		}
	}
	wantEveryRow(t, covered)
}
