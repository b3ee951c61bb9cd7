package langdetect

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	maxWords     = 64 // that are read
	openingWords = 10 // that suffice if they are clearly English
)

// script is a coarse class of writing system.
type script int

const (
	neither script = iota // a word that mixes scripts, as disguised English does, or an emoticon
	latin
	nonLatin
)

// A sample is the first words of a text, and the evidence in them.
type sample struct {
	words []string

	english, unknown           int // letters in Latin words that are in the English vocabulary, and that are not
	nonLatin                   int // letters in words of other scripts
	englishWords, unknownWords int
}

// newSample weighs the words of a text.
func newSample(words []string) sample {
	s := sample{words: words}
	vocabulary := english()
	for _, word := range words {
		switch kind, letters := classify(word); {
		case kind == nonLatin:
			s.nonLatin += letters
		case kind == neither || letters == 1:
		case vocabulary.has(word):
			s.english += letters
			s.englishWords++
		default:
			s.unknown += letters
			s.unknownWords++
		}
	}
	return s
}

// Words appends up to limit words of a text to dst, in lowercase. It skips links, mentions, hashtags, and words with
// digits or symbols in them, which belong to no language.
func Words(dst []string, text string, limit int) []string {
	for field := range strings.FieldsSeq(text) {
		if skipped(field) {
			continue
		}
		for word := range strings.FieldsFuncSeq(field, separates) {
			if len(dst) == limit {
				return dst
			}
			dst = append(dst, strings.ToLower(word))
		}
	}
	return dst
}

// skipped reports whether the text between two spaces is something other than prose.
func skipped(field string) bool {
	symbol := false
	for i := range len(field) {
		switch c := field[i]; {
		case c >= 0xe0: // Chinese, Japanese and Thai put no spaces around numbers and symbols
			return false
		case c >= '0' && c <= '9', c == '@', c == '#', c == '$', c == '*', c == '/', c == '_':
			symbol = true
		}
	}
	return symbol || strings.HasPrefix(field, "www.")
}

func separates(r rune) bool {
	return !unicode.IsLetter(r) && (r < utf8.RuneSelf || !unicode.IsMark(r))
}

// classify returns the script of a word and its length in letters. An ideograph or a syllable counts as three letters.
func classify(word string) (kind script, letters int) {
	latins := 0
	others := 0
	dense := 0
	for _, r := range word {
		switch {
		case r < utf8.RuneSelf || unicode.Is(unicode.Latin, r):
			latins++
		case unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul):
			dense++
		case !unicode.In(r, unicode.Common, unicode.Inherited):
			others++
		}
	}
	switch {
	case dense > 1:
		return nonLatin, 3 * dense
	case others > 1 && latins == 0:
		return nonLatin, others
	case latins > 0 && others == 0:
		return latin, latins
	}
	return neither, 0
}

// join returns the words of one script, cut to what the library reads.
func (s *sample) join(kind script) string {
	var text []byte
	for _, word := range s.words {
		if k, _ := classify(word); k != kind || len(text) >= maxProfiled {
			continue
		}
		for _, r := range word {
			if kind == latin || r >= utf8.RuneSelf { // Chinese puts no spaces around a brand name
				text = utf8.AppendRune(text, r)
			}
		}
		text = append(text, ' ')
	}
	return strings.ToValidUTF8(string(text[:min(len(text), maxProfiled)]), "")
}
