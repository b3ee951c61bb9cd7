package markdown

import (
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// What would cost more than its length is not read as Markdown any more from some number on, and stays as it was typed.
// TestDearTexts has the texts that need these bounds.
const (
	mostDeep     = 16  // quotes, lists and their items in each other
	mostEmphasis = 800 // runs of asterisks, underscores or tildes in a text
	mostBroken   = 40  // what begins like a link and is none
)

var (
	emphasisKey = parser.NewContextKey()
	brokenKey   = parser.NewContextKey()
)

// spent counts one more of what the key stands for.
func spent(pc parser.Context, key parser.ContextKey) int {
	n, _ := pc.Get(key).(int)
	pc.Set(key, n+1)
	return n
}

// shallow opens no block that is too deep in others.
type shallow struct{ parser.BlockParser }

func (s shallow) Open(parent ast.Node, r text.Reader, pc parser.Context) (ast.Node, parser.State) {
	line, at := r.Position()
	node, state := s.BlockParser.Open(parent, r, pc)
	depth := 0
	for n := parent; n != nil; n = n.Parent() {
		depth++
	}
	if node == nil || depth <= mostDeep {
		return node, state
	}
	r.SetPosition(line, at)
	return nil, parser.NoChildren
}
