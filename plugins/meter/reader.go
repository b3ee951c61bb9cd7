package meter

import (
	"fmt"
	"unicode/utf8"
)

// Error messages that apply to any section, and the limit for names in messages.
const (
	truncated        = "is truncated"
	longLEB          = "has a LEB128 integer that is too long"
	badUTF8          = "has a name that is not UTF-8"
	maxNameInMessage = 64 // bytes
)

// A reader decodes the binary format. Errors are sticky: after the first one, the input is exhausted and every read
// returns zero. Callers need to check ok only before they act on a value, and in loops over an untrusted count.
type reader struct {
	b      []byte // the module up to the end of the readable range, so that positions are module offsets
	pos    int
	msg    string // the first error, or ""
	errPos int    // the position of that error
}

func (r *reader) fail(format string, args ...any) { r.failAt(r.pos, format, args...) }

// failAt records an error at a position, unless there is one already, and skips the rest of the input.
func (r *reader) failAt(at int, format string, args ...any) {
	if r.msg == "" {
		r.msg = fmt.Sprintf(format, args...)
		r.errPos = at
	}
	r.pos = len(r.b)
}

// ok reports whether no error has occurred.
func (r *reader) ok() bool { return r.msg == "" }

// more reports whether anything is left to read.
func (r *reader) more() bool { return r.pos < len(r.b) }

func (r *reader) byte() byte {
	if r.pos >= len(r.b) {
		r.fail(truncated)
		return 0
	}
	c := r.b[r.pos]
	r.pos++
	return c
}

// u32 reads an unsigned 32-bit LEB128 integer, which may be padded to five bytes.
func (r *reader) u32() uint32 {
	if r.pos < len(r.b) && r.b[r.pos] < 0x80 { // fast path: most values fit in one byte
		r.pos++
		return uint32(r.b[r.pos-1])
	}

	at := r.pos
	var v uint32
	for shift := 0; shift < 35; shift += 7 {
		c := r.byte()
		v |= uint32(c&0x7f) << shift
		if c < 0x80 {
			if shift == 28 && c > 0x0f {
				break
			}
			return v
		}
	}

	r.failAt(at, longLEB)
	return 0
}

// s32 reads a signed 32-bit LEB128 integer, and returns its two's complement bits. The engine validates the unused bits
// of the last byte.
func (r *reader) s32() (v uint32) {
	at := r.pos
	for shift := 0; shift < 35; shift += 7 {
		c := r.byte()
		v |= uint32(c&0x7f) << shift
		if c < 0x80 {
			if c&0x40 != 0 && shift < 28 {
				v |= ^uint32(0) << (shift + 7)
			}
			return v
		}
	}
	r.failAt(at, longLEB)
	return 0
}

// skipLEB skips a LEB128 integer of at most n bytes.
func (r *reader) skipLEB(n int) {
	at := r.pos
	for range n {
		if r.byte() < 0x80 {
			return
		}
	}
	r.failAt(at, longLEB)
}

// take returns the next n bytes without copying them.
func (r *reader) take(n uint32) []byte {
	if uint64(n) > uint64(len(r.b)-r.pos) {
		r.fail(truncated)
		return nil
	}
	b := r.b[r.pos : r.pos+int(n)]
	r.pos += int(n)
	return b
}

// subReader consumes n bytes, and returns a reader for them. That reader inherits any error.
func (r *reader) subReader(n uint32) reader {
	at := r.pos
	r.take(n)
	if !r.ok() {
		at = r.pos
	}
	return reader{b: r.b[:r.pos], pos: at, msg: r.msg, errPos: r.errPos}
}

// bytes reads a length-prefixed byte string.
func (r *reader) bytes() []byte { return r.take(r.u32()) }

// name reads a length-prefixed UTF-8 string.
func (r *reader) name() string {
	at := r.pos
	b := r.bytes()
	if !utf8.Valid(b) {
		r.failAt(at, badUTF8)
		return ""
	}
	return string(b)
}

// count reads the length of a vector, and fails if it exceeds limit. what names the elements in the error.
func (r *reader) count(limit int, what string) int {
	at := r.pos
	n := r.u32()
	if uint64(n) > uint64(limit) {
		r.failAt(at, "has %d %s; at most %d are allowed", n, what, limit)
		return 0
	}
	return int(n)
}

// index reads an index that must be below n.
func (r *reader) index(n int, what string) uint32 {
	at := r.pos
	i := r.u32()
	if uint64(i) >= uint64(n) {
		r.failAt(at, "refers to %s %d, which does not exist", what, i)
		return 0
	}
	return i
}

// truncateName shortens an untrusted name for an error message.
func truncateName(name string) string {
	if len(name) <= maxNameInMessage {
		return name
	}
	return name[:maxNameInMessage] + "…"
}

// appendU32 appends the shortest unsigned LEB128 form of a number.
func appendU32(b []byte, v uint32) []byte {
	for v >= 0x80 {
		b = append(b, byte(v)|0x80)
		v >>= 7
	}
	return append(b, byte(v))
}

// appendS64 appends the shortest signed LEB128 form of a number.
func appendS64(b []byte, v int64) []byte {
	for {
		c := byte(v & 0x7f)
		v >>= 7
		if (v == 0 && c&0x40 == 0) || (v == -1 && c&0x40 != 0) {
			return append(b, c)
		}
		b = append(b, c|0x80)
	}
}

func appendName(b []byte, name string) []byte {
	return append(appendU32(b, uint32(len(name))), name...)
}
