package modelclient

import (
	"cmp"
	"strings"
	"unicode/utf8"
)

// defaultTextBytes applies if [Endpoint.MaxTextBytes] is 0. Some chat servers silently drop the start of a prompt that
// exceeds their context, and with it the policy. The default fits ordinary text into a context of 4,096 tokens.
// Perspective accepts 20,480 bytes.
var defaultTextBytes = map[string]int{Chat: 6_000, Moderations: 100_000, Perspective: 20_000}

// overlapDivisor sets how much of a part the next one repeats, so that a phrase at the cut is read whole.
const overlapDivisor = 20

// parts returns the content of each call. Many providers accept only one image in a request.
func (t Text) parts(e *Endpoint) (parts []Text) {
	if strings.TrimSpace(t.Body) != "" || len(t.Images) == 0 {
		for _, body := range split(t.Body, e.Format, cmp.Or(e.MaxTextBytes, defaultTextBytes[e.Format])) {
			parts = append(parts, Text{Body: body, Language: t.Language})
		}
	}
	for i, im := range t.Images {
		parts = append(parts, Text{Body: im.Alt, Language: t.Language, Images: t.Images[i : i+1]})
	}
	return parts
}

// split cuts a text into overlapping parts of at most limit bytes each, as a request in the format encodes them.
func split(text, format string, limit int) (parts []string) {
	for {
		end := prefixLength(text, format, limit)
		parts = append(parts, text[:end])
		if end == len(text) {
			return parts
		}
		next := end - end/overlapDivisor
		for next < end && !utf8.RuneStart(text[next]) {
			next++
		}
		text = text[next:]
	}
}

// prefixLength returns the length of the longest prefix that fits the limit. It has at least one character.
func prefixLength(text, format string, limit int) int {
	for i, r := range text {
		size := utf8.RuneLen(r)
		switch {
		case format != Chat: // only chat models read the escapes of quoteContent
		case strings.ContainsRune("\"\\\n\r\t", r):
			size = len(`\n`)
		case r < ' ', r == '<', r == '[':
			size = len(`\u003c`)
		}
		limit -= size
		if limit < 0 && i > 0 {
			return i
		}
	}
	return len(text)
}

// merge combines the answers about two parts of a text. The text is clean only if both parts are.
func merge(a, b Answer) Answer {
	rank := func(a Answer) float64 {
		switch {
		case a.Outcome == Violation:
			return 5
		case a.Refused:
			return 4
		case a.Evasive:
			return 3
		case a.Outcome == Unknown:
			return 2
		}
		return a.Score
	}
	if rank(b) > rank(a) {
		return b
	}
	return a
}
