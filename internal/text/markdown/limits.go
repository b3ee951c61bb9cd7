package markdown

import (
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// Limits on constructs that take more than linear time to parse. Beyond a limit, the markup is kept as literal text.
// TestDearTexts has the inputs that require these limits.
const (
	maxDepth       = 16  // nesting depth of quotes, lists and list items
	maxEmphasis    = 800 // runs of asterisks, underscores or tildes in a text
	maxBrokenLinks = 40  // failed attempts to parse a link
)

var (
	emphasisKey = parser.NewContextKey()
	brokenKey   = parser.NewContextKey()
)

// spent increments the counter under key, and returns its previous value.
func spent(pc parser.Context, key parser.ContextKey) int {
	n, _ := pc.Get(key).(int)
	pc.Set(key, n+1)
	return n
}

// depthLimited is a block parser that opens no blocks beyond maxDepth.
type depthLimited struct{ parser.BlockParser }

func (s depthLimited) Open(parent ast.Node, r text.Reader, pc parser.Context) (ast.Node, parser.State) {
	line, at := r.Position()
	node, state := s.BlockParser.Open(parent, r, pc)
	depth := 0
	for n := parent; n != nil; n = n.Parent() {
		depth++
	}
	if node == nil || depth <= maxDepth {
		return node, state
	}
	r.SetPosition(line, at)
	return nil, parser.NoChildren
}
