package markdown

import (
	"regexp"
	"strings"
	"sync"

	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/util"
)

// inlineParser knows paragraphs, links, emphasis and code spans. Lists, quotes and headings stay as typed.
var inlineParser = sync.OnceValue(func() parser.Parser {
	return parser.NewParser(
		parser.WithBlockParsers(util.Prioritized(parser.NewParagraphParser(), 1000)),
		parser.WithInlineParsers(
			util.Prioritized(codeSpans{parser.NewCodeSpanParser()}, 100),
			util.Prioritized(links{parser.NewLinkParser(), currentGrammar}, 200),
			util.Prioritized(parser.NewAutoLinkParser(), 300),
			util.Prioritized(emphasis{}, 500),
			util.Prioritized(strikethrough{}, 500),
			util.Prioritized(addresses{}, 600),
		),
	)
})

var (
	indentation    = regexp.MustCompile(`(?m)^[ \t\r]+`) // the parser would drop an indented paragraph
	paragraphBreak = regexp.MustCompile(`</p>\n<p( [^>]*)?>`)
	paragraphTag   = regexp.MustCompile(`</?p( [^>]*)?>`)
)

// InlineHTML renders a short message with its links, emphasis and line breaks. The result has no block elements and no
// newlines, so it can be part of a sentence.
func InlineHTML(source string) string {
	html := renderHTML(inlineParser(), indentation.ReplaceAllString(source, ""))
	html = paragraphTag.ReplaceAllString(paragraphBreak.ReplaceAllString(html, "<br><br>"), "")
	return strings.ReplaceAll(strings.TrimSpace(html), "<br>\n", "<br>")
}

// InlineForEmail is the plain text of [InlineHTML], in which every link has its absolute address.
func InlineForEmail(source, home string) string {
	doc, in := parse(inlineParser(), indentation.ReplaceAllString(source, ""))
	return (&writer{readable: true, cover: true, home: home}).renderNode(doc, in)
}
