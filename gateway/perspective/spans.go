package perspective

import (
	"strings"
	"unicode"

	"github.com/rivo/uniseg"
)

// maxSpans limits the number of sentences that are scored separately. The remaining text becomes one additional span.
const maxSpans = 100

// span is the text range [begin, end) in UTF-16 code units, which the Perspective API uses for offsets.
type span struct {
	text       string
	begin, end int
}

// singleSpan returns one span that covers the whole text.
func singleSpan(text string) []span { return []span{{text, 0, utf16Len(text)}} }

// utf16Len returns the length of text in UTF-16 code units.
func utf16Len(text string) (n int) {
	for _, r := range text {
		n++
		if r > 0xffff {
			n++
		}
	}
	return n
}

// sentences splits text into one span per sentence, without the whitespace between them.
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
		at += utf16Len(sentence)
		trimmed := strings.TrimLeftFunc(sentence, unicode.IsSpace)
		from += utf16Len(sentence[:len(sentence)-len(trimmed)])
		if trimmed = strings.TrimRightFunc(trimmed, unicode.IsSpace); trimmed != "" {
			all = append(all, span{trimmed, from, from + utf16Len(trimmed)})
		}
	}
	if len(all) == 0 {
		return singleSpan(text)
	}
	return all
}
