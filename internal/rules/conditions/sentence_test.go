package conditions

import (
	"strings"
	"testing"
)

func TestPhrases(t *testing.T) {
	for _, want := range []string{
		"Text|contains the word|“a”, “b”|or|“c”",
		"A link's domain|contains|“casino”",
		"Account age|is less than|48 hours",
		"Written by another plugin",
	} {
		if got := strings.Join(Phrases(strings.ReplaceAll(want, "|", " ")), "|"); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
