package textfile

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Header is the first row of a table. Columns are found by their names, in any case and order.
type Header struct {
	Comma rune // what separates columns
	names []string
	at    map[string]int // by folded name
}

// NewHeader reads a header with commas, semicolons, tabs or bars.
func NewHeader(record string) (Header, error) {
	h := Header{Comma: separator(record), at: map[string]int{}}
	var err error
	if h.names, _, err = NewRecords(strings.NewReader(strings.TrimLeft(record, "\r\n")), h.Comma).Read(); err != nil {
		return h, fmt.Errorf("the header cannot be read: %w", err)
	}
	h.index()
	return h, nil
}

func (h *Header) index() {
	for i, name := range slices.Backward(h.names) { // of two the first counts
		h.at[fold(name)] = i
	}
}

// Column returns the number of the first column that has one of the names; -1: none has.
func (h *Header) Column(names ...string) int {
	for _, name := range names {
		if i, ok := h.at[fold(name)]; ok {
			return i
		}
	}
	return -1
}

// Names returns the names of the columns, as the file spells them.
func (h *Header) Names() []string { return slices.Clone(h.names) }

// Width is how many columns there are.
func (h *Header) Width() int { return len(h.names) }

// String lists the names, for messages.
func (h *Header) String() string { return fmt.Sprintf("%.200s", strings.Join(h.names, ", ")) }

// Table reads a file of rows with a header. Rows without any value are passed over.
type Table struct {
	Header
	Row
	records *Records
}

// Row is one row of a table. It stays valid after the table has moved on.
type Row struct {
	row  []string
	line int
}

// NewTable reads the header of a file as [Open] takes them: the first row with more than one value, because a report's
// title and remarks may stand above it.
func NewTable(from io.Reader) (*Table, error) {
	text, err := Open(from, "")
	if err != nil {
		return nil, err
	}
	b := bufio.NewReaderSize(text, 64<<10)
	first, err := b.Peek(64 << 10)
	if err != nil && !errors.Is(err, io.EOF) && len(first) == 0 {
		return nil, err
	}
	switch text := strings.TrimSpace(string(first)); {
	case text == "":
		return nil, errors.New("the file is empty")
	case strings.HasPrefix(text, "<"):
		return nil, errors.New("this is an XML or HTML file, not CSV")
	case strings.HasPrefix(text, "{"), strings.HasPrefix(text, "["):
		return nil, errors.New("this is a JSON file, not CSV")
	}
	t := &Table{Header: Header{Comma: separator(string(first)), at: map[string]int{}}}
	if m := said.FindSubmatch(first); m != nil {
		t.Comma = rune(m[1][0])
		if _, err := b.Discard(len(m[0])); err != nil {
			return nil, err
		}
	}
	t.records = NewRecords(b, t.Comma)
	if err := t.header(); err != nil {
		return nil, err
	}
	t.index()
	return t, nil
}

func (t *Table) header() error {
	for {
		err := t.read()
		row := t.row
		switch {
		case errors.Is(err, ErrEncoding):
			return err
		case errors.Is(err, io.EOF) && t.names != nil: // the only column
			return nil
		case err != nil:
			return fmt.Errorf("the header cannot be read: %w", err)
		case values(row) > 1:
			t.names = row
			return nil
		case t.names == nil && values(row) > 0:
			t.names = row
		}
	}
}

// said is the first line by which some programs tell Excel what separates columns.
var said = regexp.MustCompile(`^(?i:"?sep=)([,;\t|])"?\r?\n`)

// separators are what stands between columns, the likeliest first.
const separators = ",;\t|"

// separator is what stands most often between the values of the first line that has several.
func separator(text string) rune {
	counts := map[rune]int{}
	quoted := false
	for _, r := range text {
		if r == '"' {
			quoted = !quoted
		} else if r == '\n' && !quoted && len(counts) > 0 {
			break
		} else if !quoted && strings.ContainsRune(separators, r) {
			counts[r]++
		}
	}
	best := ','
	for _, r := range separators {
		if counts[r] > counts[best] {
			best = r
		}
	}
	return best
}

// fold makes one of the names that people give a column: "Created At", "created_at" and "createdAt".
func fold(name string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(" _-\t\u00a0", r) {
			return -1
		}
		return r
	}, strings.ToLower(strings.TrimSpace(name)))
}

// ErrRow is that a row cannot be read. The next one may be.
var ErrRow = errors.New("the row cannot be read")

// Next reads a row, and returns io.EOF after the last. Reading can continue after [ErrRow] and [ErrEncoding].
func (t *Table) Next() error {
	for {
		err := t.read()
		if errors.Is(err, ErrQuote) || errors.Is(err, ErrLarge) {
			return fmt.Errorf("%w: %w", ErrRow, err)
		}
		if err != nil {
			return err
		}
		if filled(t.row) {
			return t.fits()
		}
	}
}

// read reads the next record and checks its encoding.
func (t *Table) read() (err error) {
	t.row, t.line, err = t.records.Read()
	for _, field := range t.row {
		if !utf8.ValidString(field) {
			return fmt.Errorf("line %d: %w", t.line, NotUTF8([]byte(field)))
		}
	}
	return err
}

// fits refuses a row that has got apart, or has a separator in a text without quotes. Spreadsheets leave out empty
// columns at the end.
func (t *Table) fits() error {
	n, want := len(t.row), t.Width()
	if (n == 1 && want > 1) || (n > want && filled(t.row[want:])) {
		return fmt.Errorf("%w: expected %[3]d columns, found %[2]d", ErrRow, n, want)
	}
	return nil
}

func filled(row []string) bool { return values(row) > 0 }

// values counts what a row has.
func values(row []string) (n int) {
	for _, s := range row {
		if strings.TrimSpace(s) != "" {
			n++
		}
	}
	return n
}

// Size estimates the memory of the row, in bytes.
func (r Row) Size() int {
	size := 16 * cap(r.row)
	for _, field := range r.row {
		size += len(field)
	}
	return size
}

// Line is where the row begins, from 1.
func (r Row) Line() int { return r.line }

// Value is what the row has in a column; "" for -1 and behind its end.
func (r Row) Value(column int) string {
	if column < 0 || column >= len(r.row) {
		return ""
	}
	return r.row[column]
}
