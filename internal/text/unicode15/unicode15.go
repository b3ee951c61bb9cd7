// Package unicode15 answers questions about characters as Unicode 15.0 does, whichever version Go has.
//
// Stored decisions and search indexes depend on how text is folded, so that must not change with the compiler. Unicode
// rarely changes an existing character. This package therefore uses the current tables, treats every later character
// as unassigned, and lists the few exceptions. The digests in the packages words and letters show when the list needs
// a new entry.
package unicode15

import (
	"slices"
	"unicode"

	"golang.org/x/text/unicode/rangetable"
)

var assigned = rangetable.Assigned("15.0.0")

// firstUnassigned is the lowest code point that Unicode 15.0 leaves unassigned.
const firstUnassigned = 0x378

// isLater reports whether a character was added after Unicode 15.0.
func isLater(r rune) bool {
	if r < firstUnassigned || (r >= 0x4e00 && r <= 0x9fff) { // spares common Chinese characters the lookup
		return false
	}
	return !unicode.Is(assigned, r) && !unicode.Is(unicode.Cn, r)
}

// Is is [unicode.Is].
func Is(table *unicode.RangeTable, r rune) bool {
	switch {
	case r == 0x295 && (table == unicode.Ll || table == unicode.Lo):
		return table == unicode.Ll
	case r == 0x1171e && (table == unicode.Mn || table == unicode.Mc):
		return table == unicode.Mn
	case table == unicode.Terminal_Punctuation && r == 0x836:
		return true
	case table == unicode.Terminal_Punctuation && slices.Contains(laterTerminals[:], r):
		return false
	}
	return unicode.Is(table, r) && !isLater(r)
}

// laterTerminals became terminal punctuation after Unicode 15.0.
var laterTerminals = [...]rune{0x2024, 0x2cf9, 0x2cfa, 0x2cfb, 0xfe12, 0xfe15, 0xfe16}

// In is [unicode.In].
func In(r rune, tables ...*unicode.RangeTable) bool {
	for _, table := range tables {
		if Is(table, r) {
			return true
		}
	}
	return false
}

// IsLetter is [unicode.IsLetter].
func IsLetter(r rune) bool { return unicode.IsLetter(r) && !isLater(r) }

// IsMark is [unicode.IsMark].
func IsMark(r rune) bool { return unicode.IsMark(r) && !isLater(r) }

// IsDigit is [unicode.IsDigit].
func IsDigit(r rune) bool { return unicode.IsDigit(r) && !isLater(r) }

// IsNumber is [unicode.IsNumber].
func IsNumber(r rune) bool { return unicode.IsNumber(r) && !isLater(r) }

// IsPunct is [unicode.IsPunct].
func IsPunct(r rune) bool { return unicode.IsPunct(r) && !isLater(r) }

// IsSymbol is [unicode.IsSymbol].
func IsSymbol(r rune) bool { return unicode.IsSymbol(r) && !isLater(r) }

// ToLower is [unicode.ToLower].
func ToLower(r rune) rune { return unlessLater(r, unicode.ToLower(r)) }

// ToUpper is [unicode.ToUpper].
func ToUpper(r rune) rune { return unlessLater(r, unicode.ToUpper(r)) }

func unlessLater(r, mapped rune) rune {
	if mapped != r && (isLater(r) || isLater(mapped)) {
		return r
	}
	return mapped
}
