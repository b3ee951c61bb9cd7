package main

import (
	"strings"
	"testing"
)

func TestSpacePreset(t *testing.T) {
	server(t)
	for _, tc := range []struct{ command, want string }{
		{"space create lobby --preset chat", "spam,toxicity"},
		{"space preset lobby", "chat - in effect"},
		{"space preset lobby strict", "strict spam configure points.link: 19 -> 30"},
		{"space preset lobby", "strict - in effect"},
	} {
		got := strings.Join(strings.Fields(succeed(t, "", strings.Fields(tc.command)...)), " ")
		if !strings.Contains(got, tc.want) {
			t.Errorf("%s: %s", tc.command, got)
		}
	}
	if line := fail(t, "", "space", "preset", "lobby", "lax"); !strings.Contains(line, "forum, chat, strict, prompts or classifieds") {
		t.Errorf("%q", line)
	}
}
