package markdown

import (
	"bytes"
	"cmp"
	stdhtml "html"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	gfm "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer/html"

	"ticketing/domain"
)

// Text returns a Markdown text without markup, so a word that markup splits is whole. Quotes start with "> " and list
// items with "- " or their number. A table has one line per row, with spaces between cells. Link targets and titles
// follow at the end, unless the label shows them. The result has at most one character more than the source.
func Text(source string) string { return renderText(rulesParser(), source) }

// ForSearch is [Plain] without the URLs in the attributions of quoted items.
func ForSearch(f domain.TextFormat, text string) string {
	if !MayQuote(f, text) {
		return Plain(f, text)
	}

	doc, in := parse(rulesParser(), text)
	w := writer{notes: cutItemAttributions(doc, in)}
	return w.renderNode(doc, in)
}

// Words returns only the prose of a Markdown text, on one line: no list or quote markers, link targets, link titles or
// info strings, and no text of spoilers. It marks struck text and table cells like [Readable]. It is for previews, and
// rules need [Text].
func Words(source string) string { return renderWords(theParser(), source) }

// Summary is [Readable] for excerpts that members see: without the text of spoilers, and the attributions of quotes.
func Summary(f domain.TextFormat, text string) string {
	if f != domain.Markdown {
		return text
	}
	doc, in := parse(theParser(), text)
	for _, quote := range blockQuotes(doc) {
		cutAttribution(quote, in)
	}
	return (&writer{readable: true, cover: true}).renderNode(doc, in)
}

// Answer is [Summary] without the text's quotes, unless it has nothing else.
func Answer(f domain.TextFormat, text string) string {
	if f != domain.Markdown || len(Quotes(text)) == 0 {
		return Summary(f, text)
	}
	doc, in := parse(theParser(), text)
	for _, quote := range blockQuotes(doc) {
		doc.RemoveChild(doc, quote)
	}
	return (&writer{readable: true, cover: true}).renderNode(doc, in)
}

func renderWords(p parser.Parser, source string) string {
	return strings.Join(strings.Fields((&writer{bare: true, readable: true, cover: true}).render(p, source)), " ")
}

func renderText(p parser.Parser, source string) string { return new(writer).render(p, source) }

func (w *writer) render(p parser.Parser, source string) string {
	doc, in := parse(p, source)
	w.out.Grow(len(in))
	return w.renderNode(doc, in)
}

func (w *writer) renderNode(n ast.Node, in []byte) string {
	w.source = in
	if err := ast.Walk(n, w.visit); err != nil {
		panic(err) // visit never returns an error
	}
	w.bodySize = w.out.Len()
	for i, note := range w.notes {
		if !slices.Contains(w.notes[:i], note) {
			w.newlines = 1
			w.say(note)
		}
	}
	return w.out.String()
}

type writer struct {
	bare     bool   // see Words
	readable bool   // see Readable
	cover    bool   // replace the text of spoilers
	markCode bool   // see ForRules
	inCell   bool   // of a table, and readable is set
	home     string // precedes the targets of local links
	source   []byte
	out      strings.Builder
	newlines int      // to write before the next text
	space    bool     // a table cell has started, and has no text yet
	numbers  string   // markers of the ordered items that have no text yet
	mark     string   // the marker of a quote or list item that has no text yet
	notes    []string // link targets and titles
	bodySize int      // the bytes of the result that precede the notes
}

func (w *writer) say(s string) {
	if s == "" {
		return
	}
	if w.out.Len() > 0 {
		w.out.WriteString("\n\n"[:w.newlines])
		if w.space && w.newlines == 0 {
			w.out.WriteByte(' ')
		}
	}
	if !w.bare {
		w.out.WriteString(cmp.Or(w.numbers, w.mark))
	}
	if w.inCell {
		s = strings.ReplaceAll(s, "|", `\|`)
	}
	w.out.WriteString(s)
	w.newlines = 0
	w.space = false
	w.numbers = ""
	w.mark = ""
}

// separateBlock starts a new line, and leaves a blank line between two paragraphs.
func (w *writer) separateBlock(n ast.Node) {
	w.newlines = 1
	if before := n.PreviousSibling(); before != nil && ast.IsParagraph(n) && ast.IsParagraph(before) {
		w.newlines = 2
	}
}

