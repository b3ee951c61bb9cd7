//go:build chaos && linux

package installation

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"ticketing/test/testutil/checkout"
)

var containerCodeBlock = regexp.MustCompile("(?ms)^( *)```\\w+\n(.*?)^ *```$")

// containerManual returns the first code block of a section of containers.md that contains part, without indentation.
func containerManual(t *testing.T, heading, part string) string {
	t.Helper()
	page, err := os.ReadFile(checkout.Path("docs/operations/containers.md"))
	if err != nil {
		t.Fatal(err)
	}

	_, section, _ := strings.Cut(string(page), "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	for _, block := range containerCodeBlock.FindAllStringSubmatch(section, -1) {
		indent, code := block[1], block[2]
		if strings.Contains(code, part) {
			return strings.ReplaceAll("\n"+code, "\n"+indent, "\n")[1:]
		}
	}
	t.Fatalf("the section %q of containers.md has no code block with %q", heading, part)
	return ""
}

// containerEdit makes a change that the manual's text asks for, and ends the test if the code has no place for it.
func containerEdit(t *testing.T, code, from, to string) string {
	t.Helper()
	if !strings.Contains(code, from) {
		t.Fatalf("%q is missing from this code of the manual:\n%s", from, code)
	}
	return strings.ReplaceAll(code, from, to)
}
