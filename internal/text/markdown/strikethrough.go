package markdown

import (
	"github.com/yuin/goldmark/ast"
	gfm "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// strikethrough parses ~~text~~. Unlike goldmark's extension, it leaves single tildes alone, as in "3~5 or 7~9".
type strikethrough struct{}

// Trigger implements [parser.InlineParser].
func (strikethrough) Trigger() []byte { return []byte{'~'} }

// IsDelimiter implements [parser.DelimiterProcessor].
func (strikethrough) IsDelimiter(b byte) bool { return b == '~' }

// CanOpenCloser implements [parser.DelimiterProcessor].
func (strikethrough) CanOpenCloser(opener, closer *parser.Delimiter) bool {
	return opener.Char == closer.Char
}

// OnMatch implements [parser.DelimiterProcessor].
func (strikethrough) OnMatch(int) ast.Node { return gfm.NewStrikethrough() }

// Parse implements [parser.InlineParser].
func (s strikethrough) Parse(_ ast.Node, r text.Reader, pc parser.Context) ast.Node {
	return parsePair(s, r, pc)
}

// parsePair parses a delimiter of exactly two characters.
func parsePair(p parser.DelimiterProcessor, r text.Reader, pc parser.Context) ast.Node {
	before := r.PrecendingCharacter()
	line, at := r.PeekLine()
	if before == rune(line[0]) {
		return nil
	}
	d := parser.ScanDelimiter(line, before, 2, p)
	if d == nil || d.Length != 2 || spent(pc, emphasisKey) >= maxEmphasis {
		return nil
	}
	d.Segment = at.WithStop(at.Start + d.Length)
	r.Advance(d.Length)
	pc.PushDelimiter(d)
	return d
}
