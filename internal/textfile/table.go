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
	Comma rune // the column separator
	names []string
	at    map[string]int // by folded name
}

// NewHeader parses a header that is separated by commas, semicolons, tabs or pipes.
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
	for i, name := range slices.Backward(h.names) { // the first duplicate wins
		h.at[fold(name)] = i
	}
}

// Column returns the column index for the first of the names that the header has, or -1.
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

// Width returns the number of columns.
func (h *Header) Width() int { return len(h.names) }

// String lists the names, for messages.
func (h *Header) String() string { return fmt.Sprintf("%.200s", strings.Join(h.names, ", ")) }

// Table reads a CSV file with a header. It skips empty rows.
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

// NewTable decodes a file with [Open], and reads its header. The header is the first row with more than one value,
// because a report's title and remarks may precede it.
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
	if m := sepDirective.FindSubmatch(first); m != nil {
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
		case errors.Is(err, io.EOF) && t.names != nil: // the table has only one column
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

// sepDirective matches the "sep=" line with which some programs tell Excel the column separator.
var sepDirective = regexp.MustCompile(`^(?i:"?sep=)([,;\t|])"?\r?\n`)

// separators lists the supported column separators, most likely first.
const separators = ",;\t|"

// separator returns the most frequent separator in the first line that has any.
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

// fold normalizes a column name, so that "Created At", "created_at" and "createdAt" are equal.
func fold(name string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(" _-\t\u00a0", r) {
			return -1
		}
		return r
	}, strings.ToLower(strings.TrimSpace(name)))
}

// ErrRow reports an unreadable row. Reading can continue with the next row.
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
			return t.checkWidth()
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

// checkWidth rejects a row that was split by an unquoted line break or separator. Other short rows are accepted,
// because spreadsheets omit trailing empty columns.
func (t *Table) checkWidth() error {
	n := len(t.row)
	want := t.Width()
	if (n == 1 && want > 1) || (n > want && filled(t.row[want:])) {
		return fmt.Errorf("%w: expected %[3]d columns, found %[2]d", ErrRow, n, want)
	}
	return nil
}

func filled(row []string) bool { return values(row) > 0 }

// values counts the cells of a row that are not blank.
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

// Line returns the number of the row's first line, from 1.
func (r Row) Line() int { return r.line }

// Value returns the row's value in a column, or "" if the column is -1 or beyond the row's end.
func (r Row) Value(column int) string {
	if column < 0 || column >= len(r.row) {
		return ""
	}
	return r.row[column]
}
