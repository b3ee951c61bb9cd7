package domain

import "testing"

func TestLetterID(t *testing.T) {
	want := LetterID{"comments", 3, "moderation", 1, 512}
	if got, err := ParseLetterID(want.String()); got != want || err != nil || want.String() != "comments.3.moderation.1.512" {
		t.Errorf("%v, %v", got, err)
	}
	for _, s := range []string{"", "comments", "comments.3.moderation.1", "comments.3.moderation.1.512.0", "comments.03.moderation.1.512", "comments.x.moderation.1.512",
		"comments.3.moderation.1.-1", "comments.3.moderation.1.99999999999999999999"} {
		if got, err := ParseLetterID(s); err == nil {
			t.Errorf("%q: %v", s, got)
		}
	}
}
