package wire

import (
	"bytes"
	"fmt"
	"sync"

	"github.com/fxamacker/cbor/v2"
)

// The encoding is deterministic, so that the stored bytes do not depend on map iteration order.
var encMode = func() cbor.EncMode {
	o := cbor.CoreDetEncOptions()
	o.Time = cbor.TimeRFC3339Nano
	m, err := o.EncMode()
	if err != nil {
		panic(err) // the options are constant
	}
	return m
}()

// maxElements bounds the arrays and maps that are decoded.
const maxElements = 1 << 20

// Decoding ignores unknown fields from newer versions. That is safe, because fields are only ever added.
var decMode = func() cbor.DecMode {
	m, err := cbor.DecOptions{
		MaxNestedLevels:  maxNested,
		MaxArrayElements: maxElements,
		MaxMapPairs:      maxElements,
	}.DecMode()
	if err != nil {
		panic(err)
	}
	return m
}()

// Marshal encodes a domain value for storage or another node. It panics on a type that CBOR cannot encode, which is a
// programming error.
func Marshal(v any) []byte {
	buf := buffers.Get().(*[]byte)
	b := Append((*buf)[:0], v)
	out := bytes.Clone(b)
	if cap(b) <= largestBuffer {
		*buf = b
	}
	buffers.Put(buf)
	return out
}

// largestBuffer is the capacity of the largest buffer that is reused.
const largestBuffer = 64 << 10

var buffers = sync.Pool{New: func() any { return new([]byte) }}

func byLibrary(v any) []byte {
	b, err := encMode.Marshal(v)
	if err != nil {
		panic(fmt.Sprintf("wire: %T: %v", v, err))
	}
	return b
}

// Unmarshal decodes the output of [Marshal] into the pointer v.
func Unmarshal(b []byte, v any) error {
	if decode(b, v) {
		return nil
	}
	if err := decMode.Unmarshal(b, v); err != nil {
		return fmt.Errorf("wire: decoding %T: %w", v, err)
	}
	return nil
}
