package letters

import (
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"ticketing/internal/text/unicode15"
)

// A kind is a set of properties of a character.
type kind uint16

const (
	latin kind = 1 << iota
	greek
	cyrillic
	rareAlphabet // Armenian, Cherokee and Lisu, which also have look-alikes
	otherLetter
	accented   // a Latin letter with an accent or a stroke
	compatible // a styled letter or digit that browsers also read as plain in a host name
	styled     // any other styled letter, or an unusual space
	numeral    // a raised or circled digit
	indicator  // half of a flag
	mark       // a combining mark that belongs to no particular script
	invisible
	protected // part of a host name
	removed

	alphabets = latin | greek | cyrillic | rareAlphabet
	letter    = alphabets | otherLetter
)

// An entry describes a character.
type entry struct {
	kind  kind
	plain byte // the ASCII character that it can stand for, or 0
}

func (e entry) is(kinds kind) bool { return e.kind&kinds != 0 }

// These lists have the letters without a decomposition in Unicode. Each group starts with the plain letter.
const (
	smallCapitals = "aᴀ bʙ cᴄ dᴅ eᴇ fꜰ gɢ hʜ iɪ jᴊ kᴋ lʟ mᴍ nɴ oᴏ pᴘ qꞯ rʀ sꜱ tᴛ uᴜ vᴠ wᴡ yʏ zᴢ"
	letterForms   = "aɑᵅ gɡᶢ iᶦᶤ lᶫ nᶰ uᶸ"
	stroked       = "aⱥ bƀɓ cȼƈ dđɗ eɇɛ fƒ gǥɠ hħɦ iıɨɩ jɉȷ kƙ lłƚ nŋɲ oø pᵽƥ rɍ tŧƭ uʉ yɏƴ zƶ DĐ HĦ LŁ OØ TŦ"

	greekLookAlikes = "aα bβ cϲς eεϵ iι jϳ kκ nη oοσ pρ tτ uυμ vν wω xχ yγ " +
		"AΑ BΒ CϹ EΕ HΗ IΙ JͿ KΚ MΜ NΝ OΟ PΡ TΤ XΧ YΥ ZΖ"
	// The twins have the same shape in most fonts, so the Latin ones also disguise Cyrillic words.
	cyrillicTwins      = "aа cс eе kк oо pр xх yу AА BВ CС EЕ HН KК MМ OО PР TТ XХ YУ"
	cyrillicLookAlikes = "bвь dԁ eєё fғ hһн iії jј lӏ mм nпи qԛ rгя sѕ tт vѵ wԝш yү IІӀ JЈ QԚ SЅ WԜ YҮ"
	rareLookAlikes     = "gց hհ nո oօ qզ uս AᎪꓮ BᏴꓐ CᏟꓚ DᎠꓓ EᎬꓰ Fꓝ GᏀꓖ HᎻꓧ Iꓲ JᎫꓙ KᏦꓗ LᏞꓡ MᎷꓟ Nꓠ OՕꓳ PᏢꓑ RᏒꓣ " +
		"SᏚꓢ TᎢꓔ UՍꓴ VᏙꓦ WᎳꓪ Xꓫ YᎩꓬ ZᏃꓜ"
)

const pageSize = 256

// A charTable has a page for each block of characters that folding looks at. Other characters have no properties.
type charTable [0xe0200 / pageSize]*[pageSize]entry

func (t *charTable) lookup(r rune) entry {
	if page := uint32(r) / pageSize; page < uint32(len(t)) && t[page] != nil {
		return t[page][uint32(r)%pageSize]
	}
	return entry{}
}

func (t *charTable) set(r rune, e entry) {
	if t[r/pageSize] == nil {
		t[r/pageSize] = new([pageSize]entry)
	}
	t[r/pageSize][r%pageSize] = e
}

func (t *charTable) setGroups(groups string, k kind) {
	for group := range strings.FieldsSeq(groups) {
		for _, r := range group[1:] {
			t.set(r, entry{k, group[0]})
		}
	}
}

