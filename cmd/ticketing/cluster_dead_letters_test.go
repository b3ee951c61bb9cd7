package main

import (
	"strings"
	"testing"
)

func TestLetters(t *testing.T) {
	server(t)
	if out := succeed(t, "", "cluster", "letters", "--json"); out != "[]\n" {
		t.Errorf("%q", out)
	}
	if out := succeed(t, "", "cluster", "letters"); !strings.HasPrefix(out, "LETTER") || strings.Count(out, "\n") != 1 {
		t.Errorf("%q", out)
	}
	if line := fail(t, "", "cluster", "redeliver", "512"); !strings.Contains(line, `"512" is not a dead letter ID`) {
		t.Errorf("%q", line)
	}
	if line := fail(t, "", "cluster", "redeliver", "comments.0.moderation.0.512"); !strings.Contains(line, "Dead letter comments.0.moderation.0.512 was not found") {
		t.Errorf("%q", line)
	}
}
