package markdown

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/yuin/goldmark/ast"
	gfm "github.com/yuin/goldmark/extension/ast"

	"ticketing/domain"
)

const (
	attributionMark = "— "
	// minQuoteWords is the length from which a passage may begin or end within a sentence. With shorter passages, any
	// statement could be pieced together.
	minQuoteWords = 5
	sentenceEnds  = ".!?…。！？\n"
)

// A Quote is a top-level block quote.
type Quote struct {
	// Author and Link are those of its last paragraph, if that has the form "— [Author](Link)".
	Author, Link string
	passage      Passage
}

// A Passage is everything that a text, or a part of one, says.
type Passage struct {
	prose string   // one line for each line of the text
	other []string // link targets and titles, info strings, list numbers, struck text and spoilers
}

// FormatQuote returns a block quote of a text in either format, with a link to its source.
func FormatQuote(f domain.TextFormat, text, author, link string) string {
	text = strings.Trim(strings.ReplaceAll(text, "\r\n", "\n"), "\n")
	if f != domain.Markdown {
		text = escape(text)
	} else if strings.Count(text, "```")%2 == 1 {
		text += "\n```" // an open fence would swallow the link
	}
	text += "\n\n" + formatAttribution(author, link)
	return strings.ReplaceAll("> "+strings.ReplaceAll(text, "\n", "\n> "), "> \n", ">\n") + "\n\n"
}

func formatAttribution(author, link string) string {
	return attributionMark + "[" + escapeMarks(author) + "](" + link + ")"
}

// escape returns Markdown that shows a plain text as it is.
func escape(text string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		line = strings.TrimLeft(line, " \t")
		number := len(line) - len(strings.TrimLeft(line, "0123456789"))
		b.WriteString(line[:number])
		if strings.IndexAny(line[number:], "#>+-.)") == 0 {
			b.WriteByte('\\')
		}
		for _, part := range Parts(line[number:]) {
			if part.Href == "" {
				part.Text = escapeMarks(part.Text)
			}
			b.WriteString(part.Text)
		}
	}
	return b.String()
}

func escapeMarks(text string) string {
	var b strings.Builder
	for i, r := range text {
		next := firstRune(text[i+1:]) // it matters only after an ASCII character
		if strings.ContainsRune("\\`*_[]<|~", r) || ((r == '&' || r == ':') && (next == '#' || unicode.IsLetter(next))) {
			b.WriteByte('\\')
		}
		b.WriteRune(r)
	}
	return b.String()
}

// blockQuotes returns the first top-level block quotes of a document.
func blockQuotes(doc ast.Node) (quotes []ast.Node) {
	for n := doc.FirstChild(); n != nil && len(quotes) < domain.MaxQuotes; n = n.NextSibling() {
		if n.Kind() == ast.KindBlockquote {
			quotes = append(quotes, n)
		}
	}
	return quotes
}

// Quotes returns the first [domain.MaxQuotes] quotes of a Markdown text. It returns none if the text consists of
// nothing else, because such a text repeats and does not answer.
func Quotes(source string) (quotes []Quote) {
	if !strings.Contains(source, ">") {
		return nil
	}
	doc, in := parse(theParser(), source)
	for _, n := range blockQuotes(doc) {
		var q Quote
		q.Author, q.Link = cutAttribution(n, in)
		q.passage = passageOf(n, in)
		quotes = append(quotes, q)
		doc.RemoveChild(doc, n)
	}
	if !domain.Shows(passageOf(doc, in).prose) {
		return nil
	}
	return quotes
}

// Names reports whether the quote's attribution has a name.
func (q Quote) Names(name string) bool { return q.Author == strings.Join(strings.Fields(name), " ") }

// SamePassage reports whether two results of [Quotes] say the same.
func (q Quote) SamePassage(other Quote) bool {
	return q.passage.prose == other.passage.prose && slices.Equal(q.passage.other, other.passage.other)
}

// cutAttribution removes a quote's last paragraph if that names its author and source, and returns them.
func cutAttribution(quote ast.Node, in []byte) (author, link string) {
	last := quote.LastChild()
	if last == nil || !ast.IsParagraph(last) || last.LastChild() == nil || last.LastChild().Kind() != ast.KindLink {
		return "", ""
	}
	p := passageOf(last, in)
	label := passageOf(last.LastChild(), in).prose
	if len(p.other) != 1 || p.prose != attributionMark+label || web([]byte(p.other[0])) == "" {
		return "", ""
	}
	quote.RemoveChild(quote, last)
	return label, p.other[0]
}

