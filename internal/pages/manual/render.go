package manual

import (
	"errors"
	"html/template"
	"io/fs"
	"net/url"
	"path"
	"strconv"
	"strings"
	"unicode"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/text"
)

// converter drops raw HTML. It aligns cells with an attribute, because the Content Security Policy forbids inline
// styles.
var converter = goldmark.New(goldmark.WithExtensions(extension.Strikethrough,
	extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))))

// scrollable lets keyboard users scroll wide tables and code. These tags cannot occur in text, which is escaped.
var scrollable = strings.NewReplacer("<pre>", `<pre tabindex="0">`,
	"<table>", `<div class="table" tabindex="0"><table>`, "</table>", "</table></div>")

// render converts one file to a page.
func render(files fs.FS, name string) (*Page, error) {
	source, err := fs.ReadFile(files, name)
	if err != nil {
		return nil, err
	}
	document := converter.Parser().Parse(text.NewReader(source))
	if comment, ok := document.FirstChild().(*ast.HTMLBlock); ok { // marks a generated page
		document.RemoveChild(document, comment)
	}
	if _, ok := document.FirstChild().(*ast.Heading); !ok {
		return nil, errors.New("the page does not start with a heading")
	}
	page := &Page{URL: urlOf(name), Title: plainText(document.FirstChild(), source)}
	ids := map[string]int{}
	var current *section
	for block := document.FirstChild(); block != nil; block = block.NextSibling() {
		if heading, ok := block.(*ast.Heading); ok {
			current = page.addSection(heading, plainText(heading, source), ids)
		} else {
			current.text += plainText(block, source) + " "
		}
		current.links = append(current.links, resolveLinks(block, path.Dir(name))...)
	}
	var html strings.Builder
	if err := converter.Renderer().Render(&html, source, document); err != nil {
		return nil, err
	}
	page.HTML = template.HTML(scrollable.Replace(html.String())) //nolint:gosec // rendered without raw HTML
	return page, nil
}

// addSection starts a section, and gives its heading an ID. ids counts the uses of each ID on the page.
func (p *Page) addSection(heading *ast.Heading, title string, ids map[string]int) *section {
	id := slug(title)
	ids[id]++
	if ids[id] > 1 {
		id += "-" + strconv.Itoa(ids[id]-1)
	}
	heading.SetAttributeString("id", []byte(id))
	s := &section{Heading: Heading{ID: id, Title: title}, page: p}
	p.sections = append(p.sections, s)
	if heading.Level == 2 {
		p.Headings = append(p.Headings, s.Heading)
	}
	return s
}

// slug derives a heading's ID as GitHub does, so that the same links work in the repository and in the manual.
func slug(title string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsNumber(r):
			return unicode.ToLower(r)
		}
		return -1
	}, title)
}

// resolveLinks rewrites the relative links and images below a node of a file in dir, and returns the links' URLs.
func resolveLinks(parent ast.Node, dir string) (urls []string) {
	for node := parent.FirstChild(); node != nil; {
		next := node.NextSibling()
		urls = append(urls, resolveLinks(node, dir)...)
		switch node := node.(type) {
		case *ast.Image:
			if file, _, ok := relativeTarget(node.Destination, dir); ok {
				node.Destination = []byte(urlOf(file))
			}
		case *ast.Link:
			file, fragment, ok := relativeTarget(node.Destination, dir)
			if source, outside := strings.CutPrefix(file, "../"); outside {
				replaceWithPath(node, source)
			} else if ok {
				node.Destination = []byte((&url.URL{Path: urlOf(file), Fragment: fragment}).String())
				urls = append(urls, urlOf(file))
			}
		}
		node = next
	}
	return urls
}

// relativeTarget returns the file that a relative link in dir points to.
func relativeTarget(destination []byte, dir string) (file, fragment string, ok bool) {
	u, err := url.Parse(string(destination))
	if err != nil || u.IsAbs() || u.Path == "" || path.IsAbs(u.Path) {
		return "", "", false
	}
	return path.Join(dir, u.Path), u.Fragment, true
}

// replaceWithPath turns a link to a file that the binary does not contain into text that says where the file is.
func replaceWithPath(link *ast.Link, file string) {
	parent := link.Parent()
	for link.HasChildren() {
		parent.InsertBefore(parent, link, link.FirstChild())
	}
	parent.ReplaceChild(parent, link, ast.NewString([]byte(" ("+file+" in the source code)")))
}

// plainText returns a node's text without markup, on one line.
func plainText(node ast.Node, source []byte) string {
	var b strings.Builder
	writeText(&b, node, source)
	return strings.Join(strings.Fields(b.String()), " ")
}

func writeText(b *strings.Builder, node ast.Node, source []byte) {
	switch node := node.(type) {
	case *ast.Text:
		b.Write(node.Value(source))
		if node.SoftLineBreak() || node.HardLineBreak() {
			b.WriteByte(' ')
		}
	case *ast.AutoLink:
		b.Write(node.Label(source))
	case *ast.CodeBlock, *ast.FencedCodeBlock:
		b.Write(node.Lines().Value(source))
	}
	for child := node.FirstChild(); child != nil; child = child.NextSibling() {
		writeText(b, child, source)
	}
	if node.Type() == ast.TypeBlock {
		b.WriteByte(' ')
	}
}
