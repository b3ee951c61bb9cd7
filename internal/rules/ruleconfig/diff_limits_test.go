package ruleconfig

import (
	"strings"
	"testing"
)

// Every change repeats its path, so a long name must not multiply the size of a diff.
func TestDiffTruncatesPaths(t *testing.T) {
	long := strings.Repeat("n", 10_000)
	config := func(value string) string {
		return `{"` + long + `":[{"name":"` + long + `","a":` + value + `,"b":` + value + `}]}`
	}
	if text := diffText(config("1"), config("2")); len(text) > 1_000 || !strings.Contains(text, "/b -[1] +[2]") {
		t.Errorf("%d bytes: %.1000s", len(text), text)
	}
}
