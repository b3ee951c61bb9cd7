package importer

import (
	"bufio"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"html"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"ticketing/internal/textfile"
)

// element is an XML element. Names are local names, without a namespace prefix.
type element struct {
	name     string
	id       string // the id attribute
	line     int
	text     []byte
	children []*element
	err      error // the first syntax error inside the element, or encoding error in a field that was read
	kept     bool  // set by a handler that keeps the record until the end of the file
}

// child returns the first child with a name, or an empty element.
func (e *element) child(name string) *element {
	if i := slices.IndexFunc(e.children, func(c *element) bool { return c.name == name }); i >= 0 {
		return e.children[i]
	}
	return &element{}
}

// field returns the trimmed text at a path below the element. It sets e.err if the text had invalid UTF-8.
func (e *element) field(path ...string) string {
	at := e
	for _, name := range path {
		at = at.child(name)
	}
	text := strings.TrimSpace(string(at.text))
	if e.err == nil && strings.ContainsRune(text, invalidByte) {
		e.err = fmt.Errorf("%w: <%s> has a truncated character or uses another encoding, such as Windows-1252; "+
			"save the file as UTF-8", textfile.ErrEncoding, at.name)
	}
	return text
}

// handlers maps the names of a format's records to the functions that import them.
type handlers map[string]func(*element) error

// recordParser builds the tree of one record at a time. A syntax error inside a record spoils only that record.
type recordParser struct {
	to       Target
	in       *xmlSanitizer
	root     string
	handlers handlers
	started  bool
	outer    []string   // open elements around the records
	open     []*element // the current record and its open descendants

	records    int
	size, kept int // estimated memory of the current record, and of earlier ones that are kept, in bytes
}

// readRecords calls a handler for each element of its name that is not inside another record.
func (to Target) readRecords(r io.Reader, root string, h handlers) error {
	p := &recordParser{to: to, in: &xmlSanitizer{from: bufio.NewReader(r), line: 1}, root: root, handlers: h}
	for d := p.decoder(); ; {
		p.in.startToken()
		t, err := d.RawToken()
		var syntax *xml.SyntaxError
		switch {
		case err == nil:
			err = cmp.Or(p.token(t), p.checkSize())
		case errors.Is(p.in.err, io.EOF):
			return p.finish()
		case p.in.err != nil || !errors.As(err, &syntax):
		case len(p.open) == 0:
			err = fmt.Errorf("line %d: invalid XML: %s", p.in.line, syntax.Msg)
		default:
			p.spoil(fmt.Errorf("invalid XML in line %d: %s", p.in.line, syntax.Msg))
			d = p.decoder()
			err = nil
		}
		if err != nil {
			return err
		}
	}
}

// Memory limits. bytesPerRow sets the budget for trees, per row that the caller allows.
const (
	elementBytes = 160
	bytesPerRow  = 320
	maxContent   = 4 << 20 // bytes that are kept of a comment's text, far more than an import sends
	maxField     = 8 << 10 // of any other element's
)

func (p *recordParser) checkSize() error {
	if limit := p.to.MaxRows * bytesPerRow; limit > 0 && p.size+p.kept > limit {
		return fmt.Errorf("line %d: one page has too many comments or elements; import the file with the command line",
			p.in.line)
	}
	return p.to.checkKept(p.records)
}

// decoder starts decoding at the current position. The decoder does not read ahead, because p.in is a ByteReader.
func (p *recordParser) decoder() *xml.Decoder {
	d := xml.NewDecoder(p.in)
	d.Strict = false // exports have unknown entities
	d.Entity = xml.HTMLEntity
	d.CharsetReader = func(_ string, in io.Reader) (io.Reader, error) { return in, nil } // already converted to UTF-8
	return d
}

func (p *recordParser) finish() error {
	switch {
	case !p.started:
		return fmt.Errorf("wrong export format: the file has no <%s> element; if it is CSV, JSON Lines or "+
			"another system's export, choose that format", p.root)
	case len(p.outer) > 0:
		return fmt.Errorf("line %d: unexpected end of file; the export is incomplete", p.in.line)
	}
	return nil
}

