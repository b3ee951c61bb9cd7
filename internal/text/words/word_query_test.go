package words

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

var wordQueries = []struct {
	text, query string
	want        bool
}{
	{"Visit the Café Müller", "cafe muller", true},
	{"un resume rapide", "résumé", true},
	{"free money for all", "«free money»", true},
	{"free money for all", "「free money」", true},
	{"money is not free", "»free money«", false},
	{"money is not free", "「free money」", false},
	{"a cheap watch", "cheap, watch ?", true},
	{"free-money hyphen", `"free money"`, true},
	{"オンラインカジノで稼ぐ", "カジノ", true},
	{"카지노에서", "카지노", true},
	{"two parties", "party", true},
	{"one party", "parties", true},
	{"fan\u00adtas\u200btic", "fantastic", true},
	{"an assembly", "ass", false},
	{"an assembly", "ass*", true},
	{"an assembly", "as*", true},
	{"crèmerie", "creme*", true},
	{"megacasino", "*casino", true},
	{"make $$$ now", "$$$ now", true},
	{"make cash now", "$$$ now", false},
	{"now!!!", "!!!", true},
	{"now", "!!!", false},
	{"I write C", "C#", false},
}

func TestWordQuery(t *testing.T) {
	for _, tc := range wordQueries {
		q := NewWordQuery(tc.query)
		if q.In(tc.text) != tc.want || tc.want && len(q.Places(tc.text)) == 0 {
			t.Errorf("%q in %q: got %v at %v, want %v", tc.query, tc.text, q.In(tc.text), q.Places(tc.text), tc.want)
		}
	}
}

func TestPrefixQuery(t *testing.T) {
	for query, want := range map[string]string{
		"cheap, watch? «a b»": `cheap* watch* "a b"`, "casino*": "", `"casino"`: "", "go カジノ": "",
	} {
		if got := PrefixQuery(query); got != want {
			t.Errorf("%q: got %q, want %q", query, got, want)
		}
	}
}

func FuzzWordQueryPassesItsPrefilters(f *testing.F) {
	for _, tc := range wordQueries {
		f.Add(tc.text, tc.query)
	}
	f.Fuzz(func(t *testing.T, text, query string) {
		q := NewWordQuery(query)
		for _, text := range []string{text, text + " " + query} {
			if !utf8.ValidString(text) || !q.In(text) {
				continue
			}
			p, folded := q.Prefilter(), new(Folder).Append(nil, text)
			signature := new(Signer).Append(nil, slices.Clone(folded))
			if !p.Passes(WithoutAccents(folded)) || !p.ForSignatures().Passes(signature) {
				t.Errorf("%q is ruled out for %q", text, query)
			}
		}
	})
}

func TestSplitReturnsWordsThatAListFinds(t *testing.T) {
	const text = "Fan\u00adtas\u00adtically che\u200bap, cre\u0301me: sık!"
	all := Split(text)
	if got := strings.Join(all, " "); got != "Fantastically cheap cre\u0301me sık" {
		t.Errorf("got %q", got)
	}
	for _, word := range all {
		if len(Places(text, NewMarker([]Entry{{Spelled: word}}))) == 0 {
			t.Errorf("%q is not found", word)
		}
	}
}
