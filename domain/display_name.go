package domain

import "unicode"

// invisibleRunes are characters that render as blank but are not spaces: Unicode's Default_Ignorable_Code_Point outside
// category Cf, and the blank Braille pattern.
var invisibleRunes = &unicode.RangeTable{
	R16: []unicode.Range16{{0x034F, 0x034F, 1}, {0x115F, 0x1160, 1}, {0x17B4, 0x17B5, 1}, {0x180B, 0x180F, 1},
		{0x2800, 0x2800, 1},
		{0x3164, 0x3164, 1}, {0xFE00, 0xFE0F, 1}, {0xFFA0, 0xFFA0, 1}},
	R32: []unicode.Range32{{0xE0100, 0xE01EF, 1}},
}

// Shows reports whether text contains a visible letter, number, punctuation mark or symbol. Spaces, combining marks and
// control characters do not count.
func Shows(text string) bool {
	for _, r := range text {
		if (unicode.IsLetter(r) || unicode.IsNumber(r) || unicode.IsPunct(r) || unicode.IsSymbol(r)) &&
			!unicode.Is(invisibleRunes, r) {
			return true
		}
	}
	return false
}

// isBidiControl reports whether r changes the direction of the following text. In a name, such a character could
// reverse the rest of a sentence.
func isBidiControl(r rune) bool { return unicode.Is(unicode.Bidi_Control, r) }
