package words

import (
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Units cuts a text into what a search compares: words, without accents and in the singular, and single characters of
// scripts whose words follow each other without spaces. Since V3, emoji and the signs in names such as C++ are
// units too. It is scratch memory; the zero value is ready.
type Units struct {
	folder  Folder
	folded  Folded
	rest    []byte
	unit    []byte
	start   int  // of the last unit, in the folded text
	symbols bool // the text has symbols such as ™
	// Single says that the last unit is one character of such a script, and Next that it follows the one before directly.
	Single, Next bool
}

// Reset begins a text.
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
			skipped = skipped + 1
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
		skipped = skipped + 1
	}
	return nil
}

// plain takes a word that begins with an ASCII letter; most have no others.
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
	u.rest, u.Single, u.Next = u.rest[n:], false, skipped == 0 && u.Single
	return singular(word)
}

// word takes what begins with the letter r, of n bytes.
func (u *Units) word(r rune, n, skipped int) []byte {
	u.Next = skipped == 0 && u.Single
	w := writingOf(r)
	split := !u.folder.version.before(V3) && (w == unspaced || w == katakana) // so that parts of compounds are found
	u.Single = split || w == unspaced
	u.unit = appendBase(u.unit[:0], r)
	for n < len(u.rest) {
		next, size := utf8.DecodeRune(u.rest[n:])
		if (split && !unicode.IsMark(next)) || !together(r, next) || (u.symbols && u.isSymbol(n-1) != u.isSymbol(n)) {
			break
		}
		r = next
		n = n + size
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

// singular takes the plural of English words off, and of others that make it with an s. What it does to words that are
// none does no harm: it does the same to what is looked for.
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

// bases has the letter under each accented one, and 0 for an accent that stands alone.
var bases = sync.OnceValue(func() *[0x2000]uint16 {
	t := new([0x2000]uint16)
	for r := range rune(len(t)) {
		t[r] = uint16(r)
		base, _ := utf8.DecodeRuneInString(norm.NFD.String(string(r)))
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
