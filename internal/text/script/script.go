// Package script tells which writing system a text uses.
package script

import (
	"regexp"
	"strings"
	"unicode"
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
	minWords   = 3     // Latin words that can introduce a quotation
	proseWords = 6     // Latin words from which they are no longer taken for borrowed
	firstOther = 0x370 // no letter of the other scripts precedes this code point
)

// quotation matches quoted text, code, and the lines of a block quote.
var quotation = regexp.MustCompile("(?m)`+[^`]+`+" + `|"[^"]*"|[“„][^“”]*[“”]|«[^»]*»|「[^」]*」|^>.*`)

// Of returns the script of a text's start, without its URLs. A Latin sentence stays Latin whatever it quotes.
func Of(text string) Script {
	text = text[:min(len(text), maxBytes)]
	if !hasOtherScript(text) {
		return Latin
	}

	used := dominant(text)
	if used == Latin || latinWords(text) < minWords {
		return used
	}
	if own := quotation.ReplaceAllString(text, " "); latinWords(own) >= minWords {
		return dominant(own)
	}
	return used
}

// hasOtherScript reports whether any character of a text belongs to one of the other scripts. In Latin text, few
// characters need a lookup: mostly quotation marks and emoji.
func hasOtherScript(text string) bool {
	for _, r := range text {
		if r >= firstOther && ofRune(r) != Latin {
			return true
		}
	}
	return false
}

// latinWords counts the words that have only Latin letters, unlike URLs and markup.
func latinWords(text string) int {
	isOther := func(r rune) bool { return !unicode.Is(unicode.Latin, r) }
	n := 0
	for word := range strings.FieldsSeq(text) {
		word = strings.TrimRight(word, ".,:;!?")
		if word != "" && !strings.ContainsFunc(word, isOther) {
			n++
		}
	}
	return n
}

// dominant returns a text's main script. Every language borrows Latin words, so beside a few of them, another script
// needs only a third of the letters. Its letters count only after one another, unlike those of formulas and emoticons.
func dominant(text string) Script {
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
	if best != Latin && most <= letters[Latin] && latinWords(text) >= proseWords {
		return Latin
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
