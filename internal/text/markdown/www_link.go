package markdown

import (
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
)

// Names that start with "www." become links after parsing, and are found in the text without its markup. Rules read
// that same text, so markup cannot produce a link that they would take for part of a longer word.

const (
	www = "www."
	// beforeWWW has the characters that may precede such a link.
	beforeWWW = " \t\n(*~"
)

var wwwHost = regexp.MustCompile(`^www(\.[\pL\pN][\pL\pN\pM-]*){2,}(:\d+)?($|[/?#])`)

// wwwHref returns the URL of a target such as "www.example.org/a", or "" for any other target.
func wwwHref(target string) string {
	if !wwwHost.MatchString(target) {
		return ""
	}
	return web([]byte("http://" + target))
}

// A blockText is the visible text of a block.
type blockText struct {
	strings.Builder
	prose []proseRun // outside code, links and mentions
}

// A proseRun is a text node with its offsets in a blockText.
type proseRun struct {
	node       *ast.Text
	start, end int
}

// linkWWW links the names in a block and its descendants.
func linkWWW(block ast.Node, source []byte) {
	if first := block.FirstChild(); first != nil && first.Type() == ast.TypeBlock {
		for n := first; n != nil; n = n.NextSibling() {
			linkWWW(n, source)
		}
		return
	}

	var visible blockText
	visible.collect(block, source)
	searched := 0
	for _, run := range visible.prose {
		searched = run.link(visible.String(), max(searched, run.start))
	}
}

func (b *blockText) collect(parent ast.Node, source []byte) {
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		switch n := n.(type) {
		case *ast.Text:
			start := b.Len()
			b.WriteString(literal(joinText(n).Segment.Value(source)))
			b.prose = append(b.prose, proseRun{n, start, b.Len()})
			if n.SoftLineBreak() || n.HardLineBreak() {
				b.WriteByte('\n')
			}
		case *ast.String, *ast.CodeSpan, *ast.Link, *ast.AutoLink, *mention, *refusedLink:
			b.WriteString((&writer{bare: true}).renderNode(n, source))
		default:
			b.collect(n, source)
		}
	}
}

// link links the names that lie wholly within the run, from an offset on. It returns where the search continues.
func (r proseRun) link(visible string, at int) int {
	parent := r.node.Parent()
	done := r.start
	for at < r.end {
		i := strings.Index(visible[at:r.end], www)
		if i < 0 {
			break
		}

		start := at + i
		at = start + len(www)
		if !mayStartLink(visible[:start]) {
			continue
		}

		target := address(visible[start:], enclosure{})
		at = start + len(target)
		href := wwwHref(target)
		if href == "" || at > r.end || strings.HasPrefix(strings.TrimLeft(visible[at:], ".-_"), "@") {
			continue
		}

		link := ast.NewLink()
		link.Destination = []byte(target)
		link.SetAttribute(attrHref, href)
		link.AppendChild(link, verbatim(link.Destination))
		parent.InsertBefore(parent, r.node, verbatim([]byte(visible[done:start])))
		parent.InsertBefore(parent, r.node, link)
		done = at
	}

	if done > r.start {
		parent.InsertBefore(parent, r.node, verbatim([]byte(visible[done:r.end])))
		r.node.Segment.Start = r.node.Segment.Stop // the node keeps only its line break
		r.node.Segment.Padding = 0
	}
	return at
}

// mayStartLink reports whether a name that follows a text is a word of its own.
func mayStartLink(before string) bool {
	return before == "" || strings.ContainsRune(beforeWWW, lastRune(before))
}

// wwwNeedsNote reports whether a link shows its "www." target in a way that rules may not recognize, because other text
// touches the label. written is the text up to the end of the label.
func wwwNeedsNote(n *ast.Link, written string, source []byte) bool {
	target := string(n.Destination)
	if !strings.HasPrefix(target, www) {
		return false
	}
	if before := strings.TrimSuffix(written, target); before != "" && !strings.ContainsRune(" \n(", lastRune(before)) {
		return true
	}

	next, ok := n.NextSibling().(*ast.Text)
	if !ok {
		return n.NextSibling() != nil || n.Parent().Type() != ast.TypeBlock
	}
	return !endOfWord.Match(source[next.Segment.Start:])
}

var endOfWord = regexp.MustCompile(`^[).,:;!?]{0,3}\s`)
