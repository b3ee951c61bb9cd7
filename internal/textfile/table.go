package textfile

import (
	"bufio"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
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
	r := csv.NewReader(strings.NewReader(record))
	r.Comma = h.Comma
	var err error
	if h.names, err = r.Read(); err != nil {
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

// Width is how many columns there are.
func (h *Header) Width() int { return len(h.names) }

// String lists the names, for messages.
func (h *Header) String() string { return fmt.Sprintf("%.200s", strings.Join(h.names, ", ")) }

// Table reads a file of rows with a header. Rows without any value are passed over.
type Table struct {
	Header
	csv  *csv.Reader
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
	b := bufio.NewReaderSize(UTF8(text), 64<<10)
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
	t := &Table{Header: Header{Comma: separator(string(first)), at: map[string]int{}}, csv: csv.NewReader(b)}
	if m := said.FindSubmatch(first); m != nil {
		t.Comma = rune(m[1][0])
		if _, err := b.Discard(len(m[0])); err != nil {
			return nil, err
		}
	}
	t.csv.Comma, t.csv.FieldsPerRecord = t.Comma, -1
	if err := t.header(); err != nil {
		return nil, err
	}
	t.index()
	return t, nil
}

func (t *Table) header() error {
	for {
		row, err := t.csv.Read()
		switch {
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

// Next reads a row, and returns io.EOF after the last.
func (t *Table) Next() (err error) {
	for {
		t.row, err = t.csv.Read()
		var bad *csv.ParseError
		if errors.As(err, &bad) {
			t.line = bad.StartLine
			return fmt.Errorf("%w: %w", ErrRow, bad.Err)
		}
		if err != nil {
			return err
		}
		if filled(t.row) {
			t.line, _ = t.csv.FieldPos(0)
			return t.fits()
		}
	}
}

// fits refuses a row that has got apart, or has a separator in a text without quotes. Spreadsheets leave out empty
// columns at the end.
func (t *Table) fits() error {
	n, want := len(t.row), t.Width()
	if n == 1 && want > 1 || n > want && filled(t.row[want:]) {
		return fmt.Errorf("%w: it has %d columns instead of %d", ErrRow, n, want)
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

// Line is where the row begins, from 1.
func (t *Table) Line() int { return t.line }

// Value is what the row has in a column; "" for -1 and behind its end.
func (t *Table) Value(column int) string {
	if column < 0 || column >= len(t.row) {
		return ""
	}
	return t.row[column]
}
