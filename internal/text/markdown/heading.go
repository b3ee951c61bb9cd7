package markdown

import (
	"bytes"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// underlinedHeadings parses the setext headings that have three or more hyphens. Fewer often start a signature.
type underlinedHeadings struct{ parser.BlockParser }

// Open implements [parser.BlockParser].
func (p underlinedHeadings) Open(parent ast.Node, r text.Reader, pc parser.Context) (ast.Node, parser.State) {
	line, _ := r.PeekLine()
	if !bytes.Contains(line, []byte("---")) {
		return nil, parser.NoChildren
	}

	heading, state := p.BlockParser.Open(parent, r, pc)
	if heading == nil {
		return nil, state
	}

	// Below a table, the line is a thematic break.
	above := pc.LastOpenedBlock().Node.Lines()
	for i := 1; i < above.Len(); i++ {
		if alignments(above.At(i), r.Source()) != nil {
			return nil, parser.NoChildren
		}
	}
	return heading, state
}
