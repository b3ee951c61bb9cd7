package words

import (
	"bytes"
	"strings"
	"unicode"
	"unicode/utf8"

	"ticketing/internal/text/unicode15"
)

// Combining marks that writers omit or exchange.
const (
	grave       = '\u0300'
	acute       = '\u0301'
	dotAbove    = '\u0307'
	diaeresis   = '\u0308'
	commaBelow  = '\u0326'
	cedilla     = '\u0327'
	perispomeni = '\u0342'
	madda       = '\u0653'
	hamzaBelow  = '\u0655'
	keycap      = '\u20e3'
)

// foldVariants is the step that V3 adds to folding. It takes the result of foldCluster and merges the letters that
// writers of a language use interchangeably.
func foldVariants(folded []byte) []byte {
	var base rune
	return unicode15.NFC.Bytes(bytes.Map(func(r rune) rune {
		if unicode15.IsMark(r) && !unicode15.NFD.PropertiesString(string(r)).BoundaryBefore() {
			return variantMark(base, r)
		}
		base = variantLetter(r)
		return base
	}, unicode15.NFD.Bytes(folded)))
}

// variantLetter returns the character that represents r and its variants.
func variantLetter(r rune) rune {
	switch r {
	case '\u0671', '\u0672', '\u0673': // alef with wasla or wavy hamza
		return '\u0627'
	case '\u06cc', '\u0649': // Farsi yeh, alef maksura
		return '\u064a'
	case '\u06a9', '\u06aa': // keheh, swash kaf
		return '\u0643'
	case '\u0629', '\u06be', '\u06c1', '\u06c3', '\u06d5': // teh marbuta, and the forms of heh in Urdu and Kurdish
		return '\u0647'
	}
	if r >= utf8.RuneSelf && unicode15.IsDigit(r) {
		first := r // Unicode encodes digits in runs from 0 to 9
		for unicode15.IsDigit(first - 1) {
			first--
		}
		return '0' + (r-first)%10
	}
	return r
}

// variantMark returns the mark that represents a mark on a base letter, or -1 if writers may omit it.
func variantMark(base, mark rune) rune {
	switch {
	case mark == commaBelow && (base == 's' || base == 't'): // Romanian
		return cedilla
	case mark == diaeresis && base == 'е', // Russian ё
		mark == acute && strings.ContainsRune("аеиоуыэюя", base), // stress
		mark >= madda && mark <= hamzaBelow,
		mark < 0x370 && unicode15.Is(unicode.Greek, base):
		return -1
	}
	return mark
}

// styledAlphabets are the runs of styled characters that NFKC leaves alone: it has no mapping for the negative letters,
// and the outlined ones are newer than its tables.
var styledAlphabets = [...]struct{ first, last, plain rune }{
	{0x1ccd6, 0x1ccef, 'A'}, // outlined
	{0x1ccf0, 0x1ccf9, '0'},
	{0x1f150, 0x1f169, 'A'}, // negative circled
	{0x1f170, 0x1f189, 'A'}, // negative squared
}

// unstyled returns the ASCII character for one of styledAlphabets, and any other character unchanged.
func unstyled(r rune) rune {
	for _, a := range styledAlphabets {
		if r >= a.first && r <= a.last {
			return a.plain + r - a.first
		}
	}
	return r
}

// A foldedCluster is the result of folding one cluster.
type foldedCluster struct {
	text    string
	traits  trait
	changed bool // V2 folds the cluster differently
}

// foldClusterBy folds one cluster by V2 or a later version.
func foldClusterBy(v Version, s string) foldedCluster {
	old := foldCluster(s)
	if v == V2 {
		return foldedCluster{text: string(old)}
	}
	if flag := subdivisionFlag(s); flag != "" {
		return foldedCluster{text: flag, changed: true}
	}
	folded := old
	plain := strings.Map(unstyled, s)
	if plain != s {
		folded = foldCluster(plain)
	}
	folded = foldVariants(folded)
	if strings.ContainsRune(s, keycap) { // V2 ends a cluster before it
		return foldedCluster{string(folded), styleSymbol, true}
	}

	style := styleOf(firstRune(s, 0))
	if style == 0 && !v.before(V6) {
		style = punctuationStyle(firstRune(s, 0), firstRune(folded, 0))
	}
	if isFullWidthLetter(firstRune(s, 0)) && !v.before(V7) {
		style = styleWidth
	}
	return foldedCluster{string(folded), style | distinctionsOf(plain), !bytes.Equal(folded, old)}
}
