package markdown

import (
	"bytes"
	"strings"
	"sync"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/text"
)

// maxCommonMarkCost limits a text's length times its number of delimiters, to which the worst parsing time is
// proportional.
const maxCommonMarkCost = 1 << 26

// maxTargetGrowth limits how much a text can grow by referring to one long link many times.
const maxTargetGrowth = 8

// commonMark leaves tables, strikethrough and emoji shortcodes as text, so they survive a conversion back to Markdown.
var commonMark = sync.OnceValue(func() goldmark.Markdown {
	blocks := parser.DefaultBlockParsers()
	for i := range blocks {
		if p := blocks[i].Value.(parser.BlockParser); p == parser.NewListParser() || p == parser.NewBlockquoteParser() {
			blocks[i].Value = depthLimited{p}
		}
	}

	return goldmark.New(
		goldmark.WithParser(parser.NewParser(
			parser.WithBlockParsers(blocks...),
			parser.WithInlineParsers(parser.DefaultInlineParsers()...),
			parser.WithParagraphTransformers(parser.DefaultParagraphTransformers()...),
		)),
		goldmark.WithExtensions(extension.Linkify),
		goldmark.WithRendererOptions(html.WithUnsafe()),
	)
})

// RenderForeign renders another system's Markdown as CommonMark, if it has syntax that [HTML] would show as typed: raw
// HTML, images from the web, reference links or headings that are underlined with "=". For other texts, and those that
// are too expensive to parse, ok is false. The result is not sanitized, and must never be sent to a browser.
func RenderForeign(source string) (unsafeHTML string, ok bool) {
	delimiters := 0
	for _, delimiter := range "[<*_`" {
		delimiters += strings.Count(source, string(delimiter))
	}
	if delimiters*len(source) > maxCommonMarkCost {
		return "", false
	}

	in := []byte(unixLines(source) + "\n")
	doc := commonMark().Parser().Parse(text.NewReader(in))
	if !hasForeignSyntax(doc, in) || targetBytes(doc) > maxTargetGrowth*len(in) {
		return "", false
	}

	var out strings.Builder
	err := commonMark().Renderer().Render(&out, in, doc)
	return out.String(), err == nil
}

func hasForeignSyntax(n ast.Node, source []byte) bool {
	found := false
	switch n := n.(type) {
	case *ast.RawHTML, *ast.HTMLBlock:
		found = true
	case *ast.Image:
		found = bytes.Contains(n.Destination, []byte("//"))
	case *ast.Link:
		found = n.Reference != nil
	case *ast.Heading:
		found = n.Level == 1 && bytes.Contains(source, []byte("\n="))
	}

	for child := n.FirstChild(); child != nil && !found; child = child.NextSibling() {
		found = hasForeignSyntax(child, source)
	}
	return found
}

// targetBytes returns the size of the destinations and titles of all links and images in a tree.
func targetBytes(n ast.Node) (size int) {
	switch n := n.(type) {
	case *ast.Image:
		size = len(n.Destination) + len(n.Title)
	case *ast.Link:
		size = len(n.Destination) + len(n.Title)
	}

	for child := n.FirstChild(); child != nil; child = child.NextSibling() {
		size += targetBytes(child)
	}
	return size
}
