package query

import (
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// What is in the index beside the words of published texts begins with a byte that no word has.
const (
	markStopped = "\x01" // before everything of a held or rejected text, which only its author and moderators find
	markAuthor  = "\x02" // before the id of who wrote it
	markBegin   = "\x03" // before the first characters of a word, in filters and in memory
	markLonger  = "\x04" // before some more of them, in filters
	markSpace   = "\x05" // around the slug of a space, before everything of a text that is not in the first
	markTitle   = "\x06" // before a second copy of the words of a published post's title
)

// longer is how many characters those are.
const longer = 5

// authorTerm is what all items of an author are found by.
func authorTerm(id domain.ID) string { return markAuthor + string(id[:]) }

// spaceMark is what the terms of a space begin with.
func spaceMark(space string) string {
	if space == domain.FirstSpace {
		return ""
	}
	return markSpace + space + markSpace
}

// cutMarks parts a term into what says where it is found, and the rest.
func cutMarks(term string) (marks, word string) {
	word, spaced := strings.CutPrefix(term, markSpace)
	if spaced {
		_, word, _ = strings.Cut(word, markSpace)
	}
	word = strings.TrimLeft(word, markStopped+markTitle)
	return term[:len(term)-len(word)], word
}

// accepts reports whether an index term that begins with the text of a query's term matches it.
func accepts(t words.Term, term string) bool {
	if t.Forms == nil {
		return true
	}
	_, word := cutMarks(term)
	return t.Forms.Matches(word)
}

// beginning returns under what all words are filed that begin like a term, "" for terms that are found only whole.
func beginning(term string) string {
	marks, word := cutMarks(term)
	if strings.HasPrefix(word, markAuthor) {
		return ""
	}
	b := words.Beginning(word)
	if b == "" {
		return ""
	}
	return markBegin + marks + b
}

// longerBeginning returns the first characters of a term, more than a beginning has, by which filters tell that no word
// of a segment begins like it; "" if the term has no more.
func longerBeginning(term string) string {
	if beginning(term) == "" {
		return ""
	}
	marks, word := cutMarks(term)
	runes := []rune(word)
	if len(runes) < longer {
		return ""
	}
	return markLonger + marks + string(runes[:longer])
}
