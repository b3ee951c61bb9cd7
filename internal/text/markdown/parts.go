package markdown

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Part is a segment of a text. Href is set if the segment is a URL.
type Part struct{ Text, Href string }

// Parts splits a text so that every web URL is a separate part. A URL excludes trailing sentence punctuation, and a
// closing bracket that was opened before the URL.
func Parts(text string) (out []Part) {
	done := 0
	for at := 0; ; {
		next := strings.Index(text[at:], "://")
		if next < 0 {
			return append(out, Part{Text: text[done:]})
		}
		next += at
		at = next + len("://")
		from := next - len(scheme(text[done:next]))
		if from == next {
			continue
		}
		end := at + len(address(text[at:], enclosure{underscore: strings.HasSuffix(text[:from], "_")}))
		if end == at {
			continue
		}
		if from > done {
			out = append(out, Part{Text: text[done:from]})
		}
		out = append(out, Part{text[from:end], text[from:end]})
		done = end
		at = end
	}
}

// scheme returns the http or https at the end of a text, or "". It never accepts javascript, file or data.
func scheme(before string) string {
	for _, s := range []string{"https", "http"} {
		if n := len(before) - len(s); n >= 0 && strings.EqualFold(before[n:], s) {
			if last, _ := utf8.DecodeLastRuneInString(before[:n]); !isASCIIWord(last) {
				return before[n:]
			}
		}
	}
	return ""
}

func isASCIIWord(r rune) bool {
	return r < utf8.RuneSelf && (unicode.IsLetter(r) || unicode.IsDigit(r))
}