// cutItemAttributions removes the attributions that link to a post or comment, and returns their names.
func cutItemAttributions(doc ast.Node, in []byte) (names []string) {
	for _, quote := range allBlockQuotes(doc) {
		last := quote.LastChild()
		author, link := cutAttribution(quote, in)
		if _, item := linkedItem(link); !item.IsZero() {
			names = append(names, author)
		} else if link != "" {
			quote.AppendChild(quote, last)
		}
	}
	return names
}

// PassageOf returns what a whole text of either format says.
func PassageOf(f domain.TextFormat, text string) Passage {
	if f != domain.Markdown {
		text = escape(text)
	}
	return passageOf(parse(theParser(), text))
}

// OwnWords is [PassageOf] without the text's top-level quotes.
func OwnWords(f domain.TextFormat, text string) Passage {
	if f != domain.Markdown {
		return PassageOf(f, text)
	}

	doc, in := parse(theParser(), text)
	for _, quote := range allBlockQuotes(doc) {
		if quote.Parent() == doc {
			doc.RemoveChild(doc, quote)
		}
	}
	return passageOf(doc, in)
}

func passageOf(root ast.Node, in []byte) (p Passage) {
	var lines []string
	for line := range strings.Lines((&writer{bare: true}).renderNode(root, in)) {
		if fields := strings.Fields(line); len(fields) > 0 {
			lines = append(lines, strings.Join(fields, " "))
		}
	}
	p.prose = strings.Join(lines, "\n")

	// marked is the outermost struck text or spoiler around the current node.
	var marked ast.Node
	_ = ast.Walk(root, func(n ast.Node, entering bool) (ast.WalkStatus, error) { // it returns no error
		if !entering {
			if n == marked {
				marked = nil
			}
			return ast.WalkContinue, nil
		}
		switch n := n.(type) {
		case *ast.Link:
			p.other = append(p.other, string(n.Destination), string(n.Title))
		case *ast.AutoLink:
			p.other = append(p.other, string(n.Label(in)))
		case *ast.FencedCodeBlock:
			p.other = append(p.other, string(infoString(n, in)))
		case *ast.ListItem:
			p.other = append(p.other, marker(n))
		case *gfm.Strikethrough, *spoiler: // adding either can reverse a statement
			if marked == nil {
				marked = n
				p.other = append(p.other, compact((&writer{bare: true, readable: true}).renderNode(n, in)))
			}
		}
		return ast.WalkContinue, nil
	})
	p.other = slices.DeleteFunc(p.other, func(s string) bool { return s == "" })
	return p
}

// IsFrom reports whether the quote is one unchanged passage of a source, with nothing that the source lacks. The passage
// must consist of whole sentences, or of at least five whole words.
func (q Quote) IsFrom(source Passage) bool {
	unused := map[string]int{}
	for _, s := range source.other {
		unused[s]++
	}
	for _, s := range q.passage.other {
		unused[s]--
		if unused[s] < 0 {
			return false
		}
	}
	quoted := strings.ReplaceAll(q.passage.prose, "\n", " ")
	at := strings.Index(strings.ReplaceAll(source.prose, "\n", " "), quoted)
	if at < 0 || quoted == "" {
		return false
	}
	before := "\n" + source.prose[:at]
	after := source.prose[at+len(quoted):] + "\n"
	if (inSpacedWord(lastRune(before)) && inSpacedWord(firstRune(quoted))) ||
		(inSpacedWord(lastRune(quoted)) && inSpacedWord(firstRune(after))) {
		return false
	}
	begins := strings.ContainsRune(sentenceEnds+"]", lastRune(strings.TrimRight(before, " "))) // or after a checkbox
	ends := strings.ContainsAny(string([]rune{lastRune(quoted), firstRune(after)}), sentenceEnds)
	return (begins && ends) || strings.Count(quoted, " ")+1 >= minQuoteWords
}

func firstRune(s string) rune {
	r, _ := utf8.DecodeRuneInString(s)
	return r
}

func lastRune(s string) rune {
	r, _ := utf8.DecodeLastRuneInString(s)
	return r
}
