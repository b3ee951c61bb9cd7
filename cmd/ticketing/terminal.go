package main

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"unicode"
	"unicode/utf8"

	"golang.org/x/term"
)

// escapingWriter writes the characters that control a terminal as \uXXXX. It wraps the standard output and error of
// every command, because almost any message can quote a file, a list entry or a comment. JSON keeps its value.
type escapingWriter struct{ to io.Writer }

func (w escapingWriter) Write(p []byte) (int, error) {
	var escaped []byte
	rest := p
	for i := bytes.IndexFunc(rest, controlsTerminal); i >= 0; i = bytes.IndexFunc(rest, controlsTerminal) {
		r, size := utf8.DecodeRune(rest[i:])
		escaped = fmt.Appendf(escaped, `%s\u%04x`, rest[:i], r)
		rest = rest[i+size:]
	}
	if _, err := w.to.Write(append(escaped, rest...)); err != nil {
		return 0, err
	}
	return len(p), nil
}

// controlsTerminal reports whether r is a control character other than newline and tab, or a bidirectional embedding
// or override.
func controlsTerminal(r rune) bool {
	return (unicode.IsControl(r) && r != '\n' && r != '\t') || ('\u202a' <= r && r <= '\u202e')
}

// unescaped returns the stream behind an escapingWriter, for our own escape sequences and for binary data. Pass any
// other text through printable first.
func unescaped(w io.Writer) io.Writer {
	if e, ok := w.(escapingWriter); ok {
		return e.to
	}
	return w
}

// terminal reports whether a stream is a terminal, and returns its file descriptor.
func terminal(stream any) (int, bool) {
	if e, ok := stream.(escapingWriter); ok {
		stream = e.to
	}
	f, ok := stream.(*os.File)
	if !ok {
		return 0, false
	}
	fd := int(f.Fd())
	return fd, term.IsTerminal(fd)
}
