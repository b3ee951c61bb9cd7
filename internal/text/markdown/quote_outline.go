package markdown

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"

	"ticketing/domain"
)

// itemLink matches the URL of a [domain.ItemPath] on any host, because a site's address can change.
var itemLink = regexp.MustCompile(`^https?://[^\s<>()\\?#]+/posts/(\w+)(?:\?comment=(\w+)(?:#c-\w+)?)?$`)

// ellipsis matches the mark of an omission. The words around it are compared separately.
var ellipsis = regexp.MustCompile(`[\[(]?(?:…|\.{3,})[\])]?`)

// An Outline locates the quotes of a text, so that they can be compared and replaced without parsing the text again.
// It is immutable.
type Outline struct {
	// Blocks has the outermost block quotes, and the nested ones that link to a source, in the order of the text.
	// Quotes that lack the blank line after them count as nested in the block quote that they are part of.
	Blocks []Block

	text     string
	own, all string // the joined fragments, without and with those of quotes
}

// A Block is a quote with its position in the text.
type Block struct {
	Quote
	// Post and Item are the IDs in Link. They are equal for a post, and zero if Link is not that of an item.
	Post, Item domain.ID
	Nested     bool // in another quote

	start, end  int             // from its first ">" to the end of its last line
	attribution int             // the offset of the ">" before the attribution
	fragments   []string        // without those of nested blocks
	bit         domain.QuoteSet // 0 if the quote cannot be verified
}

// In reports whether a set of the text's quotes has the block.
func (b *Block) In(set domain.QuoteSet) bool { return set&b.bit != 0 }

// MayQuote reports whether a text may have a block quote. It does not parse the text.
func MayQuote(f domain.TextFormat, text string) bool {
	if f != domain.Markdown || !strings.Contains(text, ">") {
		return false
	}

	for line := range strings.Lines(text) {
		if strings.HasPrefix(strings.TrimLeft(line, " \t\r-+*.)0123456789"), ">") {
			return true
		}
	}
	return false
}

// NewOutline parses a text of either format.
func NewOutline(f domain.TextFormat, text string) *Outline {
	if f != domain.Markdown {
		text = escape(text)
	}

	o := outlineUnder(theParser(), text)
	if mayDependOnGrammar(text) { // a stored quote has the words that pages showed at its time
		first := outlineUnder(firstPageParser(), text)
		if first.all != o.all {
			o.all += "\n" + first.all
			o.own += "\n" + first.own
		}
	}
	return o
}

func outlineUnder(p parser.Parser, text string) *Outline {
	doc, in := parse(p, text)
	o := &Outline{text: text, all: strings.Join(fragmentsOf(doc, in), "")}

	// Positions depend on the neighboring nodes, so they are read before the tree changes.
	nodes := allBlockQuotes(doc)
	if len(nodes) == 0 {
		o.own = o.all
		return o
	}

	verifiable := blockQuotes(doc)
	blocks := make([]Block, len(nodes))
	for i, n := range nodes {
		blocks[i] = locate(n, in)
		if at := slices.Index(verifiable, n); at >= 0 {
			blocks[i].bit = 1 << at
		}
	}
	for i, n := range nodes {
		blocks[i].Author, blocks[i].Link = cutAttribution(n, in)
		blocks[i].Post, blocks[i].Item = linkedItem(blocks[i].Link)
	}

	var parts []Block
	for i, b := range blocks {
		if b.start < b.end && !b.Nested {
			parts = append(parts, partsOf(&b, nodes[i], in)...)
		}
	}

	for i, b := range slices.Backward(blocks) {
		if b.start < b.end && (!b.Nested || !b.Item.IsZero()) {
			b.fragments = fragmentsOf(nodes[i], in)
			nodes[i].Parent().RemoveChild(nodes[i].Parent(), nodes[i])
			o.Blocks = append(o.Blocks, b)
		}
	}

	o.Blocks = append(o.Blocks, parts...)
	slices.SortStableFunc(o.Blocks, func(a, b Block) int { return a.start - b.start })
	o.own = strings.Join(fragmentsOf(doc, in), "")
	return o
}

