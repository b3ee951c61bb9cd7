package host

import (
	"encoding/json"
	"strings"
	"testing"

	"ticketing/internal/text/words"
)

func TestScanDoesNotAllocate(t *testing.T) {
	var v itemView
	s, err := parseConfig([]byte(`{"match": [["one", "two three"], {"domains": ["example.com"]}]}`))
	if err != nil {
		t.Fatal(err)
	}
	scanner := v.addScanner(s.words)
	for _, text := range []string{strings.Repeat("plain text ", 20), strings.Repeat("náïve teΧt ", 20)} {
		item := newTestItem(text)
		v.setItem(item)
		f := v.field(6)
		if n := testing.AllocsPerRun(100, func() { v.setItem(item); v.firstHits(scanner, 0, f) }); n != 0 {
			t.Errorf("%v allocations for %q", n, text[:12])
		}
	}
}

// What a byte of a text can cost is bounded, and paid for: by how many words may end there.
func TestWordsThatAreEndingsOfEachOther(t *testing.T) {
	config := func(n int) []byte {
		list := make([]string, n)
		for i := range list {
			list[i] = strings.Repeat("a", i+1)
		}
		text, err := json.Marshal(map[string]any{"match": [][]string{list}})
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	if _, err := parseConfig(config(700)); err == nil || !strings.Contains(err.Error(), "endings of the same one") {
		t.Errorf("700 words: %v", err)
	}
	for _, n := range []int{1, 10, words.MaxEnding} {
		s, err := parseConfig(config(n))
		if err != nil {
			t.Fatal(err)
		}
		if cost := s.scanCost(1_000); cost < 1_000*n {
			t.Errorf("%d words cost %d units", n, cost)
		}
	}
	many := func() *words.List {
		l := words.NewList(words.Newest)
		for set := range 3 * maxSets {
			if err := l.Add(set, 0, "a b", false); err != nil {
				t.Fatal(err)
			}
		}
		return l
	}
	if _, err := many().Build(3*maxSets, words.MaxEnding); err == nil {
		t.Error("a word in too many sets is accepted")
	}
	if w, err := many().Build(3*maxSets, words.MaxEndingJoined); err != nil || w.Ending() != 3*maxSets {
		t.Errorf("a word in the sets of several rules: %v", err)
	}
}

// A word counts once in its set, however often it is there; it is another one with another star.
func TestTheSameWordAgain(t *testing.T) {
	s, err := parseConfig([]byte(`{"match": [[` + strings.Repeat(`"ab b", "Ab  b", "ab\u200b b",`, 10_000) +
		`"ab b*", "x"], ["ab b"]]}`))
	if err != nil {
		t.Fatal(err)
	}
	if s.words.Len() != 4 || s.words.Ending() != 3 {
		t.Errorf("%d words, of which %d end at one place", s.words.Len(), s.words.Ending())
	}
	hits, want := make([]words.Hit, 2), []words.Hit{0<<32 | 1, 0<<32 | 1}
	if words.First(s.words, " ab \t b x", hits, &words.Trail{}); hits[0] != want[0] || hits[1] != want[1] {
		t.Errorf("%x", hits)
	}
}

func TestConfigForTheGuest(t *testing.T) {
	s, err := parseConfig([]byte(`{"b": "<x>",  "match": [["w"], {"words": ["v"], "domains": ["d.org"], "label": "l"}], ` +
		`"a": 1, "regex": [["x"]]}`))
	if err != nil {
		t.Fatal(err)
	}
	if got, want := string(s.guest), `{"a":1,"b":"<x>","match":[{},{"label":"l"}],"regex":[{}]}`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if s, err := parseConfig(nil); err != nil || string(s.guest) != "{}" {
		t.Errorf("no configuration: %v", err)
	}
}

func parseConfig(config []byte) (*compiledConfig, error) { return compileConfig(words.Newest, config) }
