package youtube

import (
	"bufio"
	"errors"
	"io"
	"strings"
)

// maxRecord is the maximum size of a record. Without it, an unclosed quote would turn the rest of the file into one
// record.
const maxRecord = 64 << 10

// splitter splits a file into records. A record ends at the first line break that follows an even number of quotes. The
// lines of an invalid record, except the first, can be pushed back, so that a stray quote loses only one row.
type splitter struct {
	r     *bufio.Reader
	queue []string // lines that were pushed back
	line  int      // lines used so far
	last  []string // lines of the latest record
}

func newSplitter(r io.Reader) *splitter { return &splitter{r: bufio.NewReaderSize(r, maxRecord)} }

// next returns a record and the line where it begins, or io.EOF.
func (s *splitter) next() (record string, line int, err error) {
	s.last = s.last[:0]
	size := 0
	odd := false
	for {
		l, err := s.read()
		if errors.Is(err, io.EOF) && len(s.last) > 0 {
			break
		}
		if err != nil {
			return "", 0, err
		}
		s.last = append(s.last, l)
		size += len(l)
		odd = odd != (strings.Count(l, `"`)%2 == 1)
		if !odd || size > maxRecord {
			break
		}
	}
	line = s.line + 1
	s.line += len(s.last)
	return strings.Join(s.last, ""), line, nil
}

// pushBack returns all lines of the latest record to the input, except the first.
func (s *splitter) pushBack() {
	if len(s.last) < 2 {
		return
	}
	back := s.last[1:]
	s.queue = append(append(make([]string, 0, len(back)+len(s.queue)), back...), s.queue...)
	s.line -= len(back)
	s.last = s.last[:1]
}

// read returns a line, including its line break. An overlong line is truncated, which makes its record invalid.
func (s *splitter) read() (string, error) {
	if len(s.queue) > 0 {
		l := s.queue[0]
		s.queue = s.queue[1:]
		return l, nil
	}
	b, err := s.r.ReadSlice('\n')
	l := string(b)
	for errors.Is(err, bufio.ErrBufferFull) {
		_, err = s.r.ReadSlice('\n')
	}
	if errors.Is(err, io.EOF) && l != "" {
		err = nil
	}
	return l, err
}
