package builder

import (
	"regexp"
	"slices"
	"strings"

	"ticketing/gateway/web"
	"ticketing/internal/conditions"
	"ticketing/internal/text/words"
)

// maxHighlightedParts bounds the regular expression that a preview compiles.
const maxHighlightedParts = 200

// A highlighter marks the words and domains that a draft looks for in the preview's samples.
type highlighter struct {
	words *words.Marker
	parts *regexp.Regexp // of the operators that also match inside a word; may be nil
}

func newHighlighter(root *condition) highlighter {
	var whole []words.Entry
	var parts []string
	var collect func(*condition)
	collect = func(c *condition) {
		if c.Mode == modeAll || c.Mode == modeAny { // the others match what is absent
			for _, child := range c.Children {
				collect(child)
			}
		}
		if c.Mode != "" || !slices.Contains([]string{conditions.FieldContent, conditions.FieldText, conditions.FieldTitle,
			conditions.FieldLinkDomain, conditions.FieldLinkURL}, c.Field.Name) {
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
	h := highlighter{words: words.NewMarker(whole)}
	if len(parts) > 0 { // without highlights, a preview is still correct
		h.parts, _ = regexp.Compile("(?i)" + strings.Join(parts[:min(len(parts), maxHighlightedParts)], "|"))
	}
	return h
}

func (h highlighter) pieces(text string) (out []web.Piece) {
	for _, p := range web.Marked(text, h.words) {
		done := 0
		if !p.Mark && h.parts != nil {
			for _, at := range h.parts.FindAllStringIndex(p.Text, -1) {
				out = append(out, web.Piece{Text: p.Text[done:at[0]]}, web.Piece{Text: p.Text[at[0]:at[1]], Mark: true})
				done = at[1]
			}
		}
		out = append(out, web.Piece{Text: p.Text[done:], Mark: p.Mark})
	}
	return out
}
