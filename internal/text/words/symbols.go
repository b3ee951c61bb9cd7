package words

import (
	"unicode/utf8"

	"ticketing/internal/text/unicode15"
)

// isPictograph reports whether a character is an emoji or a similar symbol. Code points that are reserved for emoji
// count too, because phones have them before Go does. Skin tones do not, so search ignores them.
func isPictograph(r rune) bool {
	if r >= 0x1f000 && r <= 0x1faff {
		return r < 0x1f3fb || r > 0x1f3ff
	}
	return r >= '←' && r != utf8.RuneError && unicode15.IsSymbol(r)
}

// pictograph returns the length of the symbol or flag that starts with the character r, of n bytes.
func (u *Units) pictograph(r rune, n int) int {
	if isRegional(r) && u.traitAt(n)&flagEnd != 0 {
		return 2 * n
	}
	for isTag(firstRune(u.rest, n)) {
		n += len(cancelTag)
	}
	return n
}

// suffix returns the length of the signs at an offset that are part of a name, as in C++, C# and Disney+, or 0. The
// signs in a+b, page#top and issue#12 only separate words. A single letter and its suffix are one unit. After a longer
// word the suffix is a unit of its own, so that "notepad" still finds Notepad++.
func (u *Units) suffix(at int) int {
	if at == len(u.rest) || (u.rest[at] != '+' && u.rest[at] != '#') || u.folder.version.before(V3) {
		return 0
	}
	before := lastRune(u.folded.Text, u.offset()+at)
	next := firstRune(u.rest, at+1)
	switch {
	case before < 'a' || before > 'z':
		return 0
	case u.rest[at] == '+' && next == '+':
		return 2
	case u.rest[at] == '#' && at == 1 && unicode15.IsDigit(next): // a version, as in C#7
		return 1
	case sameWord(before, next):
		return 0
	}
	return 1
}

// take returns the next n bytes as a unit.
func (u *Units) take(n int) []byte {
	unit := u.rest[:n]
	u.rest = u.rest[n:]
	u.Single = false
	u.Next = false
	return unit
}

// offset returns where u.rest starts in the folded text.
func (u *Units) offset() int { return len(u.folded.Text) - len(u.rest) }

func (u *Units) traitAt(at int) trait { return u.folded.traits.at(u.offset() + at) }

// isSymbol reports whether a byte of u.rest comes from a symbol such as ™, which is not part of the word next to it.
func (u *Units) isSymbol(at int) bool { return u.traitAt(at)&styles == styleSymbol }

// hasSymbol reports whether that is true of any of the next n bytes.
func (u *Units) hasSymbol(n int) bool {
	for i := range min(n, len(u.folded.traits)-u.offset()) {
		if u.isSymbol(i) {
			return true
		}
	}
	return false
}
