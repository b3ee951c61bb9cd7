package markdown

import (
	"bytes"
	"strconv"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// CommonMark renumbers ordered lists, which turns the dates "3. Mai" and "7. Juni" into "3. Mai" and "4. Juni". Here a
// list stays a list only if that shows the numbers that were typed, or if every number is 1 and the items are
// not dates.

var (
	attrMarker      = []byte("marker") // of an item in an ordered list, such as "7."
	attrDate        = []byte("date")   // of an item numbered 1, in the current grammar: whether a month follows
	attrMonth       = []byte("month")  // of an item with any number, in the current grammar, if a month follows
	orderedListsKey = parser.NewContextKey()
)

// numberedLists collects the ordered lists of a document.
type numberedLists struct{ parser.BlockParser }

// Open implements [parser.BlockParser].
func (p numberedLists) Open(parent ast.Node, r text.Reader, pc parser.Context) (ast.Node, parser.State) {
	n, state := p.BlockParser.Open(parent, r, pc)
	if list, ok := n.(*ast.List); ok && list.IsOrdered() {
		lists, _ := pc.Get(orderedListsKey).([]*ast.List)
		pc.Set(orderedListsKey, append(lists, list))
	}
	return n, state
}

// numberedItems records the marker of each item in an ordered list.
type numberedItems struct {
	parser.BlockParser
	grammar grammar
}

// Open implements [parser.BlockParser].
func (p numberedItems) Open(parent ast.Node, r text.Reader, pc parser.Context) (ast.Node, parser.State) {
	line, _ := r.PeekLine()
	n, state := p.BlockParser.Open(parent, r, pc)
	if list, ok := parent.(*ast.List); n != nil && ok && list.IsOrdered() {
		line = bytes.TrimLeft(line, " ")
		n.SetAttribute(attrMarker, string(line[:bytes.IndexByte(line, list.Marker)+1]))
		if rest, isOne := bytes.CutPrefix(line, []byte{'1', list.Marker}); isOne && p.grammar == currentGrammar {
			n.SetAttribute(attrDate, list.Marker == '.' && startsWithMonth(rest))
		}
		if list.Marker == '.' && p.grammar == currentGrammar && startsWithMonth(line[len(marker(n)):]) {
			n.SetAttribute(attrMonth, true)
		}
	}
	return n, state
}

// marker returns the marker of an item in an ordered list, and "" for other nodes.
func marker(item ast.Node) string {
	m, _ := item.Attribute(attrMarker)
	s, _ := m.(string)
	return s
}

// unwrapIrregularLists replaces each ordered list that consists of dates, or that neither counts up nor repeats 1, by
// its content, with the markers as text.
func unwrapIrregularLists(pc parser.Context) {
	lists, _ := pc.Get(orderedListsKey).([]*ast.List)
	for _, list := range lists {
		if isDates(list) {
			unwrap(list)
			continue
		}
		if repeatsOne(list) {
			continue
		}

		number := list.Start
		for item := list.FirstChild(); item != nil; item = item.NextSibling() {
			if m := marker(item); m != strconv.Itoa(number)+string(list.Marker) {
				unwrap(list)
				break
			}
			number++
		}
	}
}

// isDates reports whether every item of a list is one paragraph that starts with a month.
func isDates(list *ast.List) bool {
	for item := list.FirstChild(); item != nil; item = item.NextSibling() {
		_, hasMonth := item.Attribute(attrMonth)
		if !hasMonth || item.ChildCount() != 1 {
			return false
		}
		if kind := item.FirstChild().Kind(); kind != ast.KindParagraph && kind != ast.KindTextBlock {
			return false
		}
	}
	return list.HasChildren()
}

// repeatsOne reports whether a list leaves the counting to the renderer. One month does not make it a list of dates,
// because an item can start with "May I".
func repeatsOne(list *ast.List) bool {
	dates := 0
	for item := list.FirstChild(); item != nil; item = item.NextSibling() {
		isDate, isOne := item.Attribute(attrDate)
		if !isOne {
			return false
		}
		if isDate.(bool) {
			dates++
		}
	}

	// The first grammar moved such a list's quotes to the top level, and only there do they stay verified.
	return dates < 2 && len(allBlockQuotes(list)) == 0
}

func unwrap(list *ast.List) {
	parent := list.Parent()
	var lines *ast.Paragraph // takes the next item, unless another block came between
	for item := list.FirstChild(); item != nil; item = item.NextSibling() {
		if lines == nil || !list.IsTight {
			lines = ast.NewParagraph()
			lines.Lines().Append(text.NewSegment(item.Pos(), item.Pos())) // for lineOf
			parent.InsertBefore(parent, list, lines)
		} else {
			lineBreak := ast.NewText()
			lineBreak.SetSoftLineBreak(true)
			lines.AppendChild(lines, lineBreak)
		}
		start := marker(item)
		first := item.FirstChild()
		if first != nil && (first.Kind() == ast.KindParagraph || first.Kind() == ast.KindTextBlock) {
			lines.AppendChild(lines, verbatim([]byte(start+" ")))
			moveChildren(lines, first)
			item.RemoveChild(item, first)
		} else {
			lines.AppendChild(lines, verbatim([]byte(start)))
		}
		for c := item.FirstChild(); c != nil; c = item.FirstChild() {
			parent.InsertBefore(parent, list, c)
			lines = nil
		}
	}
	parent.RemoveChild(parent, list)
}
