package wire

import (
	"bytes"
	"encoding"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unsafe"

	"github.com/fxamacker/cbor/v2"
)

// A decoder reads one value into the memory at p, with the same result as the library but faster. Like an encoder,
// it is built once for each type. It accepts only what [Marshal] writes. For anything else it fails the reader, and
// [Unmarshal] lets the library decide.
type decoder func(r *Reader, p unsafe.Pointer)

var decoders typeCache[decoder]

// unmarshalers are the interfaces through which a type decodes itself.
var unmarshalers = []reflect.Type{reflect.TypeFor[cbor.Unmarshaler](), reflect.TypeFor[encoding.BinaryUnmarshaler]()}

var readers = sync.Pool{New: func() any { return new(Reader) }}

// decode reports whether the decoder of v's type could read b.
func decode(b []byte, v any) bool {
	target := reflect.ValueOf(v)
	if target.Kind() != reflect.Pointer || target.IsNil() {
		return false
	}
	r := readers.Get().(*Reader)
	defer readers.Put(r)
	*r = NewReader(b)
	decoderOf(target.Type().Elem())(r, target.UnsafePointer())
	return r.Err() == nil
}

func decoderOf(t reflect.Type) decoder { return decoders.get(t, newDecoder) }

// lazyDecoder builds a decoder on first use, and limits the nesting depth, because a type may be recursive.
func lazyDecoder(t reflect.Type) decoder {
	d := sync.OnceValue(func() decoder { return decoderOf(t) })
	return func(r *Reader, p unsafe.Pointer) {
		r.depth++
		if r.depth > maxNested {
			r.fail("nesting too deep")
			return
		}
		d()(r, p)
		r.depth--
	}
}

// libraryDecoder delegates a type to the CBOR library.
func libraryDecoder(t reflect.Type) decoder {
	return func(r *Reader, p unsafe.Pointer) {
		start := r.rest
		r.Skip()
		if r.err == nil && decMode.Unmarshal(start[:len(start)-len(r.rest)], reflect.NewAt(t, p).Interface()) != nil {
			r.fail("unexpected type")
		}
	}
}

// null consumes the next value if it is null.
func (r *Reader) null() bool {
	if len(r.rest) == 0 || r.rest[0] != cborNull {
		return false
	}
	r.rest = r.rest[1:]
	return true
}

// scalar returns a decoder that leaves its target unchanged on null.
func scalar[T any](read func(*Reader) T) decoder {
	return func(r *Reader, p unsafe.Pointer) {
		if !r.null() {
			*(*T)(p) = read(r)
		}
	}
}

func readUnsigned[T uint8 | uint16 | uint32 | uint64](r *Reader) T {
	n := r.Uint()
	if uint64(T(n)) != n {
		r.fail("number out of range")
	}
	return T(n)
}

func readTime(r *Reader) time.Time {
	t := r.Time()
	if t.IsZero() { // Marshal writes null
		r.fail("invalid time")
	}
	return t
}

var scalarDecoders = map[reflect.Kind]decoder{
	reflect.Bool:   scalar((*Reader).Bool),
	reflect.Uint8:  scalar(readUnsigned[uint8]),
	reflect.Uint16: scalar(readUnsigned[uint16]),
	reflect.Uint32: scalar(readUnsigned[uint32]),
	reflect.Uint64: scalar(readUnsigned[uint64]),
	reflect.Int64:  scalar((*Reader).Int),
	reflect.String: scalar(func(r *Reader) string { return string(r.Text()) }),
}

func newDecoder(t reflect.Type) decoder {
	switch kind := t.Kind(); {
	case t == timeType:
		return scalar(readTime)
	case slices.ContainsFunc(unmarshalers, reflect.PointerTo(t).Implements):
	case scalarDecoders[kind] != nil:
		return scalarDecoders[kind]
	case kind == reflect.Int && t.Size() == 8:
		return scalarDecoders[reflect.Int64]
	case kind == reflect.Array && t.Elem().Kind() == reflect.Uint8:
		return newByteArrayDecoder(t.Len())
	case kind == reflect.Array:
		return newArrayDecoder(t)
	case kind == reflect.Slice:
		return newSliceDecoder(t)
	case kind == reflect.Pointer && t.Elem().Kind() != reflect.Pointer:
		return newPointerDecoder(t.Elem())
	case kind == reflect.Struct:
		return newStructDecoder(t)
	}
	return libraryDecoder(t)
}