// spoil attaches an error to the open WordPress comment, or else to the record.
func (p *recordParser) spoil(err error) {
	e := p.open[0]
	if len(p.open) > 1 && p.open[1].name == "comment" {
		e = p.open[1]
	}
	if e.err == nil {
		e.err = err
	}
}

func (p *recordParser) token(t xml.Token) error {
	switch t := t.(type) {
	case xml.StartElement:
		return p.start(t)
	case xml.EndElement:
		return p.end(t.Name.Local)
	case xml.CharData:
		p.writeBytes(t)
	case xml.ProcInst:
		p.write("<?" + t.Target + " " + string(t.Inst) + "?>")
	}
	return nil
}

func (p *recordParser) write(text string) { p.writeBytes([]byte(text)) }

// writeBytes appends to the text of the innermost element, up to its limit.
func (p *recordParser) writeBytes(text []byte) {
	if len(p.open) == 0 {
		return
	}
	e := p.open[len(p.open)-1]
	limit := maxField
	if p.inCommentText() {
		limit = maxContent
	}
	n := min(len(text), max(0, limit-len(e.text)))
	for n < len(text) && !utf8.RuneStart(text[n]) {
		n++
	}
	e.text = append(e.text, text[:n]...)
	p.size += n
}

// inCommentText reports whether tags are HTML that the exporter failed to escape.
func (p *recordParser) inCommentText() bool {
	n := len(p.open)
	return n > 0 && (p.open[n-1].name == "message" || p.open[n-1].name == "comment_content")
}

// maxDepth is deeper than any field of an export. It bounds the search for the element that an end tag closes.
const maxDepth = 32

func (p *recordParser) start(t xml.StartElement) error {
	e := &element{name: t.Name.Local, line: p.in.line}
	if i := slices.IndexFunc(t.Attr, func(a xml.Attr) bool { return a.Name.Local == "id" }); i >= 0 {
		e.id = strings.TrimSpace(t.Attr[i].Value)
	}
	switch n := len(p.open); {
	case !p.started && e.name != p.root:
		return fmt.Errorf("wrong export format: the root element is <%s>, not <%s>", e.name, p.root)
	case p.inCommentText():
		p.write("<" + e.name)
		for _, a := range t.Attr {
			p.write(" " + a.Name.Local + `="` + html.EscapeString(a.Value) + `"`)
		}
		p.write(">")
	case n >= maxDepth:
	case n > 0:
		p.open[n-1].children = append(p.open[n-1].children, e)
		p.open = append(p.open, e)
		p.size += elementBytes + len(e.name) + len(e.id)
	case p.started && p.handlers[e.name] != nil:
		p.open = append(p.open, e)
		p.records++
	case len(p.outer) < maxDepth:
		p.started = true
		p.outer = append(p.outer, e.name)
	}
	return nil
}

func (p *recordParser) handle(record *element) error {
	err := p.handlers[record.name](record)
	if record.kept {
		p.kept += p.size
	}
	p.size = 0
	return err
}

// end closes the innermost element with a name, and the unclosed elements inside it.
func (p *recordParser) end(name string) error {
	for i, e := range slices.Backward(p.open) {
		if e.name != name {
			continue
		}
		if i < len(p.open)-1 { // the fields after an unclosed one, such as a status, cannot be found
			p.spoil(fmt.Errorf("invalid XML: <%s> is not closed", p.open[i+1].name))
		}
		p.open = p.open[:i]
		if i == 0 {
			return p.handle(e)
		}
		return nil
	}
	if i := slices.Index(p.outer, name); i >= 0 && len(p.open) == 0 {
		p.outer = p.outer[:i]
	} else if p.inCommentText() && name != "br" {
		p.write("</" + name + ">")
	}
	return nil
}
