// Package script tells which writing system a text uses.
package script

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// A Script is a writing system. Its numbers are stored, and never change.
type Script uint8

// Latin also stands for a text with too few letters to tell, and for the scripts that this package does not know.
const Latin Script = 0

// others has the scripts from number 1 on. Chinese and Japanese share one, because they share characters.
var others = [...][]*unicode.RangeTable{
	{unicode.Cyrillic}, {unicode.Han, unicode.Hiragana, unicode.Katakana}, {unicode.Arabic}, {unicode.Hangul},
	{unicode.Thai}, {unicode.Greek}, {unicode.Hebrew}, {unicode.Devanagari}, {unicode.Bengali}, {unicode.Tamil},
	{unicode.Telugu}, {unicode.Armenian}, {unicode.Georgian}, {unicode.Khmer}, {unicode.Myanmar}, {unicode.Ethiopic},
}

const (
	maxBytes   = 1024 // that are read of a text
	minLetters = 5
	firstOther = 0x370 // no letter of the other scripts precedes this code point
)

// Of returns the script of a text's start, without its URLs. Every language borrows Latin words, so another script
// needs only a third of the letters. Its letters count only after one another, unlike those of formulas and emoticons.
func Of(text string) Script {
	text = text[:min(len(text), maxBytes)]
	if utf8.RuneCountInString(text) == len(text) {
		return Latin
	}

	var letters [1 + len(others)]int
	for word := range strings.FieldsSeq(text) {
		word, _, _ = strings.Cut(word, "http")
		previous := Latin
		for _, r := range word {
			s := ofRune(r)
			if s == previous && (s != Latin || unicode.IsLetter(r)) {
				letters[s]++
			}
			previous = s
		}
	}

	best := Latin
	most := max(minLetters-1, letters[Latin]/2)
	for i, n := range letters[1:] {
		if n > most {
			best = Script(i + 1)
			most = n
		}
	}
	return best
}

func ofRune(r rune) Script {
	if r < firstOther {
		return Latin
	}
	for i, tables := range others {
		if unicode.In(r, tables...) {
			return Script(i + 1)
		}
	}
	return Latin
}
