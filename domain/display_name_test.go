package domain

import (
	"strings"
	"testing"
)

// What shows nothing is no title, text or name, however many characters it has.
func TestShows(t *testing.T) {
	for text, want := range map[string]bool{
		"": false, " \t\n": false, "\u200b\u200b": false, "\u3164": false, "\u2800": false, "\u034f": false, "\u0301": false, "\ufe0f": false, "\u202e": false,
		"a": true, "字": true, "?": true, "7": true, "🎉": true, "\u200bx": true,
	} {
		if Shows(text) != want {
			t.Errorf("%q: %v", text, !want)
		}
		if (CheckPost(text, "A body.") == nil) != want {
			t.Errorf("title %q: %v", text, CheckPost(text, "A body."))
		}
	}
	if CheckName("Eve\u202e") == nil || CheckPost("a\u2028b", "x") == nil {
		t.Error("a name turns the direction, or a title has two lines")
	}
}

// Names from elsewhere are made fit, so that nobody's texts stay out for theirs.
func TestImportedName(t *testing.T) {
	for name, want := range map[string]string{
		"Ann":                     "Ann",
		"\u202aPaul Chris\u202c ": "Paul Chris",
		"\u200b":                  "Unnamed",
		"\u3164 \u2066\u2069":     "Unnamed",
		"Ann\tB.\n C.":            "Ann B. C.",
		strings.Repeat("é", 61):   strings.Repeat("é", 59) + "…",
	} {
		if got := ImportedName(name); got != want || CheckName(got) != nil {
			t.Errorf("%q: %q, want %q", name, got, want)
		}
	}
}
