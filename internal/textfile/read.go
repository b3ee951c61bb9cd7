// Package textfile reads user-supplied text files as spreadsheets, databases and editors save them. It honors byte
// order marks and detects compression. If a file is ambiguous, the error explains how to resolve that.
package textfile

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Open returns a file's text without its byte order mark. It decodes gzip, UTF-16, and the encoding that an XML file
// declares. Other encodings are decoded only if name specifies one. Otherwise the bytes are passed through, for
// [NotUTF8] to report.
func Open(r io.Reader, name string) (io.Reader, error) {
	text, err := open(r, name)
	if err != nil {
		return nil, err
	}
	b := bufio.NewReaderSize(text, 64<<10)
	head, _ := b.Peek(4 << 10)            // a later Read reports the error
	if bytes.HasPrefix(head, gzipMagic) { // a second Open would unpack it, behind the caller's size limit
		return nil, errNested
	}
	if bytes.IndexByte(head, '\r') >= 0 && bytes.IndexByte(head, '\n') < 0 {
		return crLineReader{b}, nil
	}
	return b, nil
}

var gzipMagic = []byte{0x1f, 0x8b}

// errNested refuses layers of compression. They multiply the work, and a file can even contain itself.
var errNested = errors.New("this file is compressed more than once; extract it first")

// crLineReader converts CR line endings, which classic Mac OS used and one of Excel's CSV formats still uses.
type crLineReader struct{ from io.Reader }

func (r crLineReader) Read(p []byte) (int, error) {
	n, err := r.from.Read(p)
	for i := range p[:n] {
		if p[i] == '\r' {
			p[i] = '\n'
		}
	}
	return n, err
}

// declared matches the encoding in an XML declaration.
var declared = regexp.MustCompile(`^\s*<\?xml[^>]*\sencoding=["']([\w-]+)["']`)

func open(r io.Reader, name string) (io.Reader, error) {
	b := bufio.NewReaderSize(r, 64<<10)
	head, err := b.Peek(4)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	switch {
	case bytes.HasPrefix(head, gzipMagic):
		if _, nested := r.(*gzip.Reader); nested {
			return nil, errNested
		}
		z, err := gzip.NewReader(b)
		if err != nil {
			return nil, fmt.Errorf("invalid gzip file: %w", err)
		}
		return open(z, name)
	case bytes.HasPrefix(head, []byte("PK\x03\x04")):
		return nil, errors.New("this is a ZIP archive or a spreadsheet file; extract it, or save it as CSV")
	case bytes.HasPrefix(head, []byte("\xef\xbb\xbf")):
		_, err = b.Discard(3)
		return b, err
	case bytes.HasPrefix(head, []byte{0xff, 0xfe}), len(head) == 4 && head[0] != 0 && head[1] == 0:
		return decoded(b, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)), nil
	case bytes.HasPrefix(head, []byte{0xfe, 0xff}), len(head) == 4 && head[0] == 0 && head[1] != 0:
		return decoded(b, unicode.UTF16(unicode.BigEndian, unicode.UseBOM)), nil
	case name == "":
		start, _ := b.Peek(200)
		if m := declared.FindSubmatch(start); m != nil && !strings.HasPrefix(strings.ToLower(string(m[1])), "utf") {
			name = string(m[1])
			break
		}
		return b, nil
	}
	e, err := htmlindex.Get(name)
	if err != nil {
		return nil, fmt.Errorf(
			"unknown encoding %q; common encodings are windows-1252, windows-1251, shift_jis and gbk", name)
	}
	return decoded(b, e), nil
}

func decoded(r io.Reader, e encoding.Encoding) io.Reader {
	return transform.NewReader(r, e.NewDecoder())
}

// ErrEncoding reports text that is not UTF-8.
var ErrEncoding = errors.New("invalid UTF-8")

// NotUTF8 returns nil for valid UTF-8, and otherwise an error that names the likely cause.
func NotUTF8(text []byte) error {
	for i := 0; i < len(text); {
		r, n := utf8.DecodeRune(text[i:])
		if r != utf8.RuneError || n > 1 {
			i += n
			continue
		}
		if cutOff(text[i:]) {
			return fmt.Errorf(
				"%w: a character is truncated; if this happens often, save the file as UTF-8", ErrEncoding)
		}
		looks := "Windows-1252"
		if looksNonLatin(text[i:]) {
			looks = "a legacy encoding, such as windows-1251 or shift_jis"
		}
		return fmt.Errorf("%w: this looks like %s; save the file as UTF-8", ErrEncoding, looks)
	}
	return nil
}

// cutOff reports whether invalid text starts with two or three bytes of a longer UTF-8 sequence.
func cutOff(text []byte) bool { return len(text) >= 2 && !utf8.FullRune(text[:2]) }

// looksNonLatin reports whether text starts with three non-ASCII bytes. In Western languages, accented letters rarely
// occur in runs.
func looksNonLatin(text []byte) bool {
	return len(text) > 2 && text[0] >= 0x80 && text[1] >= 0x80 && text[2] >= 0x80
}

// UTF8 returns a reader that fails at the first invalid UTF-8 sequence, and reports its line number.
func UTF8(r io.Reader) io.Reader { return &checked{from: r, line: 1} }

type checked struct {
	from io.Reader
	line int
	have []byte // read, but not yet returned
	good int    // the number of validated bytes in have
	err  error
}

func (c *checked) Read(p []byte) (int, error) {
	for c.good == 0 && c.err == nil {
		c.fill()
	}
	if c.good == 0 {
		return 0, c.err
	}
	n := copy(p, c.have[:c.good])
	c.have = c.have[n:]
	c.good -= n
	return n, nil
}

func (c *checked) fill() {
	buf := make([]byte, 32<<10)
	n, err := c.from.Read(buf)
	c.have = append(c.have, buf[:n]...)
	end := len(c.have)
	if err == nil { // the read may have ended inside a character
		for end > 0 && end > len(c.have)-utf8.UTFMax && !utf8.RuneStart(c.have[end-1]) {
			end--
		}
		if end > 0 && !utf8.FullRune(c.have[end-1:]) {
			end--
		} else {
			end = len(c.have)
		}
	}
	if bad := invalid(c.have[:end]); bad >= 0 {
		line := c.line + bytes.Count(c.have[:bad], []byte{'\n'})
		err = fmt.Errorf("line %d: %w", line, NotUTF8(c.have[bad:]))
		end = bad
	}
	c.line += bytes.Count(c.have[:end], []byte{'\n'})
	c.good = end
	c.err = err
}

// invalid returns the offset of the first invalid UTF-8 sequence, or -1.
func invalid(b []byte) int {
	if utf8.Valid(b) {
		return -1
	}
	for i := 0; ; {
		r, n := utf8.DecodeRune(b[i:])
		if r == utf8.RuneError && n == 1 {
			return i
		}
		i += n
	}
}
