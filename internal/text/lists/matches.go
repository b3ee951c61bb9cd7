package lists

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/internal/text/letters"
	"ticketing/internal/text/words"
)

// Limits of [Matches].
const (
	MaxMatchedEntries = 500
	samplesPerEntry   = 3
	sampleContext     = 60 // bytes on each side of a match

	maxSamples    = 20_000  // of all entries, while counting
	maxHits       = 500_000 // pairs of a text and an entry that matches it
	maxCandidates = 1 << 20 // in one text
)

// Matches describes the entries of a list that occur in some texts.
type Matches struct {
	Texts   int            // how many were searched
	Matched int            // the texts that contain an entry
	Entries []MatchedEntry // those in the most texts first
	More    int            // the matching entries that did not fit in Entries
	// Remaining counts the texts that would still match without the suggested entries.
	Remaining int
}

// A MatchedEntry is an entry in its stored form, with the number of texts that contain it.
type MatchedEntry struct {
	Entry   string
	Count   int
	Samples []Sample
}

// Suggested reports whether the entry occurs in several texts. One match may be spam that was overlooked.
func (e MatchedEntry) Suggested() bool { return e.Count > 1 }

// A Sample is a match with the text around it.
type Sample struct {
	Source
	Before, Match, After string
}

// A Source identifies a text by the decision about it.
type Source struct {
	Decision domain.ID
	Space    string
}

// A Tally counts in how many texts each entry of a list occurs. It is not safe for concurrent use.
type Tally struct {
	entries []string
	finder  *words.Finder
	found   map[int32]*MatchedEntry // by the position in entries
	byText  [][]int32               // the entries of each text that has any

	texts, hits, samples int

	folder words.Folder
	folded words.Folded
	trail  words.Trail
}

// NewTally returns a tally of stored words or domains. It fails for a list that no rule could use.
func NewTally(kind string, entries []string) (*Tally, error) {
	domains := kind == domain.ListDomains
	list := words.NewList(words.Newest)
	for i, entry := range entries {
		spellings := entries[i : i+1]
		if domains {
			spellings = Spellings(entry)
		}
		for _, spelled := range spellings {
			_ = list.Add(0, i, spelled, domains) // an invalid entry never matches
		}
	}

	finder, err := list.Build(1, words.MaxEndingJoined)
	return &Tally{entries: entries, finder: finder, found: map[int32]*MatchedEntry{}}, err
}

// Full reports whether the tally has reached its memory limit. The caller must then stop adding texts.
func (t *Tally) Full() bool { return t.hits >= maxHits }

// Add searches a text as written and in plain letters.
func (t *Tally) Add(text string, source Source) {
	seen := map[int32]bool{}
	t.search(text, source, seen)
	if plain := letters.Fold(text); plain != text {
		t.search(plain, source, seen)
	}

	t.texts++
	t.hits += len(seen)
	if len(seen) > 0 {
		t.byText = append(t.byText, slices.Collect(maps.Keys(seen)))
	}
}

// search counts the entries in a text that are not in seen yet, and adds them there.
func (t *Tally) search(text string, source Source, seen map[int32]bool) {
	var origins []int32
	t.folder.Fold(&t.folded, text)
	t.folded.Every(t.finder, &t.trail, maxCandidates, func(m words.Match) {
		if seen[m.Number] {
			return
		}
		seen[m.Number] = true

		e := t.found[m.Number]
		if e == nil {
			e = &MatchedEntry{Entry: t.entries[m.Number]}
			t.found[m.Number] = e
		}
		e.Count++
		if len(e.Samples) == samplesPerEntry || t.samples == maxSamples {
			return
		}

		if origins == nil {
			origins = t.folder.Origins(nil, text)
		}
		e.Samples = append(e.Samples, sampleOf(text, int(origins[m.Start]), int(origins[m.End]), source))
		t.samples++
	})
}

// sampleOf copies a range of a text and its surroundings, so that the text can be freed.
func sampleOf(text string, from, to int, source Source) Sample {
	const longestMatch = 4 * sampleContext
	to = runeStart(text, min(to, from+longestMatch))
	start := runeStart(text, max(from-sampleContext, 0))
	end := runeStart(text, min(to+sampleContext, len(text)))

	s := Sample{source, strings.Clone(text[start:from]), strings.Clone(text[from:to]), strings.Clone(text[to:end])}
	if start > 0 {
		s.Before = "…" + s.Before
	}
	if end < len(text) {
		s.After += "…"
	}
	return s
}

// runeStart moves an offset forward to the start of a character, or to the end of the text.
func runeStart(text string, at int) int {
	for at < len(text) && !utf8.RuneStart(text[at]) {
		at++
	}
	return at
}

// Matches returns the result so far.
func (t *Tally) Matches() *Matches {
	ranked := slices.SortedFunc(maps.Keys(t.found), func(a, b int32) int {
		return cmp.Or(cmp.Compare(t.found[b].Count, t.found[a].Count), cmp.Compare(a, b))
	})
	m := &Matches{Texts: t.texts, Matched: len(t.byText), More: max(len(ranked)-MaxMatchedEntries, 0)}

	suggested := map[int32]bool{}
	for _, n := range ranked[:len(ranked)-m.More] {
		m.Entries = append(m.Entries, *t.found[n])
		suggested[n] = t.found[n].Suggested()
	}
	for _, numbers := range t.byText {
		if slices.ContainsFunc(numbers, func(n int32) bool { return !suggested[n] }) {
			m.Remaining++
		}
	}
	return m
}
