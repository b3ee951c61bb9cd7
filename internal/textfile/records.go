package textfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
)

// Limits of one record. They bound the memory that reading takes, however well a file compresses.
const (
	// MaxRecord is the size limit of a CSV row, a JSON line or an XML text, in bytes. It is far above the longest post,
	// so that a longer text is truncated and not lost.
	MaxRecord = 16 << 20
	// MaxColumns is the width of an Excel sheet, whose export may have that many empty fields.
	MaxColumns = 16_384
)

// Errors of one record. Reading can continue after them.
var (
	ErrQuote = errors.New(`a quote is not closed, or a quote inside a quoted field is not doubled ("")`)
	ErrLarge = errors.New("the row is too large")

	errWide = fmt.Errorf("%w: it has more than %d columns", ErrLarge, MaxColumns)
	errLong = fmt.Errorf("%w: it has more than %d MiB", ErrLarge, MaxRecord>>20)
)

var wordStart = regexp.MustCompile(`^\w`)

// Records splits CSV into records. It differs from encoding/csv in its limits and in how it recovers: a quote inside an
// unquoted field is text, and an unclosed quote costs one line instead of swallowing the rows that follow.
type Records struct {
	in    *bufio.Reader
	comma string
	// choose returns the separator of the record that starts with a line. It is nil if comma is fixed.
	choose func(line string) string
	line   int // number of the last line returned by nextLine

	// buf has the lines of the current record from start to next, followed by lines that have to be read again.
	buf         []byte
	start, next int
	// fresh counts the bytes taken from in, and again those that were read again after an error.
	fresh, again int
}

// NewRecords returns a reader of CSV with the given separator.
func NewRecords(r io.Reader, comma rune) *Records {
	return &Records{in: bufio.NewReader(r), comma: string(comma)}
}

// NewMixedRecords returns a reader that asks for the separator of each record, given its first line. If there is none,
// the line is the record's only field, with any quotes.
func NewMixedRecords(r io.Reader, separator func(line string) string) *Records {
	return &Records{in: bufio.NewReader(r), choose: separator}
}

// Read returns the next record and the line on which it starts, or io.EOF.
func (r *Records) Read() (fields []string, line int, err error) {
	if r.again > 4*r.fresh+1<<20 { // recovering from each of many lines would take quadratic time
		return nil, r.line, fmt.Errorf("line %d: too many quotes are not closed", r.line)
	}
	if r.next > len(r.buf)/2 {
		r.buf = r.buf[:copy(r.buf, r.buf[r.next:])]
		r.next = 0
	}
	r.start, line = r.next, r.line+1
	text, err := r.nextLine()
	second := r.next
	if err == nil {
		fields, err = r.split(text)
	}
	if err != nil {
		r.again += r.next - second
		r.next = second
		r.line = line
	}
	return fields, line, err
}

// nextLine returns a line without its line break.
func (r *Records) nextLine() (string, error) {
	if r.next == len(r.buf) {
		if err := r.fill(); err != nil {
			return "", err
		}
	}
	line, _, _ := bytes.Cut(r.buf[r.next:], []byte{'\n'})
	r.next, r.line = r.next+len(line)+1, r.line+1
	if r.next-r.start > MaxRecord {
		return "", errLong
	}
	return string(bytes.TrimSuffix(line, []byte{'\r'})), nil
}

// fill appends a line and its line break to the buffer. Of a line that is too long, it keeps just enough to show that.
func (r *Records) fill() error {
	for size := 0; ; {
		part, err := r.in.ReadSlice('\n')
		if size <= MaxRecord {
			r.buf = append(r.buf, bytes.TrimSuffix(part, []byte{'\n'})...)
		}
		size += len(part)
		r.fresh += len(part)
		if err == nil || (errors.Is(err, io.EOF) && size > 0) {
			r.buf = append(r.buf, '\n')
			return nil
		} else if !errors.Is(err, bufio.ErrBufferFull) {
			r.buf = r.buf[:r.next]
			return err
		}
	}
}

// split returns the fields of the record that starts with a line.
func (r *Records) split(rest string) (fields []string, err error) {
	if r.choose != nil {
		if r.comma = r.choose(rest); r.comma == "" {
			return []string{rest}, nil
		}
	}
	for more := true; more; {
		if len(fields) == MaxColumns {
			return nil, errWide
		}
		var field string
		if strings.HasPrefix(strings.TrimLeft(rest, " "), `"`) {
			if field, rest, err = r.quoted(rest); err != nil {
				return nil, err
			}
			rest, more = strings.CutPrefix(rest, r.comma)
		} else {
			field, rest, more = strings.Cut(rest, r.comma)
		}
		fields = append(fields, field)
	}
	return fields, nil
}

// quoted reads a field that starts with a quote. rest is empty or starts with the separator.
func (r *Records) quoted(text string) (field, rest string, err error) {
	var b strings.Builder
	_, rest, _ = strings.Cut(text, `"`)
	multiline := false
	for {
		part, after, found := strings.Cut(rest, `"`)
		b.WriteString(part)
		rest = after
		if !found {
			if rest, err = r.nextLine(); errors.Is(err, io.EOF) || errors.Is(err, ErrLarge) {
				return "", "", ErrQuote
			} else if err != nil {
				return "", "", err
			}
			multiline = true
			b.WriteByte('\n')
		} else if rest, found = strings.CutPrefix(rest, `"`); found {
			b.WriteByte('"')
		} else {
			break
		}
	}
	tail, _, _ := strings.Cut(rest, r.comma)
	rest = rest[len(tail):]
	switch {
	case strings.TrimSpace(tail) == "":
		return b.String(), rest, nil
	case multiline || (r.comma != "\t" && (strings.Count(tail, `"`)%2 == 1 || wordStart.MatchString(tail))):
		return "", "", ErrQuote
	}
	return text[:len(text)-len(rest)], rest, nil // the field starts with a quotation: "So" he said
}
