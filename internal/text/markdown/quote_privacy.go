package markdown

import (
	"slices"
	"strings"

	"ticketing/domain"
)

// WithoutAttributions takes the text that rules get for a Markdown source. It removes the lines with the name and the
// link of each quoted item for which omit is true.
func WithoutAttributions(text, source string, omit func(post, item domain.ID) bool) string {
	if !MayQuote(domain.Markdown, source) {
		return text
	}

	omitted := map[string]bool{}
	for _, b := range NewOutline(domain.Markdown, source).Blocks {
		if !b.Item.IsZero() && omit(b.Post, b.Item) {
			omitted[attributionMark+b.Author] = true
			omitted[b.Link] = true
		}
	}

	if len(omitted) == 0 {
		return text
	}

	// The passages that are repeated without their asterisks can contain a name too.
	_, rendered := renderWithNotes(rulesParser(), source, Omissions{})
	text = strings.Replace(text, withJoinedWords(rendered), rendered, 1)

	lines := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool {
		return omitted[strings.Join(strings.Fields(strings.TrimPrefix(line, "> ")), " ")]
	})
	return strings.Join(lines, "\n")
}
