package wire

import (
	"encoding"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unsafe"

	"github.com/fxamacker/cbor/v2"
)

// An encoder appends the CBOR encoding of the value at p, with the same bytes as the library but faster. With the
// library, encoding takes an eighth of a comment's CPU time. An encoder is built once per type from its field tags.
// Rare types are delegated to the library: maps, floats, interfaces, and structs with non-integer keys.
type encoder func(b []byte, p unsafe.Pointer) []byte

var encoders typeCache[encoder]

// Append appends the output of [Marshal] to b.
func Append(b []byte, v any) []byte {
	r := reflect.ValueOf(v)
	switch r.Kind() {
	case reflect.Pointer:
		if r.IsNil() {
			return append(b, cborNull)
		}
	case reflect.Struct, reflect.Array, reflect.Slice:
		p := reflect.New(r.Type())
		p.Elem().Set(r)
		r = p
	default:
		return append(b, byLibrary(v)...)
	}
	return encoderOf(r.Type().Elem())(b, r.UnsafePointer())
}

func encoderOf(t reflect.Type) encoder { return encoders.get(t, newEncoder) }

// lazyEncoder builds an encoder on first use, because a type may be recursive.
func lazyEncoder(t reflect.Type) func() encoder {
	return sync.OnceValue(func() encoder { return encoderOf(t) })
}

// libraryEncoder delegates a type to the CBOR library.
func libraryEncoder(t reflect.Type) encoder {
	return func(b []byte, p unsafe.Pointer) []byte {
		return append(b, byLibrary(reflect.NewAt(t, p).Interface())...)
	}
}

// appendHead appends the head of a data item: its major type, and its value or length.
func appendHead(b []byte, major byte, n uint64) []byte {
	major <<= 5
	switch {
	case n < 24:
		return append(b, major|byte(n))
	case n < 1<<8:
		return append(b, major|24, byte(n))
	case n < 1<<16:
		return append(b, major|25, byte(n>>8), byte(n))
	case n < 1<<32:
		return append(b, major|26, byte(n>>24), byte(n>>16), byte(n>>8), byte(n))
	}
	return append(b, major|27, byte(n>>56), byte(n>>48), byte(n>>40), byte(n>>32),
		byte(n>>24), byte(n>>16), byte(n>>8), byte(n))
}

func appendInt(b []byte, v int64) []byte {
	if v < 0 {
		return appendHead(b, majorInt, uint64(-1-v))
	}
	return appendHead(b, majorUint, uint64(v))
}

var (
	timeType = reflect.TypeFor[time.Time]()
	// marshalers are the interfaces through which a type encodes itself.
	marshalers = []reflect.Type{reflect.TypeFor[cbor.Marshaler](), reflect.TypeFor[encoding.BinaryMarshaler]()}
)

func newEncoder(t reflect.Type) encoder {
	if t == timeType {
		return appendTime
	}
	if slices.ContainsFunc(marshalers, reflect.PointerTo(t).Implements) {
		return libraryEncoder(t)
	}

	switch t.Kind() {
	case reflect.Bool:
		return func(b []byte, p unsafe.Pointer) []byte {
			if *(*bool)(p) {
				return append(b, cborTrue)
			}
			return append(b, cborFalse)
		}
	case reflect.Uint8:
		return func(b []byte, p unsafe.Pointer) []byte { return appendHead(b, majorUint, uint64(*(*uint8)(p))) }
	case reflect.Uint16:
		return func(b []byte, p unsafe.Pointer) []byte { return appendHead(b, majorUint, uint64(*(*uint16)(p))) }
	case reflect.Uint32:
		return func(b []byte, p unsafe.Pointer) []byte { return appendHead(b, majorUint, uint64(*(*uint32)(p))) }
	case reflect.Uint64:
		return func(b []byte, p unsafe.Pointer) []byte { return appendHead(b, majorUint, *(*uint64)(p)) }
	case reflect.Int64:
		return func(b []byte, p unsafe.Pointer) []byte { return appendInt(b, *(*int64)(p)) }
	case reflect.Int:
		return func(b []byte, p unsafe.Pointer) []byte { return appendInt(b, int64(*(*int)(p))) }
	case reflect.String:
		return func(b []byte, p unsafe.Pointer) []byte {
			s := *(*string)(p)
			return append(appendHead(b, majorText, uint64(len(s))), s...)
		}
	case reflect.Pointer:
		e := lazyEncoder(t.Elem())
		return func(b []byte, p unsafe.Pointer) []byte {
			if p = *(*unsafe.Pointer)(p); p == nil {
				return append(b, cborNull)
			}
			return e()(b, p)
		}
	case reflect.Array:
		return newArrayEncoder(t.Elem(), t.Len())
	case reflect.Slice:
		return newSliceEncoder(t.Elem())
	case reflect.Struct:
		return newStructEncoder(t)
	}
	return libraryEncoder(t)
}

