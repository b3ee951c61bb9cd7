// Package markdown renders posts and comments: plain text, in which URLs become links, and a subset of Markdown with
// emphasis, strikethrough, spoilers, lists, quotes, code, links, tables, emoji shortcodes, thematic breaks and small
// headings. It has neither raw HTML nor images, and a newline is a line break. Unsupported syntax stays as typed.
//
// [HTML] and [Text] come from the same grammar, and both contain every word of the source, including link targets,
// link titles and the info strings of code fences. API clients get the source, so no part of it may be hidden from the
// rules, from search or from moderators.
package markdown

import (
	"sync"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"

	"ticketing/domain"
)

// Plain returns a text of either format without markup, for rules and search. Stored evidence is compared with the
// result, so a change needs a fallback like that in first_grammar.go. To show a text to people, use [Readable].
func Plain(f domain.TextFormat, text string) string {
	if f != domain.Markdown {
		return text
	}
	return Text(text)
}

// Readable is [Plain] with the markup that carries meaning: struck text stays between "~~", spoilers between "||",
// and table cells between "|". It is for the text's author and for staff. Other readers get [Covered].
func Readable(f domain.TextFormat, text string) string {
	if f != domain.Markdown {
		return text
	}
	return (&writer{readable: true}).render(theParser(), text)
}

// Both parsers are safe for concurrent use. They differ only in which bars delimit spoilers.
var (
	theParser   = sync.OnceValue(func() parser.Parser { return newParser(currentGrammar, spoilers{loose: true}) })
	rulesParser = sync.OnceValue(func() parser.Parser { return newParser(currentGrammar, spoilers{}) })
)

// A grammar is a version of the syntax. The older ones reproduce what rules got of stored content.
type grammar int

const (
	legacyGrammar grammar = iota // see legacy.go
	firstGrammar                 // see first_grammar.go
	currentGrammar
)

func newParser(g grammar, s spoilers) parser.Parser {
	blocks := []util.PrioritizedValue{
		util.Prioritized(depthLimited{numberedLists{parser.NewListParser()}}, 300),
		util.Prioritized(numberedItems{parser.NewListItemParser(), g}, 400),
		util.Prioritized(parser.NewATXHeadingParser(), 600),
		util.Prioritized(fences{parser.NewFencedCodeBlockParser(), g == legacyGrammar}, 700),
		util.Prioritized(depthLimited{parser.NewBlockquoteParser()}, 800),
		util.Prioritized(parser.NewParagraphParser(), 1000),
	}
	if g != legacyGrammar { // without a parser for indented lines, goldmark silently drops them
		blocks = append(blocks, util.Prioritized(parser.NewCodeBlockParser(), 500))
	}
	if g == currentGrammar {
		blocks = append(blocks, util.Prioritized(underlinedHeadings{parser.NewSetextHeadingParser()}, 100),
			util.Prioritized(parser.NewThematicBreakParser(), 200))
	}

	return parser.NewParser(
		parser.WithBlockParsers(blocks...),
		parser.WithInlineParsers(
			util.Prioritized(codeSpans{parser.NewCodeSpanParser()}, 100),
			util.Prioritized(links{parser.NewLinkParser(), g}, 200),
			util.Prioritized(parser.NewAutoLinkParser(), 300),
			util.Prioritized(emphasis{}, 500),
			util.Prioritized(strikethrough{}, 500),
			util.Prioritized(s, 500),
			util.Prioritized(addresses{}, 600),
			util.Prioritized(emoji{}, 700),
		),
		parser.WithParagraphTransformers(util.Prioritized(tables{s}, 200)),
	)
}

// parse returns the syntax tree, and the bytes that its segments refer to.
func parse(p parser.Parser, source string) (ast.Node, []byte) {
	// goldmark loses a one-letter info string at the end of the input unless a newline follows it.
	in := append(make([]byte, 0, len(source)+1), source...)
	if len(in) > 0 && in[len(in)-1] != '\n' {
		in = append(in, '\n')
	}
	pc := parser.NewContext()
	doc := p.Parse(text.NewReader(in), parser.WithContext(pc))
	unwrapIrregularLists(pc)
	return doc, in
}

// verbatim returns an inline node that shows s as it is.
func verbatim(s []byte) *ast.String {
	n := ast.NewString(s)
	n.SetRaw(true)
	return n
}
