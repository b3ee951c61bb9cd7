package perspective

import (
	"strings"
	"unicode"

	"github.com/rivo/uniseg"
)

// maxSpans bounds the sentences that are scored by themselves. What comes after them is one more.
const maxSpans = 100

// span is a part of a text, [begin, end) in units of UTF-16, as the original counts.
type span struct {
	text       string
	begin, end int
}

// whole is the text as its only span.
func whole(text string) []span { return []span{{text, 0, units(text)}} }

// units is the length of a text in UTF-16.
func units(text string) (n int) {
	for _, r := range text {
		n++
		if r > 0xffff {
			n++
		}
	}
	return n
}

// sentences cuts a text, and leaves out the space between its sentences.
func sentences(text string) (all []span) {
	rest := text
	state := -1
	at := 0
	for rest != "" {
		var sentence string
		if len(all) == maxSpans {
			sentence = rest
			rest = ""
		} else {
			sentence, rest, state = uniseg.FirstSentenceInString(rest, state)
		}
		from := at
		at += units(sentence)
		trimmed := strings.TrimLeftFunc(sentence, unicode.IsSpace)
		from += units(sentence[:len(sentence)-len(trimmed)])
		if trimmed = strings.TrimRightFunc(trimmed, unicode.IsSpace); trimmed != "" {
			all = append(all, span{trimmed, from, from + units(trimmed)})
		}
	}
	if len(all) == 0 {
		return whole(text)
	}
	return all
}
