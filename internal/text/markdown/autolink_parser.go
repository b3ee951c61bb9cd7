package markdown

import (
	"bytes"
	"net/url"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// addresses is an inline parser that links the same URLs that [Parts] finds in plain text. It is triggered by the
// colon, so the scheme is at the end of the preceding text node.
type addresses struct{}

// Trigger implements [parser.InlineParser].
func (addresses) Trigger() []byte { return []byte{':'} }

// Parse implements [parser.InlineParser].
func (addresses) Parse(parent ast.Node, r text.Reader, pc parser.Context) ast.Node {
	line, at := r.PeekLine()
	before, ok := parent.LastChild().(*ast.Text)
	if !ok || before.Segment.Stop != at.Start || pc.IsInLinkLabel() || !bytes.HasPrefix(line, []byte("://")) {
		return nil
	}
	word := before.Segment.Value(r.Source())
	// Include the character before the scheme, which has up to four bytes.
	n := len(scheme(string(word[max(0, len(word)-len("xhttps")-3):])))
	if n == 0 {
		return nil
	}
	end := len(address(util.BytesToReadOnlyString(line[len("://"):]), openEmphasis(pc)))
	if end == 0 {
		return nil
	}
	before.Segment = before.Segment.WithStop(at.Start - n)
	r.Advance(len("://") + end)
	return ast.NewAutoLink(ast.AutoLinkURL,
		ast.NewTextSegment(text.NewSegment(at.Start-n, at.Start+len("://")+end)))
}

// web returns an escaped URL for use in a link. It returns "" if the URL is not HTTP or HTTPS, or obscures its host.
func web(address []byte) string {
	href := string(util.URLEscape(address, false))
	if bytes.HasPrefix(hostOf(address), []byte("[")) { // an IPv6 address keeps its brackets
		href = strings.Replace(strings.Replace(href, "%5B", "[", 1), "%5D", "]", 1)
	}
	u, err := url.Parse(href)
	if err != nil || (u.Scheme != "http" && u.Scheme != "https") || u.Hostname() == "" ||
		bytes.Contains(hostOf(address), []byte("%")) {
		return ""
	}
	return href
}

// hostOf returns the part of a URL between the scheme and the path.
func hostOf(address []byte) []byte {
	_, rest, _ := bytes.Cut(address, []byte("://"))
	if end := bytes.IndexAny(rest, "/?#"); end >= 0 {
		rest = rest[:end]
	}
	return rest
}
