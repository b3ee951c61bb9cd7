package markdown

import (
	"strings"
	"sync"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// Content that was stored under cluster format 5 may have been approved without parts of its source: indented blocks
// and what follows them, link titles, link targets that are not web URLs, and the info strings of code fences. Until
// the cluster has re-evaluated that content, pages leave those parts out.

var legacyParser = sync.OnceValue(func() parser.Parser { return newParser(legacyGrammar, spoilers{}) })

// LegacyHTML is [HTML] without the parts that an earlier release did not evaluate.
func LegacyHTML(source string) string { return renderHTML(legacyParser(), source) }

// LegacyText is [Text] without the parts that an earlier release did not evaluate.
func LegacyText(source string) string { return renderText(legacyParser(), source) }

// LegacyWords is [Words] without the parts that an earlier release did not evaluate.
func LegacyWords(source string) string { return renderWords(legacyParser(), source) }

// LegacyCoveredHTML is [CoveredHTML] without the parts that an earlier release did not evaluate.
func LegacyCoveredHTML(source string) string { return renderCoveredHTML(legacyParser(), source) }

// MayHaveHiddenText is a fast filter for [HasHiddenText], with no false negatives.
func MayHaveHiddenText(source string) bool {
	for _, syntax := range [...]string{"    ", "\t", "](", "```", "~~~"} {
		if strings.Contains(source, syntax) {
			return true
		}
	}
	return false
}

// HasHiddenText reports whether the source has parts that an earlier release did not evaluate.
func HasHiddenText(source string) bool {
	return MayHaveHiddenText(source) && LegacyText(source) != renderText(firstRulesParser(), source)
}

// fences parses fenced code blocks.
type fences struct {
	parser.BlockParser
	legacy bool // drop info strings
}

// Open implements [parser.BlockParser].
func (f fences) Open(parent ast.Node, r text.Reader, pc parser.Context) (ast.Node, parser.State) {
	n, state := f.BlockParser.Open(parent, r, pc)
	if code, ok := n.(*ast.FencedCodeBlock); ok && f.legacy {
		code.Info = nil
	}
	return n, state
}
