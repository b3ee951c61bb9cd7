package words

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"
)

// A Prefilter rules out texts that a search cannot match, at a fraction of the search's cost. A text passes if it
// contains one needle of each clause, so an empty prefilter passes every text.
type Prefilter [][]Needle

// A Needle is the folded words of a list entry. A text that contains the entry contains each of them.
type Needle []string

// NeedleOf returns the needle of an entry. It is empty, and so in every text, if the entry has no letters or digits.
func NeedleOf(entry string) Needle {
	var f Folder
	return strings.FieldsFunc(string(f.Append(nil, entry)), isNoLetter)
}

func isNoLetter(r rune) bool { return !IsLetter(r) }

// WithoutAccents removes the accents that a search ignores from a folded text. It overwrites the text, which never grows.
func WithoutAccents(folded []byte) []byte {
	out := folded[:0]
	for i := 0; i < len(folded); {
		if c := folded[i]; c < utf8.RuneSelf {
			out = append(out, c)
			i++
		} else if r, n := utf8.DecodeRune(folded[i:]); n == 1 { // invalid UTF-8
			out = append(out, c)
			i++
		} else {
			out = appendBase(out, r)
			i += n
		}
	}
	return out
}

// Passes reports whether a text, folded by the newest version, may match.
func (p Prefilter) Passes(folded []byte) bool {
	absent := func(word string) bool { return !bytes.Contains(folded, []byte(word)) }
	present := func(n Needle) bool { return !slices.ContainsFunc(n, absent) }
	return !slices.ContainsFunc(p, func(clause []Needle) bool { return !slices.ContainsFunc(clause, present) })
}
