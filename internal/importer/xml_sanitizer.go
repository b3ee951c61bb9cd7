package importer

import (
	"bufio"
	"fmt"
	"regexp"
	"strconv"
	"unicode/utf8"

	"ticketing/internal/textfile"
)

// invalidByte replaces each byte that is not UTF-8. It is a Unicode noncharacter that XML allows.
const invalidByte = '\ufdd0'

// maxTag is the size limit of a tag, in bytes. The decoder needs 50 bytes for an attribute of two.
const maxTag = 256 << 10

// xmlSanitizer drops the characters that XML forbids, whether raw or written as references, and counts lines. It also
// limits the size of a token, which the decoder holds in memory.
type xmlSanitizer struct {
	from    *bufio.Reader
	line    int
	err     error  // from the underlying reader, including io.EOF
	pending []byte // the unread bytes of the current character
	buf     [utf8.UTFMax]byte

	last  byte    // the byte that was read last
	token int     // bytes of the current token so far
	head  [2]byte // its first bytes
}

// startToken must be called before the decoder reads a token.
func (s *xmlSanitizer) startToken() {
	s.token = 0
	if s.last == '<' { // the decoder found the end of a text by reading this byte
		s.head[0], s.token = '<', 1
	}
}

// count adds a byte to the current token.
func (s *xmlSanitizer) count(b byte) error {
	s.last = b
	if s.token < len(s.head) {
		s.head[s.token] = b
	}
	s.token++
	switch {
	case s.token > textfile.MaxRecord:
		s.err = fmt.Errorf("line %d: a text is longer than %d MiB", s.line, textfile.MaxRecord>>20)
	case s.token > maxTag && s.head[0] == '<' && s.head[1] != '!':
		s.err = fmt.Errorf("line %d: a tag is longer than %d KiB", s.line, maxTag>>10)
	}
	return s.err
}

// Read implements io.Reader.
func (s *xmlSanitizer) Read(p []byte) (n int, err error) {
	for ; n < len(p); n++ {
		if p[n], err = s.ReadByte(); err != nil {
			break
		}
	}
	return n, err
}

// ReadByte implements io.ByteReader.
func (s *xmlSanitizer) ReadByte() (byte, error) {
	for len(s.pending) == 0 {
		r, size, err := s.from.ReadRune()
		switch {
		case err != nil:
			s.err = err
			return 0, err
		case r == utf8.RuneError && size == 1:
			r = invalidByte
		case r == '\n':
			s.line++
		case !legalInXML(r) || r == invalidByte || (r == '&' && s.skipIllegalReference()):
			continue
		}
		s.pending = utf8.AppendRune(s.buf[:0], r)
	}
	b := s.pending[0]
	s.pending = s.pending[1:]
	return b, s.count(b)
}

var characterReference = regexp.MustCompile(`^#(?:(\d+)|[xX]([[:xdigit:]]+));`)

// skipIllegalReference skips the rest of a reference such as &#8; after its ampersand.
func (s *xmlSanitizer) skipIllegalReference() bool {
	next, _ := s.from.Peek(24) // an error comes again with the next read
	m := characterReference.FindSubmatch(next)
	if m == nil {
		return false
	}
	digits := m[1]
	base := 10
	if digits == nil {
		digits = m[2]
		base = 16
	}
	if n, err := strconv.ParseInt(string(digits), base, 32); err == nil && legalInXML(rune(n)) {
		return false
	}
	_, _ = s.from.Discard(len(m[0])) // the bytes are buffered
	return true
}

func legalInXML(r rune) bool {
	return r == '\t' || r == '\n' || r == '\r' || (r >= ' ' && utf8.ValidRune(r) && r != 0xfffe && r != 0xffff)
}
