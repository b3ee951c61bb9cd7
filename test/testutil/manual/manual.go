// Package manual lets tests run the commands of the manual, instead of copies of them.
package manual

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"ticketing/test/testutil/checkout"
)

var (
	markdownHeading = regexp.MustCompile(`(?m)^#{2,} `)
	markdownShell   = regexp.MustCompile("(?s)```sh\n(.*?)```")
)

// Steps returns the shell blocks between a heading of a page in docs/operations and the next heading. It ends the
// test unless there are as many as the caller expects, so that no new step of the manual goes untested.
func Steps(t *testing.T, page, heading string, count int) []string {
	t.Helper()
	text, err := os.ReadFile(checkout.Path("docs/operations/" + page))
	if err != nil {
		t.Fatal(err)
	}

	var steps []string
	for _, section := range markdownHeading.Split(string(text), -1) {
		if !strings.HasPrefix(section, heading+"\n") {
			continue
		}
		for _, block := range markdownShell.FindAllStringSubmatch(section, -1) {
			steps = append(steps, strings.TrimSpace(block[1]))
		}
	}
	if len(steps) != count {
		t.Fatalf("%q in %s has %d shell blocks, and the test follows %d", heading, page, len(steps), count)
	}
	return steps
}
