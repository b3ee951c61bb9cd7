package docs

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	formatNumber = regexp.MustCompile(`(?i)\bformats?(\]\([^)]*\))?\s+(is\s+|to\s+)?\d`)
	releaseHash  = regexp.MustCompile(`\b(c03cc67|916abab|bfddd1e|c476376)|(?i:release|commit)\s+[0-9a-f]{7,40}\b`)
)

// TestOnlyUpgradesNamesVersions keeps the pages about the current product. A new server has every feature, so cluster
// formats and earlier releases matter only to someone who upgrades.
func TestOnlyUpgradesNamesVersions(t *testing.T) {
	docs := filepath.Join(root, "docs")
	upgrades := filepath.Join(docs, "operations", "upgrades.md")
	formats := filepath.Join(docs, "reference", "cluster-formats.md")
	for _, path := range files(t, ".md") {
		if !strings.HasPrefix(path, docs) || path == upgrades || path == formats {
			continue
		}
		text := read(t, path)
		for _, found := range append(formatNumber.FindAllString(text, -1), releaseHash.FindAllString(text, -1)...) {
			t.Errorf("%s mentions %q, which belongs in docs/reference/cluster-formats.md", path, found)
		}
	}
}
