package markdown

import (
	"strings"
	"unicode/utf8"

	"github.com/yuin/goldmark/ast"
	gfm "github.com/yuin/goldmark/extension/ast"
	"golang.org/x/text/unicode/bidi"
)

var attrDir = []byte("dir")

// runeDirection returns "ltr" or "rtl" for a character with a strong direction, and "" for any other.
func runeDirection(r rune) string {
	switch p, _ := bidi.LookupRune(r); p.Class() {
	case bidi.L:
		return "ltr"
	case bidi.R, bidi.AL:
		return "rtl"
	}
	return ""
}

// firstDirection returns the direction of the first strong character in s, or "" if there is none.
func firstDirection(s string) string {
	for _, r := range s {
		if dir := runeDirection(r); dir != "" {
			return dir
		}
	}
	return ""
}

// hasRightToLeft reports whether a text contains a right-to-left character.
func hasRightToLeft(s string) bool {
	return strings.ContainsFunc(s, func(r rune) bool { return r >= utf8.RuneSelf && runeDirection(r) == "rtl" })
}

// setDirections gives each block under n the direction of its first strong character, and returns the direction of n.
// Code and URLs are always left to right, and do not count for the block around them.
//
// dir="auto" cannot do this for nested blocks: browsers skip the children that have a dir attribute of their own, so a
// list or a quote would never find a character.
func setDirections(n ast.Node, source []byte) (dir string) {
	switch n := n.(type) {
	case *ast.CodeSpan, *ast.CodeBlock, *ast.FencedCodeBlock, *ast.AutoLink:
		n.SetAttribute(attrDir, "ltr")
		return ""
	case *ast.Text:
		return firstDirection(literal(n.Segment.Value(source)))
	case *ast.String:
		return firstDirection(string(n.Value))
	case *ast.Link:
		if labelIsTarget(n, source) {
			n.SetAttribute(attrDir, "ltr")
			return ""
		}
	}
	for c := n.FirstChild(); c != nil; c = c.NextSibling() {
		d := setDirections(c, source)
		if dir == "" {
			dir = d
		}
	}
	if dir != "" && n.Type() == ast.TypeBlock && n.Kind() != gfm.KindTableRow && n.Kind() != gfm.KindTableHeader {
		n.SetAttribute(attrDir, dir)
	}
	return dir
}

// labelIsTarget reports whether a link shows its own URL.
func labelIsTarget(n *ast.Link, source []byte) bool {
	rest := string(n.Destination)
	for c := n.FirstChild(); c != nil; c = c.NextSibling() {
		var piece string
		switch c := c.(type) {
		case *ast.Text:
			piece = literal(c.Segment.Value(source))
		case *ast.String:
			piece = string(c.Value)
		default:
			return false
		}
		if !strings.HasPrefix(rest, piece) {
			return false
		}
		rest = rest[len(piece):]
	}
	return rest == ""
}
