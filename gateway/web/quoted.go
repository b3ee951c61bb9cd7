package web

import (
	"regexp"
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

var quotation = regexp.MustCompile(`"([^"]+)"`)

// QuotedWords returns a marker for the words that rules quote in their reasons, as toxicity does instead of having
// a word list. Neighboring words are quoted as one phrase even if the text has punctuation between them, so each word
// is also looked for alone.
func QuotedWords(decisions []domain.Decision) *words.Marker {
	var list []words.Entry
	for i := range decisions {
		for _, o := range decisions[i].Rules {
			for _, quote := range quotation.FindAllStringSubmatch(o.Detail, -1) {
				for _, w := range append(strings.Fields(quote[1]), quote[1]) {
					if len(w) > 1 { // not the letters of a spelled-out word
						list = append(list, words.Entry{Spelled: w, Disguised: true})
					}
				}
			}
		}
	}
	return words.NewMarker(list)
}
