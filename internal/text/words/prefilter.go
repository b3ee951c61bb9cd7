package words

import (
	"bytes"
	"slices"
	"strings"
)

// A Prefilter rules out texts that a search cannot match, at a fraction of the search's cost. A text passes if it
// contains one needle of each clause, so an empty prefilter passes every text.
type Prefilter [][]Needle

// A Needle is the folded words of a list entry. A text that contains the entry contains each of them.
type Needle []string

// NeedleOf returns the needle of an entry. It is empty, and so in every text, if the entry has no letters or digits.
func NeedleOf(entry string) Needle {
	var f Folder
	return strings.FieldsFunc(string(f.Append(nil, entry)), func(r rune) bool { return !IsLetter(r) })
}

// Passes reports whether a text, folded by the newest version, may match.
func (p Prefilter) Passes(folded []byte) bool {
	absent := func(word string) bool { return !bytes.Contains(folded, []byte(word)) }
	present := func(n Needle) bool { return !slices.ContainsFunc(n, absent) }
	return !slices.ContainsFunc(p, func(clause []Needle) bool { return !slices.ContainsFunc(clause, present) })
}
