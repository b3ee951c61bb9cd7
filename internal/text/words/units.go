package words

import (
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"ticketing/internal/text/unicode15"
)

// Units splits a text into the tokens that a search compares: words, without accents and in the singular, and single
// characters of scripts without spaces. Since V3, emoji and the symbols in names such as C++ are units too. It holds
// only scratch memory, and the zero value is ready to use.
type Units struct {
	folder  Folder
	folded  Folded
	rest    []byte
	unit    []byte
	start   int  // of the last unit, in the folded text
	symbols bool // the text has symbols such as ™
	// Single reports that the last unit is one character of a script without spaces. Next reports that it directly
	// follows such a character.
	Single, Next bool
}

// Reset starts reading a new text.
func (u *Units) Reset(text string) {
	u.folder.Fold(&u.folded, text)
	u.rest = u.folded.Text
	u.Single = false
	u.Next = false
	u.symbols = slices.ContainsFunc(u.folded.traits, func(t trait) bool { return t&styles == styleSymbol })
}

// Unit returns the next unit, valid until the next call, or nil at the end.
func (u *Units) Unit() []byte {
	skipped := 0
	for len(u.rest) > 0 {
		c := u.rest[0]
		u.start = len(u.folded.Text) - len(u.rest)
		if c < utf8.RuneSelf {
			if plainLetter[c] {
				return u.plain(skipped)
			}
			if (c == '+' || c == '#') && skipped == 0 {
				if n := u.suffix(0); n > 0 {
					return u.take(n)
				}
			}
			u.rest = u.rest[1:]
			skipped++
			continue
		}
		r, n := utf8.DecodeRune(u.rest)
		if IsLetter(r) {
			return u.word(r, n, skipped)
		}
		if isPictograph(r) && !u.folder.version.before(V3) {
			return u.take(u.pictograph(r, n))
		}
		u.rest = u.rest[n:]
		skipped++
	}
	return nil
}

// plain consumes a word that starts with an ASCII letter or digit. It is the fast path for words that are all ASCII.
func (u *Units) plain(skipped int) []byte {
	n := 1
	for n < len(u.rest) && plainLetter[u.rest[n]] {
		n++
	}
	if (n < len(u.rest) && u.rest[n] >= utf8.RuneSelf) || (u.symbols && u.hasSymbol(n)) {
		return u.word(rune(u.rest[0]), 1, skipped)
	}
	if n == 1 {
		n += u.suffix(1)
	}
	word := u.rest[:n]
	u.rest = u.rest[n:]
	u.Next = skipped == 0 && u.Single
	u.Single = false
	return singular(word)
}

// word consumes the unit that starts with the letter r, which has n bytes.
func (u *Units) word(r rune, n, skipped int) []byte {
	u.Next = skipped == 0 && u.Single
	w := writingOf(r)
	split := !u.folder.version.before(V3) && (w == unspaced || w == katakana) // so that parts of compounds are found
	u.Single = split || w == unspaced
	u.unit = appendBase(u.unit[:0], r)
	for n < len(u.rest) {
		next, size := utf8.DecodeRune(u.rest[n:])
		if (split && !unicode15.IsMark(next)) || !sameWord(r, next) || (u.symbols && u.isSymbol(n-1) != u.isSymbol(n)) {
			break
		}
		r = next
		n += size
		u.unit = appendBase(u.unit, r)
	}
	u.rest = u.rest[n:]
	return singular(u.unit)
}

// plainLetter says which bytes are letters and digits of folded ASCII.
var plainLetter = func() (t [256]bool) {
	for _, c := range []byte("abcdefghijklmnopqrstuvwxyz0123456789") {
		t[c] = true
	}
	return t
}()

// singular strips the plural s of English and similar languages. Stripping it from other words is harmless, because
// queries are treated in the same way.
func singular(w []byte) []byte {
	n := len(w)
	if n < 4 || w[n-1] != 's' || w[n-2] == 's' || w[n-2] == 'u' || w[n-2] == 'i' {
		return w
	}
	switch end := string(w[n-3 : n]); {
	case end == "ies" && n > 4:
		return append(w[:n-3:n-3], 'y')
	case end == "xes", end == "zes", strings.HasSuffix(string(w), "sses"), strings.HasSuffix(string(w), "shes"),
		strings.HasSuffix(string(w), "ches"):
		return w[:n-2]
	}
	return w[:n-1]
}

// appendBase appends a letter without its accent, if it is of the Latin or Greek alphabet.
func appendBase(b []byte, r rune) []byte {
	if int(r) < len(bases()) {
		if r = rune(bases()[r]); r == 0 {
			return b
		}
	}
	return utf8.AppendRune(b, r)
}

// bases maps each accented letter to its base letter, and each combining accent to 0.
var bases = sync.OnceValue(func() *[0x2000]uint16 {
	t := new([0x2000]uint16)
	for r := range rune(len(t)) {
		t[r] = uint16(r)
		base, _ := utf8.DecodeRuneInString(unicode15.NFD.String(string(r)))
		if r >= 0x300 && r < 0x370 {
			t[r] = 0
		} else if base < 0x400 {
			t[r] = uint16(base)
		}
	}
	for from, to := range map[rune]rune{'ø': 'o', 'ł': 'l', 'đ': 'd', 'ħ': 'h', 'ё': 'е'} {
		t[from] = uint16(to)
	}
	return t
})
