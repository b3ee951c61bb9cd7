package words

import (
	"slices"
	"strings"

	"ticketing/internal/text/unicode15"
)

// Folded is a text in the form that lists are matched against. Its memory is reused for the next text.
type Folded struct {
	Text []byte
	// Changed is false if V2 folds the text to the same bytes, so callers that need both forms can fold once.
	Changed bool
	traits  traits
}

func (x *Folded) reset() { x.Text, x.traits, x.Changed = x.Text[:0], x.traits[:0], false }

// First finds the first hit of every set, like the function [First].
func (x *Folded) First(f *Finder, hits []Hit, t *Trail) (sets int) {
	t.reset(x.traits)
	return first(f, x.Text, hits, t)
}

// All finds all hits of one set, like the function [All].
func (x *Folded) All(f *Finder, set int32, t *Trail, each EachHit) {
	t.reset(x.traits)
	all(f, x.Text, set, t, each)
}

// A Set is a list of entries that are compared with whole texts. It is keyed by their folded forms.
type Set map[string][]traits

// Add adds an entry. It returns false if folding leaves nothing of it.
func (s Set) Add(f *Folder, entry string) bool {
	var x Folded
	f.Fold(&x, entry)
	if len(x.Text) == 0 {
		return false
	}
	t := entryTraits(f.version, entry, &x, inCapitals(entry))
	same := s[string(x.Text)]
	if len(same) < MaxEnding && !slices.ContainsFunc(same, func(o traits) bool { return slices.Equal(o, t) }) {
		s[string(x.Text)] = append(same, t)
	}
	return true
}

// Has reports whether a text is one of the entries.
func (s Set) Has(x *Folded) bool {
	return slices.ContainsFunc(s[string(x.Text)], func(entry traits) bool {
		return agrees(entry, x.Text, x.traits, 0, len(x.Text))
	})
}

// inCapitals reports whether an entry has no lowercase letters. Capitals do not show ß or Greek accents.
func inCapitals(entry string) bool { return entry == strings.Map(unicode15.ToUpper, entry) }
