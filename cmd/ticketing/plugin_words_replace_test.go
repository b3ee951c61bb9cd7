package main

import (
	"strings"
	"testing"
)

func TestReplaceWithUnreadableFileSavesNothing(t *testing.T) {
	server(t)
	list := []string{"plugin", "words", "blocklist", "link-shortener", "--domains"}
	before := succeed(t, "", list...)
	for _, file := range []string{"no domain here\n", "# only a comment\n", "#domain,#severity\n"} {
		said := fail(t, "", append(list, "--replace", "--skip", "--file", write(t, "list.txt", file))...)
		if !strings.Contains(said, "Nothing was saved") || succeed(t, "", list...) != before {
			t.Fatalf("%q: %s", file, said)
		}
	}
}