func (w *writer) visit(n ast.Node, entering bool) (ast.WalkStatus, error) {
	if n.Kind() == kindSpoiler && w.cover {
		if entering {
			w.say(spoilerMask)
		}
		return ast.WalkSkipChildren, nil
	}
	if w.readable {
		w.delimit(n, entering)
	}
	if !entering {
		if !w.bare {
			w.leave(n)
		}
		return ast.WalkContinue, nil
	}
	switch n := n.(type) {
	case *ast.Blockquote:
		w.mark = "> "
	case *ast.ListItem:
		w.mark = "- "
		if marker(n) != "" {
			w.numbers += marker(n) + " "
		}
	case *ast.Paragraph, *ast.TextBlock, *ast.Heading, *gfm.TableHeader, *gfm.TableRow:
		w.separateBlock(n)
	case *ast.ThematicBreak:
		if !w.bare {
			w.separateBlock(n)
			w.say("---")
		}
	case *gfm.TableCell:
		w.space = true
	case *ast.FencedCodeBlock, *ast.CodeBlock:
		w.code(n)
	case *ast.CodeSpan:
		w.codeSpan(n)
		return ast.WalkSkipChildren, nil
	case *ast.AutoLink:
		w.say(string(n.Label(w.source)))
	case *ast.String:
		w.say(string(n.Value))
	case *ast.Text:
		w.say(literal(n.Segment.Value(w.source)))
		if n.SoftLineBreak() || n.HardLineBreak() {
			w.newlines = 1
		}
	}
	return ast.WalkContinue, nil
}

// delimit writes the markup around struck text, spoilers and table cells.
func (w *writer) delimit(n ast.Node, entering bool) {
	switch n.(type) {
	case *gfm.Strikethrough:
		w.say("~~")
	case *spoiler:
		w.say("||")
	case *gfm.TableCell:
		w.inCell = false
		if !entering || n.PreviousSibling() == nil {
			w.space = !entering
			w.say("|")
		}
		w.inCell = entering
	}
}

func (w *writer) leave(n ast.Node) {
	switch n := n.(type) {
	case *ast.Link:
		if w.home != "" && isLocalPath(string(n.Destination)) {
			w.notes = append(w.notes, w.home+localHref(n.Destination))
		} else if !labelIsTarget(n, w.source) || wwwNeedsNote(n, w.out.String(), w.source) {
			w.notes = append(w.notes, string(n.Destination))
		}
		if len(n.Title) > 0 {
			w.notes = append(w.notes, string(n.Title))
		}
	case *ast.Blockquote:
		w.mark = ""
	case *ast.ListItem:
		numbers := strings.TrimSpace(w.numbers)
		w.numbers = ""
		w.mark = ""
		if numbers != "" { // the item is empty
			w.newlines = 1
			w.say(numbers)
		}
	}
}

func (w *writer) codeSpan(n ast.Node) {
	var b strings.Builder
	for c := n.FirstChild(); c != nil; c = c.NextSibling() {
		b.Write(c.(*ast.Text).Segment.Value(w.source))
	}
	code := strings.ReplaceAll(b.String(), "\n", " ")
	if w.markCode && hasLink(code) && w.standsAlone(n) {
		code = "`" + code + "`"
	}
	w.say(code)
}

// standsAlone reports whether a code span has only punctuation between itself and the spaces around it. Otherwise
// backticks could split a word or a domain.
func (w *writer) standsAlone(span ast.Node) bool {
	before := bytes.TrimRight(w.source[:span.FirstChild().(*ast.Text).Segment.Start], " ")
	after := bytes.TrimLeft(w.source[span.LastChild().(*ast.Text).Segment.Stop:], " ")
	before = bytes.TrimRight(before, "`(")
	after = bytes.TrimLeft(after, "`).,:;!?")
	return (len(before) == 0 || before[len(before)-1] <= ' ') && (len(after) == 0 || after[0] <= ' ')
}

func (w *writer) code(n ast.Node) {
	if w.markCode {
		w.fence()
		defer w.fence()
	}
	w.newlines = 1
	if !w.bare {
		w.say(string(infoString(n, w.source)))
	}
	var lines []byte
	for _, line := range n.Lines().Sliced(0, n.Lines().Len()) {
		lines = append(lines, w.source[line.Start:line.Stop]...) // without the padding that tabs expand to
	}
	w.newlines = 1
	w.say(strings.Trim(string(lines), "\n"))
}

func (w *writer) fence() {
	w.newlines = 1
	w.say("```")
}

// literal resolves the backslash escapes and entities in a piece of the source.
func literal(piece []byte) string {
	if !bytes.ContainsAny(piece, `\&`) {
		return string(piece)
	}
	var b buffer
	html.DefaultWriter.Write(&b, piece)
	return stdhtml.UnescapeString(b.String())
}
