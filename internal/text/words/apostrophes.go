package words

import (
	"unicode/utf8"

	"ticketing/internal/text/unicode15"
)

// An apostrophe separates units, so that "été" finds "l'été". Many people leave it out, so search also indexes and
// compares the whole word without it: "dont" and "don't" find each other. A hyphen after a short prefix counts as an
// apostrophe, as in "e-mail" and "wi-fi".

// maxHyphenPrefix is the length of such a prefix in bytes.
const maxHyphenPrefix = 2

// maxApostrophes is the number of apostrophes that a word can have, as in "rock'n'roll's".
const maxApostrophes = 3

// joined appends the word that starts with the last unit and continues after an apostrophe, without its apostrophes. It
// also returns where the word ends in the folded text, or 0 if there is no such word.
func (u *Units) joined(b []byte) (word []byte, end int) {
	if u.Single || !continuesWord(u.rest) {
		return b, 0
	}

	text := u.folded.Text
	apostrophes := 0
	for end = u.start; end < len(text); {
		r, size := utf8.DecodeRune(text[end:])
		if isSpacedLetter(r) {
			b = appendBase(b, r)
		} else if apostrophes < maxApostrophes && continuesWord(text[end:]) && (r != '-' || end-u.start <= maxHyphenPrefix) {
			apostrophes++
		} else {
			break
		}
		end += size
	}

	if apostrophes == 0 {
		return b, 0
	}
	return singular(b), end
}

// continuesWord reports whether a folded text starts with an apostrophe or a hyphen, and a letter.
func continuesWord(text []byte) bool {
	if len(text) < 2 || (text[0] != '\'' && text[0] != '-') {
		return false
	}
	r, _ := utf8.DecodeRune(text[1:])
	return unicode15.IsLetter(r) && isSpacedLetter(r)
}

func isSpacedLetter(r rune) bool { return IsLetter(r) && writingOf(r) == spaced }

// joinedUnits returns the number of units in the word that a text starts with.
func joinedUnits(text []unit) int {
	n := 1
	for n < len(text) && text[n].place.From < text[0].joinedEnd {
		n++
	}
	return n
}

// withoutApostrophes returns the phrase as it would be typed without apostrophes, or nil if it has none.
func (p *phrase) withoutApostrophes() *phrase {
	bare := &phrase{joins: true}
	for rest := p.units; len(rest) > 0; rest = rest[joinedUnits(rest):] {
		u := rest[0]
		if u.joined != "" {
			u.text = u.joined
		}
		bare.units = append(bare.units, u)
	}

	if len(bare.units) == len(p.units) {
		return nil
	}
	return bare
}

// Spellings returns [Query.Terms], and for a query with apostrophes also its terms without them.
func (q *Query) Spellings() [][]Term {
	var bare Query
	differs := false
	for _, p := range q.phrases {
		if p.bare != nil {
			p = *p.bare
			differs = true
		}
		bare.phrases = append(bare.phrases, p)
	}

	if !differs {
		return [][]Term{q.Terms()}
	}
	return [][]Term{q.Terms(), bare.Terms()}
}
