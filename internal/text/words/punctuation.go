package words

import (
	"unicode"

	"golang.org/x/text/width"
)

// Folding turns ！ into "!", … into "..." and № into "no". That helps inside a word or phrase. But an entry that has
// nothing else is listed because of its unusual form, and its folded form occurs in most ordinary text.

// punctuationStyle returns the style of a character whose folded form starts with another punctuation mark or symbol,
// and otherwise 0.
func punctuationStyle(typed, folded rune) trait {
	if typed == folded || isIgnorable(typed) || IsLetter(folded) || unicode.IsSpace(folded) {
		return 0
	}
	if kind := width.LookupRune(typed).Kind(); kind == width.EastAsianFullwidth || kind == width.EastAsianHalfwidth {
		return styleWidth
	}
	return styleTypographic
}

// keepsForm reports whether an entry has only punctuation and symbols, some of which folding has changed. Those match
// only characters of the same style. Plain punctuation still matches all of its variants.
func keepsForm(v Version, entry *Folded) bool {
	if v.before(V6) {
		return false
	}

	changed := false
	for i, r := range string(entry.Text) {
		style := entry.traits.at(i) & styles
		if IsLetter(r) && style != styleSymbol {
			return false
		}
		changed = changed || style >= styleSymbol
	}
	return changed
}
