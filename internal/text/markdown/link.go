package markdown

import (
	"bytes"
	"cmp"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// links parses links, and images as links. It stops trying after maxBrokenLinks failures.
type links struct {
	parser.InlineParser
	grammar grammar
}

// refusedLink is a link that leads neither to the web nor to this site. Its children spell it as it was typed.
type refusedLink struct{ ast.BaseInline }

var kindRefusedLink = ast.NewNodeKind("RefusedLink")

// Kind implements [ast.Node].
func (*refusedLink) Kind() ast.NodeKind { return kindRefusedLink }

// Dump implements [ast.Node].
func (n *refusedLink) Dump(source []byte, level int) { ast.DumpHelper(n, source, level, nil, nil) }

// Parse implements [parser.InlineParser].
func (l links) Parse(parent ast.Node, r text.Reader, pc parser.Context) ast.Node {
	if broken, _ := pc.Get(brokenKey).(int); broken >= maxBrokenLinks {
		return nil
	}
	line, _ := r.PeekLine()
	expensive := len(line) > 1 && line[0] == ']' && (line[1] == '(' || line[1] == '[')
	switch n := l.InlineParser.Parse(parent, r, pc).(type) {
	case nil:
		if expensive {
			spent(pc, brokenKey)
		}
		return nil
	case *ast.Link:
		return l.link(n, "[", n.Destination, n.Title)
	case *ast.Image:
		return l.link(n, "![", n.Destination, n.Title)
	default:
		return n
	}
}

// link returns the node for a parsed link or image, whose children are its label. The destination and title of a
// returned [ast.Link] are unescaped, and its href attribute is safe to use.
func (l links) link(parsed ast.Node, opener string, destination, title []byte) ast.Node {
	target := unescape(destination)
	href := web(target)
	if href == "" && l.grammar == currentGrammar {
		href = localHref(target)
		if parsed.HasChildren() { // otherwise the text for rules could be longer than the source
			href = cmp.Or(href, wwwHref(string(target)))
		}
	}

	if href == "" {
		n := moveChildren(&refusedLink{}, parsed)
		if l.grammar != legacyGrammar {
			closer := append([]byte("]("), target...)
			if len(title) > 0 {
				closer = append(append(append(closer, ` "`...), unescape(title)...), '"')
			}
			prepend(n, verbatim([]byte(opener)))
			n.AppendChild(n, verbatim(append(closer, ')')))
		}
		return n
	}
	n := ast.NewLink()
	n.Destination = target
	n.SetAttribute(attrHref, href)
	if l.grammar != legacyGrammar {
		n.Title = unescape(title)
	}
	moveChildren(n, parsed)
	if !n.HasChildren() {
		n.AppendChild(n, verbatim(target))
	}
	return n
}

// CloseBlock implements [parser.CloseBlocker].
func (l links) CloseBlock(parent ast.Node, r text.Reader, pc parser.Context) {
	l.InlineParser.(parser.CloseBlocker).CloseBlock(parent, r, pc)
}

// unescape resolves the backslash escapes and character references in a link's destination or title.
func unescape(b []byte) []byte {
	if !bytes.ContainsAny(b, `\&`) {
		return b
	}
	return util.UnescapePunctuations(util.ResolveNumericReferences(util.ResolveEntityNames(b)))
}

// moveChildren appends the children of from to those of to, and returns to.
func moveChildren(to, from ast.Node) ast.Node {
	for c := from.FirstChild(); c != nil; c = from.FirstChild() {
		to.AppendChild(to, c)
	}
	return to
}

func prepend(parent, child ast.Node) {
	if first := parent.FirstChild(); first != nil {
		parent.InsertBefore(parent, first, child)
	} else {
		parent.AppendChild(parent, child)
	}
}
