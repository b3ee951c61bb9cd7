package compat

import (
	"os"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/checkout"
)

// A Break is a line of breaks.txt.
type Break struct {
	File   string // of the last release
	Prefix string // of the differences that it covers
	Step   string // words of its upgrade step in the changelog
}

// Breaks returns the announced breaks.
func Breaks(t *testing.T) (all []Break) {
	t.Helper()
	text, err := os.ReadFile(checkout.Path("test/compat/breaks.txt"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		parts := strings.Split(line, " | ")
		if len(parts) != 3 {
			t.Fatalf("breaks.txt: want a file, a prefix and a step: %s", line)
		}
		all = append(all, Break{parts[0], parts[1], parts[2]})
	}
	return all
}

// CheckAnnounced fails the test unless the differences from a file of the last release are exactly the announced ones.
func CheckAnnounced(t *testing.T, file string, differences []string) {
	t.Helper()
	if Recording() {
		return
	}
	for _, b := range Breaks(t) {
		if b.File != file {
			continue
		}
		before := len(differences)
		differences = slices.DeleteFunc(differences, func(d string) bool { return strings.HasPrefix(d, b.Prefix) })
		if len(differences) == before {
			t.Errorf("breaks.txt announces a break that does not exist: %s | %s", b.File, b.Prefix)
		}
	}
	for _, d := range differences {
		t.Errorf("this differs from %s of the last release, and breaks.txt does not announce it: %s", file, d)
	}
}
