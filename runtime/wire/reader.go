package wire

import (
	"encoding/binary"
	"errors"
	"fmt"
	"time"
	"unicode/utf8"
)

// Major types of CBOR, and the simple values that Marshal writes.
const (
	majorUint  = 0
	majorInt   = 1
	majorBytes = 2
	majorText  = 3
	majorArray = 4
	majorMap   = 5
	majorTag   = 6
	majorOther = 7

	cborFalse = 0xf4
	cborTrue  = 0xf5
	cborNull  = 0xf6
)

// maxNested limits the nesting depth of a skipped value, as it does for Unmarshal.
const maxNested = 32

// ErrValue is wrapped by a Reader's error if the data is malformed or has an unexpected type.
var ErrValue = errors.New("wire: a value cannot be read")

// A Reader decodes the output of [Marshal] one data item at a time, for callers that need few fields or high speed. It
// does not allocate, except for strings that the caller copies. Errors are sticky: after a type mismatch, all reads
// return zero values, and Err reports the cause. Null reads as the zero value of any type.
//
//	for n := r.Map(); n > 0; n-- {
//		switch r.Uint() {
//		case 1:
//			v.Name = string(r.Text())
//		default:
//			r.Skip()
//		}
//	}
type Reader struct {
	rest  []byte
	err   error
	depth int // current nesting depth of the decoders
}

// NewReader returns a reader for an encoded value.
func NewReader(b []byte) Reader { return Reader{rest: b} }

// Err returns the first error. Call it after reading the whole value, because unread data is also an error.
func (r *Reader) Err() error {
	if r.err == nil && len(r.rest) > 0 {
		r.fail("trailing data")
	}
	return r.err
}

func (r *Reader) fail(why string) {
	if r.err == nil {
		r.err = fmt.Errorf("%w: %s", ErrValue, why)
	}
	r.rest = nil
}

// head reads the head of the next data item: its major type and argument.
func (r *Reader) head() (major byte, n uint64) {
	if len(r.rest) == 0 {
		r.fail("unexpected end of data")
		return majorOther, 0
	}

	first := r.rest[0]
	size := 0
	major = first >> 5
	n = uint64(first & 31)
	switch b := r.rest[1:]; {
	case n < 24: // the argument is in the initial byte
	case n == 24 && len(b) >= 1:
		n = uint64(b[0])
		size = 1
	case n == 25 && len(b) >= 2:
		n = uint64(binary.BigEndian.Uint16(b))
		size = 2
	case n == 26 && len(b) >= 4:
		n = uint64(binary.BigEndian.Uint32(b))
		size = 4
	case n == 27 && len(b) >= 8:
		n = binary.BigEndian.Uint64(b)
		size = 8
	default:
		r.fail("missing length or unexpected end of data")
		return majorOther, 0
	}

	r.rest = r.rest[1+size:]
	return major, n
}

// next reads the head of a data item of the given major type, and returns its argument, or 0 for null.
func (r *Reader) next(major byte) uint64 {
	if len(r.rest) > 0 && r.rest[0] == cborNull {
		r.rest = r.rest[1:]
		return 0
	}
	got, n := r.head()
	if got != major {
		r.fail("unexpected type")
		return 0
	}
	return n
}

// count reads a length, and checks that the input can hold that many elements of at least size bytes.
func (r *Reader) count(major byte, size int) int {
	n := r.next(major)
	if n > uint64(len(r.rest)/size) {
		r.fail("unexpected end of data")
		return 0
	}
	return int(n)
}

// Map reads the head of a map, and returns the number of key-value pairs that follow.
func (r *Reader) Map() int { return r.count(majorMap, 2) }

// Array reads the head of an array, and returns the number of elements that follow.
func (r *Reader) Array() int { return r.count(majorArray, 1) }

// Uint reads an unsigned integer.
func (r *Reader) Uint() uint64 { return r.next(majorUint) }

// Int reads a signed integer.
func (r *Reader) Int() int64 {
	if len(r.rest) > 0 && r.rest[0]>>5 == majorInt {
		_, n := r.head()
		return r.small(n, -1)
	}
	return r.small(r.next(majorUint), 0)
}

// small returns n, or its complement if sign is -1. It fails if n overflows an int64.
func (r *Reader) small(n uint64, sign int64) int64 {
	if int64(n) < 0 {
		r.fail("number out of range")
		return 0
	}
	return int64(n) ^ sign
}

// Bool reads a Boolean.
func (r *Reader) Bool() bool {
	if len(r.rest) == 0 || r.rest[0] < cborFalse || r.rest[0] > cborNull {
		r.fail("unexpected type")
		return false
	}
	is := r.rest[0] == cborTrue
	r.rest = r.rest[1:]
	return is
}

// Bytes reads a byte string. The result aliases the input.
func (r *Reader) Bytes() []byte { return r.take(r.count(majorBytes, 1)) }

// Text reads a UTF-8 string. The result aliases the input.
func (r *Reader) Text() []byte {
	b := r.take(r.count(majorText, 1))
	if !utf8.Valid(b) {
		r.fail("string is not valid UTF-8")
		return nil
	}
	return b
}

func (r *Reader) take(n int) []byte {
	b := r.rest[:n:n]
	r.rest = r.rest[n:]
	return b
}

// Fill reads a byte string into array, such as an ID. The string must be empty or have the same length.
func (r *Reader) Fill(array []byte) {
	b := r.Bytes()
	if len(b) > 0 && len(b) != len(array) {
		r.fail("unexpected byte string length")
		return
	}
	copy(array, b)
}

// Time reads a time.
func (r *Reader) Time() time.Time {
	text := r.Text()
	if len(text) == 0 {
		return time.Time{}
	}
	t, err := time.Parse(time.RFC3339Nano, string(text))
	if err != nil {
		r.fail("invalid time")
	}
	return t
}

// Skip skips the next value.
func (r *Reader) Skip() { r.skip(maxNested) }

// Decode reads the next value with [Unmarshal]. It allocates, so it is for fields that are rarely present.
func (r *Reader) Decode(v any) {
	start := r.rest
	r.Skip()
	if r.err == nil && Unmarshal(start[:len(start)-len(r.rest)], v) != nil {
		r.fail("a value of another type")
	}
}

func (r *Reader) skip(depth int) {
	major, n := r.head()
	if depth == 0 {
		r.fail("nesting too deep")
		return
	}

	switch major {
	case majorBytes, majorText:
		if n > uint64(len(r.rest)) {
			r.fail("unexpected end of data")
			return
		}
		r.rest = r.rest[n:]
	case majorMap, majorArray:
		if n > uint64(len(r.rest)) {
			r.fail("unexpected end of data")
			return
		}
		if major == majorMap {
			n *= 2
		}
		for ; n > 0 && r.err == nil; n-- {
			r.skip(depth - 1)
		}
	case majorTag:
		r.skip(depth - 1)
	}
}