func newByteArrayDecoder(n int) decoder {
	return func(r *Reader, p unsafe.Pointer) {
		if r.null() {
			return
		}
		if b := r.Bytes(); len(b) == n {
			copy(unsafe.Slice((*byte)(p), n), b)
		} else {
			r.fail("unexpected byte string length")
		}
	}
}

func newPointerDecoder(elem reflect.Type) decoder {
	d := lazyDecoder(elem)
	return func(r *Reader, p unsafe.Pointer) {
		target := (*unsafe.Pointer)(p)
		if r.null() {
			*target = nil
			return
		}
		if *target == nil {
			*target = reflect.New(elem).UnsafePointer()
		}
		d(r, *target)
	}
}

func newSliceDecoder(t reflect.Type) decoder {
	size := t.Elem().Size()
	d := lazyDecoder(t.Elem())
	ofBytes := t.Elem().Kind() == reflect.Uint8
	return func(r *Reader, p unsafe.Pointer) {
		if r.null() {
			*(*[]byte)(p) = nil // all nil slices have the same representation
			return
		}
		if ofBytes {
			*(*[]byte)(p) = bytes.Clone(r.Bytes())
			return
		}
		s := reflect.NewAt(t, p).Elem()
		n := r.Array()
		if n > maxElements {
			r.fail("too many elements")
			return
		}
		if n == 0 || s.Cap() < n {
			s.Set(reflect.MakeSlice(t, n, n))
		}
		s.SetLen(n)
		for i := 0; i < n && r.err == nil; i++ {
			d(r, unsafe.Add(s.UnsafePointer(), uintptr(i)*size))
		}
	}
}

// A member describes how to decode one struct field.
type member struct {
	key    uint64
	offset uintptr
	decode decoder
}

// membersOf returns a struct's encoded fields in key order. ok is false unless they have distinct integer keys.
func membersOf(t reflect.Type) (members []member, ok bool) {
	for i := range t.NumField() {
		f := t.Field(i)
		tag := f.Tag.Get("cbor")
		if tag == "-" || (!f.IsExported() && !f.Anonymous) {
			continue
		}

		number, _, numbered := strings.Cut(tag, ",keyasint")
		key, err := strconv.ParseUint(number, 10, 16)
		taken := slices.ContainsFunc(members, func(m member) bool { return m.key == key })
		if err != nil || !numbered || !f.IsExported() || taken {
			return nil, false
		}
		members = append(members, member{key, f.Offset, decoderOf(f.Type)})
	}

	slices.SortFunc(members, func(a, b member) int { return int(a.key) - int(b.key) })
	return members, true
}

func newStructDecoder(t reflect.Type) decoder {
	members, ok := membersOf(t)
	if !ok {
		return libraryDecoder(t)
	}

	return func(r *Reader, p unsafe.Pointer) {
		rest := members // Marshal writes the keys in ascending order
		for n, next := r.Map(), uint64(0); n > 0 && r.err == nil; n-- {
			major, key := r.head()
			for len(rest) > 0 && rest[0].key < key {
				rest = rest[1:]
			}

			switch {
			case major != majorUint || key < next || key > math.MaxUint32:
				r.fail("unexpected key")
			case len(rest) == 0 || rest[0].key != key:
				r.Skip()
			default:
				rest[0].decode(r, unsafe.Add(p, rest[0].offset))
			}
			next = key + 1
		}
	}
}

// newArrayDecoder fails on an array of another length, which the library then pads or truncates.
func newArrayDecoder(t reflect.Type) decoder {
	n := t.Len()
	size := t.Elem().Size()
	d := lazyDecoder(t.Elem())
	return func(r *Reader, p unsafe.Pointer) {
		if r.Array() != n {
			r.fail("unexpected length")
		}
		for i := 0; i < n && r.err == nil; i++ {
			d(r, unsafe.Add(p, uintptr(i)*size))
		}
	}
}
