package textfile

import (
	"bufio"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
)

// ErrQuote reports a quoted field that does not end properly.
var ErrQuote = errors.New(`a quote is not closed, or a quote inside a quoted field is not doubled ("")`)

var wordStart = regexp.MustCompile(`^\w`)

// recordReader splits CSV into records. It differs from encoding/csv in how it recovers: a quote inside an unquoted
// field is text, and an unclosed quote costs one line instead of swallowing the rows that follow.
type recordReader struct {
	in     *bufio.Reader
	comma  string
	line   int      // number of the last line returned by nextLine
	unread []string // lines to read again, last first
}

// nextLine returns a line without its line break.
func (r *recordReader) nextLine() (line string, err error) {
	if n := len(r.unread); n > 0 {
		line, r.unread = r.unread[n-1], r.unread[:n-1]
	} else {
		if line, err = r.in.ReadString('\n'); err != nil && (line == "" || !errors.Is(err, io.EOF)) {
			return "", err
		}
		line = strings.TrimSuffix(strings.TrimSuffix(line, "\n"), "\r")
	}
	r.line++
	return line, nil
}

// read returns the next record and the line on which it starts. After ErrQuote, reading can continue.
func (r *recordReader) read() (fields []string, start int, err error) {
	rest, err := r.nextLine()
	if err != nil {
		return nil, 0, err
	}
	start = r.line
	var continued []string // the record's lines after the first
	for more := true; more; {
		var field string
		if strings.HasPrefix(strings.TrimLeft(rest, " "), `"`) {
			field, rest, err = r.quoted(rest, &continued)
			rest, more = strings.CutPrefix(rest, r.comma)
		} else {
			field, rest, more = strings.Cut(rest, r.comma)
		}
		if err != nil {
			slices.Reverse(continued)
			r.unread, r.line = append(r.unread, continued...), start
			return nil, start, err
		}
		fields = append(fields, field)
	}
	return fields, start, nil
}

// quoted reads a field that starts with a quote. rest is empty or starts with the separator.
func (r *recordReader) quoted(text string, continued *[]string) (field, rest string, err error) {
	var b strings.Builder
	_, rest, _ = strings.Cut(text, `"`)
	multiline := false
	for {
		part, after, found := strings.Cut(rest, `"`)
		b.WriteString(part)
		if rest = after; !found {
			if rest, err = r.nextLine(); errors.Is(err, io.EOF) {
				return "", "", ErrQuote
			} else if err != nil {
				return "", "", err
			}
			*continued, multiline = append(*continued, rest), true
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
	case multiline || r.comma != "\t" && (strings.Count(tail, `"`)%2 == 1 || wordStart.MatchString(tail)):
		return "", "", ErrQuote
	}
	return text[:len(text)-len(rest)], rest, nil // the field starts with a quotation: "So" he said
}