func newArrayEncoder(elem reflect.Type, n int) encoder {
	if elem.Kind() == reflect.Uint8 {
		return func(b []byte, p unsafe.Pointer) []byte {
			return append(appendHead(b, majorBytes, uint64(n)), unsafe.Slice((*byte)(p), n)...)
		}
	}

	size := elem.Size()
	e := lazyEncoder(elem)
	return func(b []byte, p unsafe.Pointer) []byte {
		b = appendHead(b, majorArray, uint64(n))
		for i := range n {
			b = e()(b, unsafe.Add(p, uintptr(i)*size))
		}
		return b
	}
}

func newSliceEncoder(elem reflect.Type) encoder {
	if elem.Kind() == reflect.Uint8 {
		return func(b []byte, p unsafe.Pointer) []byte {
			s := *(*[]byte)(p)
			if s == nil {
				return append(b, cborNull)
			}
			return append(appendHead(b, majorBytes, uint64(len(s))), s...)
		}
	}

	size := elem.Size()
	e := lazyEncoder(elem)
	return func(b []byte, p unsafe.Pointer) []byte {
		s := *(*[]struct{})(p) // all slice headers have the same layout
		if s == nil {
			return append(b, cborNull)
		}
		b = appendHead(b, majorArray, uint64(len(s)))
		for i := range s {
			b = e()(b, unsafe.Add(unsafe.Pointer(unsafe.SliceData(s)), uintptr(i)*size))
		}
		return b
	}
}

// field describes how to encode one struct field.
type field struct {
	number uint64
	offset uintptr
	omit   omission
	encode encoder
}

func newStructEncoder(t reflect.Type) encoder {
	var fields []field
	for i := range t.NumField() {
		f := t.Field(i)
		tag := f.Tag.Get("cbor")
		if tag == "-" || (!f.IsExported() && !f.Anonymous) {
			continue
		}
		number, options, _ := strings.Cut(tag, ",keyasint")
		n, err := strconv.ParseUint(number, 10, 16)
		omit, known := newOmission(f.Type, options)
		if err != nil || !known || !f.IsExported() {
			return libraryEncoder(t)
		}
		fields = append(fields, field{n, f.Offset, omit, encoderOf(f.Type)})
	}

	slices.SortFunc(fields, func(a, b field) int { return int(a.number) - int(b.number) })
	return func(b []byte, p unsafe.Pointer) []byte {
		head := len(b)
		n := byte(0)
		b = append(b, 0)
		for i := range fields {
			f := &fields[i]
			at := unsafe.Add(p, f.offset)
			if f.omit.hasZeroBytes(at) || (f.omit.test != nil && f.omit.test(at)) {
				continue
			}

			if f.number < 24 { // saves a call for most keys
				b = append(b, byte(f.number))
			} else {
				b = appendHead(b, majorUint, f.number)
			}
			b = f.encode(b, at)
			n++
		}
		if n < 24 {
			b[head] = majorMap<<5 | n
			return b
		}
		return slices.Replace(b, head, head+1, majorMap<<5|24, n)
	}
}

// appendTime encodes a time as RFC 3339 text, and the zero time as null.
func appendTime(b []byte, p unsafe.Pointer) []byte {
	t := *(*time.Time)(p)
	if t.IsZero() {
		return append(b, cborNull)
	}
	var text [len(time.RFC3339Nano)]byte
	s := t.AppendFormat(text[:0], time.RFC3339Nano)
	return append(appendHead(b, majorText, uint64(len(s))), s...)
}
