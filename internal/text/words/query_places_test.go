package words

import (
	"slices"
	"testing"
	"unicode/utf8"
)

func TestQueryPlaces(t *testing.T) {
	for _, c := range []struct {
		query, text string
		want        []string
	}{
		{"cafe tire", "Two Tires, one CAFÉ.", []string{"Tires", "CAFÉ"}},
		{"grav", "Gravel, engraved", []string{"Gravel"}},
		{`"new york"`, "New ideas in New  York", []string{"New  York"}},
		{"東京", "明日は東京へ", []string{"東京"}},
		{"c++", "C or C++?", []string{"C++"}},
		{"strasse", "ＡＢ Straße", []string{"Straße"}},
		{"", "anything", nil},
	} {
		var got []string
		for _, p := range NewQuery(Newest, c.query).Places(c.text) {
			got = append(got, c.text[p.From:p.To])
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%q in %q: got %q, want %q", c.query, c.text, got, c.want)
		}
	}
}

func FuzzQueryPlaces(f *testing.F) {
	f.Add("cafe", "ﬁ Café ™ 東京 👍🏽")
	f.Add("1", "½ ⑴")
	f.Fuzz(func(t *testing.T, query, text string) {
		if !utf8.ValidString(text) {
			return
		}
		end := 0
		for _, p := range NewQuery(Newest, query).Places(text) {
			if p.From < end || p.To < p.From || !utf8.ValidString(text[p.From:p.To]) {
				t.Fatalf("%q in %q: %v follows %d", query, text, p, end)
			}
			end = p.To
		}
	})
}
