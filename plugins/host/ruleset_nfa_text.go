package host

import (
	"regexp/syntax"
	"slices"
	"unicode/utf8"

	"ticketing/internal/text/words"
)

// An nfaText is the strings of a subject, prepared once for all programs. Its characters are numbered as symbols, so
// that a program looks up each different character only once.
type nfaText struct {
	positions []position
	nonASCII  []rune // sorted, without duplicates
}

// An ASCII character is its own symbol. These follow.
const (
	endSymbol     = utf8.RuneSelf // the end of a string
	firstNonASCII = endSymbol + 1 // for nonASCII[0]
)

// A position is a character of a string, or its end.
type position struct {
	symbol  int32
	context syntax.EmptyOp // the assertions that hold before it
}

// set replaces the text with up to limit characters of some strings. The end of a string counts as a character.
func (t *nfaText) set(strings []string, limit int) {
	t.positions = t.positions[:0]
	t.nonASCII = t.nonASCII[:0]
	for _, s := range strings {
		if len(t.positions) < limit {
			t.appendString(s, limit)
		}
	}

	slices.Sort(t.nonASCII)
	t.nonASCII = slices.Compact(t.nonASCII)
	for i, p := range t.positions {
		t.positions[i].symbol = t.symbolOf(p.symbol)
	}
}

// appendString appends characters until there are limit positions, and then the end as -1. They are not symbols yet.
func (t *nfaText) appendString(s string, limit int) {
	var boundaries words.Boundaries
	before := rune(-1)
	add := func(r rune) {
		context := syntax.EmptyOpContext(before, r)&^syntax.EmptyWordBoundary | syntax.EmptyNoWordBoundary
		if boundaries.Before(r) {
			context ^= syntax.EmptyWordBoundary | syntax.EmptyNoWordBoundary
		}
		t.positions = append(t.positions, position{r, context})
		before = r
	}

	for _, r := range s {
		if len(t.positions) == limit {
			break
		}
		if r >= utf8.RuneSelf {
			t.nonASCII = append(t.nonASCII, r)
		}
		add(r)
	}
	add(-1)
}

func (t *nfaText) symbolOf(r rune) int32 {
	switch {
	case r < 0:
		return endSymbol
	case r < utf8.RuneSelf:
		return r
	}

	i, _ := slices.BinarySearch(t.nonASCII, r)
	return firstNonASCII + int32(i)
}

// possibleContexts returns the combinations of assertions that can hold at a position.
func possibleContexts() (all []syntax.EmptyOp) {
	for _, begin := range []syntax.EmptyOp{0, syntax.EmptyBeginLine, syntax.EmptyBeginLine | syntax.EmptyBeginText} {
		for _, end := range []syntax.EmptyOp{0, syntax.EmptyEndLine, syntax.EmptyEndLine | syntax.EmptyEndText} {
			all = append(all, begin|end|syntax.EmptyWordBoundary, begin|end|syntax.EmptyNoWordBoundary)
		}
	}
	return all
}
