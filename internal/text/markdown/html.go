package markdown

import (
	"bytes"
	"regexp"
	"strings"
	"sync"

	"github.com/microcosm-cc/bluemonday"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	gfm "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/util"
)

// rel tells search engines to ignore users' links, and denies the linked page access to window.opener.
const rel = "nofollow ugc noopener"

// HTML renders Markdown as HTML. It cannot fail, because every input is valid Markdown.
func HTML(source string) string { return renderHTML(theParser(), source) }

func renderHTML(p parser.Parser, source string) string {
	doc, in := parse(p, source)
	return renderTree(doc, in, source)
}

func renderTree(doc ast.Node, in []byte, source string) string {
	if strings.Contains(source, www) {
		linkWWW(doc, in)
	}
	if hasRightToLeft(source) { // otherwise everything inherits left to right
		setDirections(doc, in)
	}

	b := buffers.Get().(*buffer)
	defer buffers.Put(b)
	b.Reset()
	if err := theRenderer().Render(b, in, doc); err != nil {
		panic(err) // writing to a buffer cannot fail
	}
	// The sanitizer is a second line of defense, and the most expensive step. A source without these characters has
	// nothing that needs escaping, and no link other than autolinks, which start with http or https.
	if !strings.ContainsAny(source, "<&\"'\r") && !strings.Contains(source, "](") {
		return b.String()
	}
	return sanitize(b.String())
}

// buffer is a [util.BufWriter], which saves goldmark from allocating a bufio.Writer around it.
type buffer struct{ bytes.Buffer }

func (*buffer) Buffered() int { return 0 }
func (*buffer) Flush() error  { return nil }

var buffers = sync.Pool{New: func() any { return new(buffer) }}

var attrHref = []byte("href")

// allowedElements need no attributes to pass the sanitizer.
var allowedElements = []string{"p", "br", "em", "strong", "code", "pre", "blockquote", "ul", "ol", "li", "h3", "h4",
	"h5", "h6", "small", "var", "del", "table", "thead", "tbody", "tr", "th", "td", "hr"}

// policy is a sanitizer that allows only the markup that the renderer produces.
var policy = sync.OnceValue(func() *bluemonday.Policy {
	p := bluemonday.NewPolicy()
	p.AllowElements(allowedElements...)
	p.AllowAttrs("align").Matching(bluemonday.CellAlign).OnElements("th", "td")
	p.AllowAttrs("tabindex").Matching(regexp.MustCompile("^0$")).OnElements("table", "span")
	p.AllowAttrs("class").Matching(regexp.MustCompile("^spoiler$")).OnElements("span")
	p.AllowAttrs("dir").Globally()
	p.AllowAttrs("start").Matching(bluemonday.Integer).OnElements("ol")
	p.AllowAttrs("title").OnElements("a")
	p.AllowAttrs("href").Matching(regexp.MustCompile(`^((?i:https?)://|/$|/[^/\\\s])`)).OnElements("a")
	p.AllowRelativeURLs(true)
	p.AllowAttrs("rel").Matching(regexp.MustCompile("^" + rel + "$")).OnElements("a")
	p.AllowURLSchemes("http", "https")
	p.RequireParseableURLs(true)
	return p
})

var theRenderer = sync.OnceValue(func() renderer.Renderer {
	return renderer.NewRenderer(renderer.WithNodeRenderers(
		util.Prioritized(html.NewRenderer(html.WithHardWraps()), 1000),
		util.Prioritized(extension.NewStrikethroughHTMLRenderer(), 900),
		// The Content Security Policy forbids style attributes.
		util.Prioritized(extension.NewTableHTMLRenderer(
			extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute)), 900),
		util.Prioritized(customRenderer{}, 500)))
})

// customRenderer renders the nodes whose HTML differs from goldmark's default.
type customRenderer struct{}

// RegisterFuncs implements [renderer.NodeRenderer].
func (customRenderer) RegisterFuncs(r renderer.NodeRendererFuncRegisterer) {
	r.Register(ast.KindHeading, heading)
	r.Register(ast.KindLink, link)
	r.Register(ast.KindAutoLink, autoLink)
	r.Register(ast.KindFencedCodeBlock, code)
	r.Register(ast.KindCodeBlock, code)
	r.Register(gfm.KindTable, renderTable)
	r.Register(kindSpoiler, renderSpoiler)
	r.Register(kindMention, renderMention)
	r.Register(kindRefusedLink, childrenOnly)
}

// The functions below write to a [buffer], which cannot fail.

func write(w util.BufWriter, pieces ...string) {
	for _, s := range pieces {
		_, _ = w.WriteString(s)
	}
}

func writeEscaped(w util.BufWriter, b []byte) { _, _ = w.Write(util.EscapeHTML(b)) }

// endStartTag writes the node's direction, if it has one, and the closing ">".
func endStartTag(w util.BufWriter, n ast.Node) {
	if dir, ok := n.Attribute(attrDir); ok {
		write(w, ` dir="`, dir.(string), `"`)
	}
	write(w, ">")
}

func childrenOnly(util.BufWriter, []byte, ast.Node, bool) (ast.WalkStatus, error) {
	return ast.WalkContinue, nil
}

// heading renders a heading as h3 to h6, below the levels that the page itself uses.
func heading(w util.BufWriter, _ []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	tag := [...]string{"h3", "h4", "h5", "h6"}[min(n.(*ast.Heading).Level-1, 3)]
	if entering {
		write(w, "<", tag)
		endStartTag(w, n)
	} else {
		write(w, "</", tag, ">\n")
	}
	return ast.WalkContinue, nil
}

func link(w util.BufWriter, _ []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	if entering {
		href, _ := n.Attribute(attrHref)
		open(w, n, href.(string), n.(*ast.Link).Title)
	} else {
		write(w, "</a>")
	}
	return ast.WalkContinue, nil
}

func open(w util.BufWriter, n ast.Node, href string, title []byte) {
	write(w, `<a href="`)
	writeEscaped(w, util.StringToReadOnlyBytes(href))
	if len(title) > 0 {
		write(w, `" title="`)
		writeEscaped(w, title)
	}
	write(w, `" rel="`+rel+`"`)
	endStartTag(w, n)
}

func autoLink(w util.BufWriter, source []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	label := n.(*ast.AutoLink).Label(source)
	href := web(label)
	if href != "" {
		open(w, n, href, nil)
	}
	writeEscaped(w, label)
	if href != "" {
		write(w, "</a>")
	}
	return ast.WalkContinue, nil
}

// code writes a code block. The info string of a fence becomes its caption.
func code(w util.BufWriter, source []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	write(w, "<pre")
	endStartTag(w, n)
	if info := infoString(n, source); len(info) > 0 {
		write(w, "<small>")
		writeEscaped(w, info)
		write(w, "</small>\n")
	}
	write(w, "<code>")
	writeEscaped(w, n.Lines().Value(source))
	write(w, "</code></pre>\n")
	return ast.WalkContinue, nil
}

// infoString returns the text after the opening fence of a code block, usually the name of a language.
func infoString(n ast.Node, source []byte) []byte {
	if fenced, ok := n.(*ast.FencedCodeBlock); ok && fenced.Info != nil {
		return fenced.Info.Segment.Value(source)
	}
	return nil
}
