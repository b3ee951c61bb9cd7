package youtube

import (
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/internal/textfile"
)

// NoDate stands in where a file has no date at all: the year in which the collection was published.
var NoDate = time.Date(2015, time.January, 1, 0, 0, 0, 0, time.UTC)

// KeyPrefix is what the keys begin with under which a collection is imported; the key of a comment ends with its ID.
const KeyPrefix = "youtube:"

// Row is a comment.
type Row struct {
	Line   int    // where it begins, from 1
	ID     string // the site's own id
	Author string // as found
	Name   string // of the author, fit for an account
	At     time.Time
	Dated  bool // the file says when; otherwise At was derived
	Text   string
	Spam   bool
}

// Fault is what is wrong with a row.
type Fault struct {
	Line int
	Err  error
}

// columns are the names that a header has.
var columns = []string{"COMMENT_ID", "AUTHOR", "DATE", "CONTENT", "CLASS"}

// header says where they are.
type header struct {
	textfile.Header
	at [5]int
}

func newHeader(record string) (h header, err error) {
	if h.Header, err = textfile.NewHeader(record); err != nil {
		return h, err
	}
	for i, name := range columns {
		if h.at[i] = h.Column(name); h.at[i] < 0 {
			return h, fmt.Errorf("missing column %s; the columns are %v", name, &h.Header)
		}
	}
	return h, nil
}

// aboveHeader is how many rows of titles and remarks may stand above the header.
const aboveHeader = 10

// findHeader reads up to the header. If there is none, the error is about the first row.
func findHeader(s *splitter) (h header, first error) {
	for passed := 0; passed <= aboveHeader; {
		record, _, err := s.next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return h, err
		}
		if strings.TrimSpace(record) == "" {
			continue
		}
		if h, err = newHeader(record); err == nil {
			return h, nil
		}
		first = cmp.Or(first, err)
		passed = passed + 1
	}
	return h, cmp.Or(first, errors.New("the file is empty"))
}

// Read returns the rows of a file and the faults of those that are left out, both in the order of the file. The error
// is for the file as a whole: it cannot be read, or has another header.
func Read(r io.Reader) (rows []Row, faults []Fault, err error) {
	text, err := textfile.Open(r, "")
	if err != nil {
		return nil, nil, err
	}
	s := newSplitter(text)
	h, err := findHeader(s)
	if err != nil {
		return nil, nil, err
	}
	for {
		record, line, err := s.next()
		if errors.Is(err, io.EOF) {
			return date(rows), faults, nil
		}
		if err != nil {
			return nil, nil, err
		}
		if strings.Trim(record, " \t\r\n"+string(h.Comma)) == "" {
			continue
		}
		row, err := h.parse(record)
		if err != nil {
			s.retreat()
			faults = append(faults, Fault{line, err})
			continue
		}
		row.Line = line
		rows = append(rows, row)
	}
}

// parse reads one record.
func (h *header) parse(record string) (Row, error) {
	if err := textfile.NotUTF8([]byte(record)); err != nil {
		return Row{}, err
	}
	c := csv.NewReader(strings.NewReader(record))
	c.Comma = h.Comma
	c.FieldsPerRecord = -1
	all, err := c.Read()
	if err != nil {
		var syntax *csv.ParseError
		if errors.As(err, &syntax) {
			err = syntax.Err
		}
		return Row{}, fmt.Errorf("invalid CSV: %w", err)
	}
	if _, err := c.Read(); !errors.Is(err, io.EOF) {
		return Row{}, errors.New("invalid CSV: a quote is not closed")
	}
	if len(all) != h.Width() {
		return Row{}, fmt.Errorf("expected %[2]d columns, found %[1]d", len(all), h.Width())
	}
	var f [5]string
	for i, at := range h.at {
		f[i] = all[at]
	}
	class, ok := textfile.Share(f[4])
	row := Row{ID: strings.TrimSpace(f[0]), Author: f[1], Name: Name(f[1]), Text: Text(f[3]), Spam: class == 1}
	if row.ID == "" || len(row.ID) > 150 {
		return Row{}, errors.New("COMMENT_ID must be 1 to 150 bytes long")
	}
	if !ok || (class != 0 && class != 1) {
		return Row{}, fmt.Errorf("CLASS is %q, not 0 or 1", f[4])
	}
	if row.At, err = textfile.Time(f[2]); err != nil || !row.At.IsZero() {
		if err != nil || row.At.Year() < 1970 {
			return Row{}, fmt.Errorf("DATE is %q; expected a format such as 2014-07-22T15:27:50", f[2])
		}
		row.At = row.At.Truncate(time.Millisecond)
		row.Dated = true
	}
	return row, check(row.Text)
}

// check reports what the server would not take.
func check(text string) error {
	var e *domain.Error
	if err := domain.CheckComment(text); errors.As(err, &e) && len(e.Fields) > 0 {
		return errors.New(e.Fields[0].Message)
	}
	return nil
}

// date gives times to the rows without.
func date(rows []Row) []Row {
	last := NoDate
	for _, r := range rows {
		if r.Dated {
			last = r.At
			break
		}
	}
	for i := range rows {
		if rows[i].Dated {
			last = rows[i].At
		}
		rows[i].At = last
	}
	return rows
}
