// Package hypertext converts HTML comments from other platforms to the Markdown subset that package markdown renders.
// Markup outside that subset becomes equivalent text: a table becomes lines with vertical bars, <del> becomes ~~text~~,
// and <sup> becomes superscript digits or ^(text). Line breaks are preserved, because many platforms store them instead
// of tags.
package hypertext

import (
	"regexp"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// Convert returns Markdown if the source has markup that needs it, and otherwise plain text without escapes.
func Convert(source string) (text string, isMarkdown bool) {
	root := parse(source)
	var plain converter
	text = plain.blocks(root)
	if !plain.sawMarkup {
		return text, false
	}
	return (&converter{markdown: true}).blocks(root), true
}

// ConvertRendered is [Convert] for the output of a Markdown renderer. It always returns Markdown, and also keeps
// thematic breaks and the languages of code blocks.
func ConvertRendered(source string) string {
	return (&converter{markdown: true, rendered: true}).blocks(parse(source))
}

// Text returns plain text, for names and titles.
func Text(source string) string {
	if !strings.ContainsAny(source, "<&") {
		return source
	}
	return new(converter).blocks(parse(source))
}

// maxNesting bounds the depth of quotes, lists and tables. Deeper ones become paragraphs.
const maxNesting = 6

type converter struct {
	markdown   bool // write Markdown rather than plain text
	rendered   bool // see [ConvertRendered]
	sawMarkup  bool // something would be lost in plain text
	depth      int
	inLine     bool // inside a heading, cell or span, which cannot contain blocks
	inLink     bool
	inEmphasis bool
}

// flow collects a sequence of blocks.
type flow struct {
	blocks  []string
	inline  strings.Builder // the text since the last block
	lastEnd string          // the delimiter after the numbers of the last block, if it is a numbered list
}

// blocks converts the children of a node.
func (c *converter) blocks(n *html.Node) string {
	var f flow
	c.children(&f, n)
	c.endParagraph(&f)
	return strings.Join(f.blocks, "\n\n")
}

func (c *converter) children(f *flow, n *html.Node) {
	for child := range n.ChildNodes() {
		c.node(f, child)
	}
}

func (c *converter) node(f *flow, n *html.Node) {
	switch {
	case n.Type == html.TextNode:
		text := n.Data
		if n.PrevSibling != nil && n.PrevSibling.DataAtom == atom.Br {
			text = strings.TrimPrefix(text, "\n")
		}
		f.inline.WriteString(c.escape(text))
	case n.Type != html.ElementNode || hidden(n):
	case !isBlock(n):
		c.inlineElement(f, n)
	default:
		c.endParagraph(f)
		if c.inLine || c.depth >= maxNesting || !c.structure(f, n) {
			c.children(f, n)
			c.endParagraph(f)
		}
	}
}

var blankLines = regexp.MustCompile(`\n{2,}`)

// endParagraph turns the pending text into blocks.
func (c *converter) endParagraph(f *flow) {
	lines := strings.Split(f.inline.String(), "\n")
	f.inline.Reset()
	for i, line := range lines {
		lines[i] = strings.TrimSpace(line)
		if c.markdown && !c.inLine {
			lines[i] = escapeLineStart(lines[i])
		}
	}
	f.add(blankLines.ReplaceAllString(strings.Trim(strings.Join(lines, "\n"), "\n"), "\n\n"))
}

func (f *flow) add(block string) {
	if block != "" {
		f.blocks = append(f.blocks, block)
		f.lastEnd = ""
	}
}

// structure converts a block element that is more than a paragraph, and reports whether n is one.
func (c *converter) structure(f *flow, n *html.Node) bool {
	c.depth++
	defer func() { c.depth-- }()
	switch n.DataAtom {
	case atom.Blockquote:
		f.add(prefixLines(c.blocks(n), "> ", "> "))
	case atom.Ul, atom.Ol:
		c.list(f, n)
	case atom.Li: // outside a list
		f.add(prefixLines(c.blocks(n), "- ", "  "))
	case atom.Pre:
		f.add(c.codeBlock(rawText(n), c.codeLanguage(n)))
	case atom.Hr:
		if !c.rendered {
			return false
		}
		f.add("***")
	case atom.H1, atom.H2, atom.H3, atom.H4, atom.H5, atom.H6:
		f.add(c.heading(n))
	case atom.Table:
		c.table(f, n)
		c.endParagraph(f)
		return true
	default:
		return false
	}
	c.sawMarkup = true
	return true
}

func prefixLines(text, first, others string) string {
	if text == "" {
		return ""
	}
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i], first = first+line, others
		if line == "" {
			lines[i] = strings.TrimRight(lines[i], " ")
		}
	}
	return strings.Join(lines, "\n")
}

func (c *converter) heading(n *html.Node) string {
	text := c.line(n)
	if text == "" || !c.markdown {
		return text
	}
	if strings.HasSuffix(text, "#") { // would be read as the heading's closing mark
		text = text[:len(text)-1] + `\#`
	}
	return strings.Repeat("#", int(n.Data[1]-'0')) + " " + text
}

var languageClass = regexp.MustCompile(`^language-[\w+#.-]+$`)

// codeLanguage returns the language that a renderer has recorded for a <pre> element, or "".
func (c *converter) codeLanguage(pre *html.Node) string {
	if !c.rendered || pre.FirstChild == nil {
		return ""
	}
	return strings.TrimPrefix(languageClass.FindString(attribute(pre.FirstChild, "class")), "language-")
}

func (c *converter) codeBlock(code, language string) string {
	if code = strings.Trim(code, "\n"); !c.markdown || strings.TrimSpace(code) == "" {
		return strings.TrimSpace(code)
	}
	fence := strings.Repeat("`", max(3, longestBackticks(code)+1))
	return fence + language + "\n" + code + "\n" + fence
}

// table writes each row as a line, with bars between the cells.
func (c *converter) table(f *flow, n *html.Node) {
	for child := range n.ChildNodes() {
		switch {
		case child.Type != html.ElementNode || hidden(child):
		case child.DataAtom == atom.Caption:
			f.inline.WriteString(c.line(child) + "\n")
		case child.DataAtom != atom.Tr:
			c.table(f, child)
		default:
			var cells []string
			for cell := range child.ChildNodes() {
				if cell.Type == html.ElementNode && !hidden(cell) {
					cells = append(cells, c.line(cell))
				}
			}
			f.inline.WriteString(strings.Join(cells, " | ") + "\n")
		}
	}
}