// Size estimates the outline's memory in bytes.
func (o *Outline) Size() int {
	return 200 + 4*len(o.text) + len(o.all) + len(o.own) + 32*strings.Count(o.text, "\n") + 250*len(o.Blocks)
}

// Has reports whether the text has everything that a quote says.
func (o *Outline) Has(b *Block) bool { return containsAll(o.all, b.fragments) }

// HasInOwnWords is [Outline.Has] for the text without its quotes.
func (o *Outline) HasInOwnWords(b *Block) bool { return containsAll(o.own, b.fragments) }

func containsAll(text string, parts []string) bool {
	return !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(text, part) })
}

func allBlockQuotes(parent ast.Node) (quotes []ast.Node) {
	for n := parent.FirstChild(); n != nil && n.Type() == ast.TypeBlock; n = n.NextSibling() {
		if n.Kind() == ast.KindBlockquote {
			quotes = append(quotes, n)
		}
		quotes = append(quotes, allBlockQuotes(n)...)
	}
	return quotes
}

// fragmentsOf returns the lines and the link targets of a node, in the form in which they are compared.
func fragmentsOf(n ast.Node, in []byte) []string {
	p := passageOf(n, in)
	links := slices.DeleteFunc(p.other, func(s string) bool {
		return !isURL(s) && !isLocalPath(s) && !strings.HasPrefix(s, www)
	})
	if strings.Contains(p.prose, "…") || strings.Contains(p.prose, "...") { // much faster than the regular expression
		p.prose = ellipsis.ReplaceAllString(p.prose, "\n")
	}
	return append(compactLines(p.prose), links...)
}

// compactLines splits a text into lines, without white space and without the markers of quotes and code.
func compactLines(text string) []string {
	return strings.Fields(strings.Map(func(r rune) rune {
		if r == '>' || r == '`' || (r != '\n' && unicode.IsSpace(r)) {
			return -1
		}
		return r
	}, text))
}

func linkedItem(link string) (post, item domain.ID) {
	ids := itemLink.FindStringSubmatch(link)
	if ids == nil {
		return post, item
	}

	post, err := domain.ParseID(ids[1])
	if err != nil || ids[2] == "" {
		return post, post
	}

	item, _ = domain.ParseID(ids[2]) // zero if it is invalid
	return post, item
}

// locate returns a block that has only the position of a block quote.
func locate(quote ast.Node, in []byte) Block {
	depth := 0
	for n := quote; n != nil; n = n.Parent() {
		if n.Kind() == ast.KindBlockquote {
			depth++
		}
	}

	b := Block{Nested: depth > 1, start: markerAt(in, lineOf(quote, in), depth)}
	b.end = b.start
	offset := b.start
	for line := range bytes.Lines(in[b.start:max(b.start, lineAfter(quote, in))]) {
		if len(bytes.Trim(line, "> \t\r\n")) > 0 {
			b.end = offset + len(bytes.TrimRight(line, "\r\n"))
		}
		offset += len(line)
	}

	b.attribution = min(max(markerAt(in, lineOf(quote.LastChild(), in), depth), b.start), b.end)
	return b
}

// markerAt returns the offset of the nth ">" from the start of a line on, or len(in) if there is none.
func markerAt(in []byte, line, n int) int {
	for i := line; i >= 0 && i < len(in); i++ {
		if in[i] == '>' {
			n--
		}
		if n == 0 {
			return i
		}
	}
	return len(in)
}

// lineAfter returns the offset of the line on which the next block starts, or len(in) if there is none.
func lineAfter(block ast.Node, in []byte) int {
	for n := block; n != nil; n = n.Parent() {
		for next := n.NextSibling(); next != nil; next = next.NextSibling() {
			if at := lineOf(next, in); at >= 0 {
				return at
			}
		}
	}
	return len(in)
}
