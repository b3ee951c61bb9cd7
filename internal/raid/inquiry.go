package raid

import (
	_ "embed"
	"strings"
	"sync"
	"unicode"
)

//go:embed inquiry.txt
var inquiryText string

// Limits of a buyer's standard question.
const (
	maxInquiryBytes  = 300
	maxInquiryDigits = 6 // enough for a price and a time, but not for a phone number
	maxItemWords     = 3 // in the name of what is for sale
)

// An inquiryUsage is a set of flags that describe a word of inquiry.txt.
type inquiryUsage uint8

const (
	fillerWord inquiryUsage = 1 << iota
	topicWord
	determinerWord
	interestWord
	contactWord
)

var inquiryWords = sync.OnceValue(func() map[string]inquiryUsage {
	sections := map[string]inquiryUsage{
		"[filler]":     fillerWord,
		"[topic]":      topicWord,
		"[determiner]": determinerWord,
		"[interest]":   interestWord | topicWord,
		"[contact]":    contactWord,
	}
	entries := map[string]inquiryUsage{}
	var section inquiryUsage
	for line := range strings.Lines(inquiryText) {
		line, _, _ = strings.Cut(line, "#")
		for word := range strings.FieldsSeq(line) {
			if u, ok := sections[word]; ok {
				section = u
			} else {
				entries[word] |= section
			}
		}
	}
	return entries
})

// isInquiry reports whether a text says only what buyers usually ask, such as whether an item is available, its price,
// or when they can collect it. The vocabulary is closed, so that a raider cannot add a message. The one exception is
// the item's name, which must follow a word such as "the" in a question or a statement of interest.
func isInquiry(text string) bool {
	if len(text) > maxInquiryBytes || hasContact(text) {
		return false
	}

	var all inquiryUsage
	names := 0
	for text != "" {
		end := strings.IndexAny(text, ".!?\n") + 1
		if end == 0 {
			end = len(text)
		}

		usages, n, ok := readInquirySentence(text[:end])
		asks := usages&interestWord != 0 || (usages&topicWord != 0 && text[end-1] == '?')
		if !ok || (n > 0 && !asks) {
			return false
		}

		all |= usages
		names += n
		text = text[end:]
	}
	return all&topicWord != 0 && names <= 1
}

// readInquirySentence returns the usages of a sentence's words, and counts its item names. ok is false if it has any
// other unknown word.
func readInquirySentence(sentence string) (usages inquiryUsage, names int, ok bool) {
	room := 0 // for words of a name
	named := false
	for _, word := range lowercaseWords(sentence) {
		u := inquiryWords()[word]
		usages |= u
		switch {
		case u&determinerWord != 0:
			room = maxItemWords
			named = false
		case u != 0 && named:
			room = 0
		case u != 0:
			room--
		case room <= 0, !mayNameItem(word):
			return 0, 0, false
		case named:
			room--
		default:
			room--
			named = true
			names++
		}
	}
	return usages, names, true
}

// mayNameItem reports whether a word is in the script of the vocabulary, and too short to be a message without spaces.
func mayNameItem(word string) bool {
	const maxBytes = 20
	foreign := func(r rune) bool { return !unicode.Is(unicode.Latin, r) }
	return len(word) <= maxBytes && !strings.ContainsFunc(word, foreign)
}

// lowercaseWords splits a text into words. Symbols that can spell a word, such as circled letters, count as letters.
func lowercaseWords(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool {
		enclosed := (r >= 0x2460 && r <= 0x24ff) || (r >= 0x1f100 && r <= 0x1f1ff)
		return !unicode.IsLetter(r) && !enclosed
	})
}

// hasContact reports whether a text may lead readers elsewhere: with an address, a handle, a phone number or the name
// of a messenger.
func hasContact(text string) bool {
	digits := 0
	previous := ' '
	for _, r := range text {
		joinsName := (previous == '.' || previous == '/') && unicode.IsLetter(r)
		if joinsName || strings.ContainsRune("@＠_#", r) {
			return true
		}
		if unicode.IsNumber(r) {
			digits++
		}
		previous = r
	}

	for _, word := range lowercaseWords(text) {
		if inquiryWords()[word]&contactWord != 0 {
			return true
		}
	}
	return digits > maxInquiryDigits
}
