package conditionform

import (
	"regexp"
	"slices"
	"strings"

	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/words"
)

// maxHighlightedParts bounds the regular expression that a highlighter compiles.
const maxHighlightedParts = 200

// A Highlighter marks the words and domains that conditions look for in the content that they match.
type Highlighter struct {
	words *words.Marker
	parts *regexp.Regexp // of the operators that also match inside a word; may be nil
	query *words.WordQuery
}

// NewHighlighter returns a highlighter for a tree of conditions.
func NewHighlighter(root *Condition) Highlighter {
	var whole []words.Entry
	var parts []string
	var collect func(*Condition)
	collect = func(c *Condition) {
		if c.Mode == ModeAll || c.Mode == ModeAny { // the others match what is absent
			for _, child := range c.Children {
				collect(child)
			}
		}
		if c.Mode != "" || !slices.Contains([]string{conditions.FieldContent, conditions.FieldText, conditions.FieldTitle,
			conditions.FieldLinkDomain, conditions.FieldLinkURL, conditions.FieldSource, conditions.FieldAddedLines},
			c.Field.Name) {
			return
		}
		for _, entry := range c.entries() {
			switch c.Op.Name {
			case conditions.OpContainsWord, conditions.OpInDomains:
				whole = append(whole, words.Entry{Spelled: entry, Domain: c.Op.Name == conditions.OpInDomains})
			case conditions.OpContains, conditions.OpStartsWith, conditions.OpEndsWith, conditions.OpEquals:
				parts = append(parts, regexp.QuoteMeta(entry))
			}
		}
	}
	collect(root)
	h := Highlighter{words: words.NewMarker(whole)}.WithWords("")
	if len(parts) > 0 { // without highlights, the page is still correct
		h.parts, _ = regexp.Compile("(?i)" + strings.Join(parts[:min(len(parts), maxHighlightedParts)], "|"))
	}
	return h
}

// WithWords returns a highlighter that also marks the matches of a search query.
func (h Highlighter) WithWords(query string) Highlighter {
	h.query = words.NewWordQuery(query)
	return h
}

// Pieces splits a text into marked and unmarked parts.
func (h Highlighter) Pieces(text string) []web.Piece {
	found := append(words.Places(text, h.words), h.query.Places(text)...)
	if h.parts != nil {
		for _, at := range h.parts.FindAllStringIndex(text, -1) {
			found = append(found, words.Place{From: at[0], To: at[1]})
		}
	}
	return web.SplitAt(text, words.Joined(found))
}
