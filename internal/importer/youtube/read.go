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

// NoDate is the time of all rows in a file without dates. It is in the year in which the collection was published.
var NoDate = time.Date(2015, time.January, 1, 0, 0, 0, 0, time.UTC)

// KeyPrefix is the prefix of the collection's import keys. A comment's key ends with its ID.
const KeyPrefix = "youtube:"

// Row is a comment.
type Row struct {
	Line   int    // the row's first line, from 1
	ID     string // YouTube's comment ID
	Author string // as written in the file
	Name   string // Author, converted to a valid account name
	At     time.Time
	Dated  bool // At comes from the file, and was not derived
	Text   string
	Spam   bool
}

// Fault is the error for one row.
type Fault struct {
	Line int
	Err  error
}

// columns lists the required column names.
var columns = []string{"COMMENT_ID", "AUTHOR", "DATE", "CONTENT", "CLASS"}

// header holds the position of each required column.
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

// aboveHeader is the maximum number of title and remark rows before the header.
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
		passed++
	}
	return h, cmp.Or(first, errors.New("the file is empty"))
}

// Read returns a file's valid rows and the faults of its invalid rows, both in file order. It returns an error if the
// file is unreadable or lacks the expected header.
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
			return fillDates(rows), faults, nil
		}
		if err != nil {
			return nil, nil, err
		}
		if strings.Trim(record, " \t\r\n"+string(h.Comma)) == "" {
			continue
		}
		row, err := h.parse(record)
		if err != nil {
			s.pushBack()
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

// check returns an error if the server would reject the text of a comment.
func check(text string) error {
	var e *domain.Error
	if err := domain.CheckComment(text); errors.As(err, &e) && len(e.Fields) > 0 {
		return errors.New(e.Fields[0].Message)
	}
	return nil
}

// fillDates gives each undated row the time of the preceding dated row, or else of the first dated row, or else NoDate.
func fillDates(rows []Row) []Row {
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
