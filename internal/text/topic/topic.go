// Package topic estimates whether a comment is about the same subject as the content that it answers.
package topic

import (
	"iter"
	"strings"
	"unicode"
)

const (
	maxBytes = 2 << 10 // that are read of each text
	// Shorter words are mostly function words, so no language needs a stop list.
	minLetters = 5
	// Words that begin with the same stemLetters letters count as forms of one word.
	stemLetters = 6
	// One word is often shared by chance.
	minShared = 2
)

// HasLink reports whether a text has a web address that begins with a scheme or with "www.".
func HasLink(text string) bool {
	return strings.Contains(text, "://") || strings.Contains(text, "www.")
}

// Related reports whether two texts share at least two long words outside their links.
func Related(a, b string) bool {
	unmatched := map[string]bool{}
	for stem := range stems(a) {
		unmatched[stem] = true
	}

	shared := 0
	for stem := range stems(b) {
		if unmatched[stem] {
			delete(unmatched, stem)
			shared++
		}
		if shared == minShared {
			return true
		}
	}
	return false
}

// stems yields the stems of a text's long words outside links, in lower case.
func stems(text string) iter.Seq[string] {
	return func(yield func(string) bool) { yieldStems(text, yield) }
}

// yieldStems is not part of the closure in stems, because the compiler would then allocate its inner iterators.
func yieldStems(text string, yield func(string) bool) {
	for field := range strings.FieldsSeq(strings.ToLower(text[:min(len(text), maxBytes)])) {
		if len(field) < minLetters || HasLink(field) {
			continue
		}
		for word := range strings.FieldsFuncSeq(field, separates) {
			if stem, long := stemOf(word); long && !yield(stem) {
				return
			}
		}
	}
}

func separates(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsMark(r) }

// stemOf returns the first stemLetters letters of a word, and whether the word has at least minLetters.
func stemOf(word string) (stem string, long bool) {
	letters := 0
	for i := range word {
		if letters == stemLetters {
			return word[:i], true
		}
		letters++
	}
	return word, letters >= minLetters
}
