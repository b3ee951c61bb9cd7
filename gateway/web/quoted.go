package web

import (
	"regexp"
	"strings"

	"ticketing/internal/text/words"
)

var quotation = regexp.MustCompile(`"([^"]+)"`)

// quotedWords returns a marker for the words that a rule quotes in its reason, as toxicity does instead of having a
// word list. Earlier versions of that rule quote neighboring words as one phrase even if the text has punctuation
// between them, so each word is also looked for alone.
func quotedWords(reason string) *words.Marker {
	var list []words.Entry
	for _, quote := range quotation.FindAllStringSubmatch(reason, -1) {
		for _, w := range append(strings.Fields(quote[1]), quote[1]) {
			if len(w) > 1 { // not the letters of a spelled-out word
				list = append(list, words.Entry{Spelled: w, Disguised: true})
			}
		}
	}
	return words.NewMarker(list)
}
