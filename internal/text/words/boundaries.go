package words

import (
	"unicode"
	"unicode/utf8"

	"ticketing/internal/text/unicode15"
)

// Boundaries finds the word boundaries in an unfolded text, for \b in regular expressions. Words consist of letters,
// decimal digits and connector punctuation such as the underscore. A combining mark belongs to the character before it.
// As in word lists, a word also ends where the way of writing changes, and anywhere in scripts without spaces. The zero
// value is at the start of a text.
type Boundaries struct {
	inWord  bool
	writing writing
}

// Before takes the next character of the text, or -1 at its end, and reports whether a boundary precedes it.
func (b *Boundaries) Before(r rune) bool {
	last := *b
	switch {
	case r < utf8.RuneSelf:
		*b = Boundaries{inWord: r == '_' || IsLetter(r)}
	case unicode15.IsLetter(r) && r != 'ℹ' && r != 'ª' && r != 'º' && (r < 0x115f || !isIgnorable(r)),
		unicode15.IsDigit(r), unicode15.Is(unicode.Pc, r):
		*b = Boundaries{true, writingOf(r)}
	case unicode15.IsMark(r) && !isIgnorable(r):
		return false
	default:
		*b = Boundaries{}
	}
	return *b != last || b.writing == unspaced
}