// setAlphabet adds 26 letters. Alphabets with one case become lowercase, so that they do not count as shouting.
func (t *charTable) setAlphabet(first rune, k kind) {
	for i := range byte(26) {
		t.set(first+rune(i), entry{k, 'a' + i})
	}
}

var table = sync.OnceValue(func() *charTable {
	t := new(charTable)
	for _, block := range [][2]rune{{0, 0x24ff}, {0x2c60, 0x2c7f}, {0x3164, 0x3164}, {0xa4d0, 0xa4ff}, {0xa720, 0xa7ff},
		{0xfe00, 0xffff}, {0x10780, 0x107bf}, {0x1bca0, 0x1bca3}, {0x1d173, 0x1d17a}, {0x1d400, 0x1d7ff},
		{0x1fbf0, 0x1fbf9}, {0xe0000, 0xe01ff}} {
		for r := block[0]; r <= block[1]; r++ {
			t.set(r, describe(r))
		}
	}

	t.setGroups(smallCapitals+" "+letterForms, styled)
	t.setGroups(stroked, latin|accented)
	t.setGroups(greekLookAlikes, greek)
	t.setGroups(cyrillicTwins+" "+cyrillicLookAlikes, cyrillic)
	t.setGroups(rareLookAlikes, rareAlphabet)
	for _, first := range "⒜🄐🅐🅰\U0001ccd6" {
		t.setAlphabet(first, styled)
	}
	t.setAlphabet('🄰', compatible)
	t.setAlphabet('🇦', indicator)
	t.set('\u2800', entry{styled, ' '}) // the blank Braille pattern
	for r := '𝚨'; r <= '𝟋'; r++ {
		base, _ := utf8.DecodeRuneInString(unicode15.NFKD.String(string(r)))
		t.set(r, t.lookup(base)) // mathematical Greek
	}
	return t
})

// describe derives an entry from the Unicode Character Database.
func describe(r rune) entry {
	decomposed := unicode15.NFKD.String(string(r))
	base := decomposed[0]
	variant := r >= utf8.RuneSelf && len(decomposed) == 1
	second, _ := utf8.DecodeRuneInString(decomposed[1:])
	switch {
	case isASCIILetter(r):
		return entry{latin, base}
	case r == 'ª' || r == 'º':
		return entry{}
	case unicode15.In(r, unicode.Cf, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector):
		return entry{kind: invisible}
	case isGenericMark(r):
		return entry{kind: mark}
	case variant && (isASCIILetter(rune(base)) || unicode15.IsDigit(r)):
		return entry{compatible, base}
	case variant && unicode15.IsNumber(r):
		return entry{numeral, base}
	case variant && base == ' ':
		return entry{styled, base}
	case !unicode15.In(r, unicode.L, unicode.M):
		return entry{}
	case isASCIILetter(rune(base)) && isGenericMark(second):
		return entry{latin | accented, base}
	}
	return entry{kind: alphabetOf(r)}
}

func alphabetOf(r rune) kind {
	switch {
	case unicode15.Is(unicode.Latin, r):
		return latin
	case unicode15.Is(unicode.Greek, r):
		return greek
	case unicode15.Is(unicode.Cyrillic, r):
		return cyrillic
	case unicode15.In(r, unicode.Armenian, unicode.Cherokee, unicode.Lisu):
		return rareAlphabet
	}
	return otherLetter
}

// isGenericMark leaves out the marks of particular scripts, such as Hindi and Arabic vowel signs, and the keycap.
func isGenericMark(r rune) bool {
	return (r >= 0x300 && r <= 0x36f) || r == 0x488 || r == 0x489 || (r >= 0x1ab0 && r <= 0x1aff) ||
		(r >= 0x1dc0 && r <= 0x1dff) || (r >= 0x20d0 && r <= 0x20ff && r != keycap) || (r >= 0xfe20 && r <= 0xfe2f)
}
