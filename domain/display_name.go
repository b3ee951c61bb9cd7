package domain

import "unicode"

// hidden are characters that show nothing although they are no spaces: Unicode's Default_Ignorable_Code_Point that are
// not of the category Cf, and the empty pattern of Braille.
var hidden = &unicode.RangeTable{
	R16: []unicode.Range16{{0x034F, 0x034F, 1}, {0x115F, 0x1160, 1}, {0x17B4, 0x17B5, 1}, {0x180B, 0x180F, 1},
		{0x2800, 0x2800, 1},
		{0x3164, 0x3164, 1}, {0xFE00, 0xFE0F, 1}, {0xFFA0, 0xFFA0, 1}},
	R32: []unicode.Range32{{0xE0100, 0xE01EF, 1}},
}

// Shows reports whether a text has something to see: a letter, a digit, a sign. Spaces, marks alone, and what only
// steers other characters show nothing.
func Shows(text string) bool {
	for _, r := range text {
		if (unicode.IsLetter(r) || unicode.IsNumber(r) || unicode.IsPunct(r) || unicode.IsSymbol(r)) &&
			!unicode.Is(hidden, r) {
			return true
		}
	}
	return false
}

// isBidiControl reports whether a character changes the direction of what follows. In a name it would turn the rest of
// a sentence around.
func isBidiControl(r rune) bool { return unicode.Is(unicode.Bidi_Control, r) }
