package shard

import (
	"bytes"

	"ticketing/runtime/wire"
)

const (
	chunkBytes   = 2 << 10   // allocated at once for small values; one that is still needed keeps them all
	largestSpare = 256 << 10 // a buffer that has outgrown this is not kept
)

// arena is the memory that is reused for evaluating one batch after another.
type arena struct {
	body    []byte
	scratch []byte
	chunk   []byte // values are appended, and never written over
	tx      Tx
}

// encode returns the bytes of a value, which are the caller's.
func (r *arena) encode(value any) []byte {
	r.scratch = wire.Append(r.scratch[:0], value)
	n := len(r.scratch)
	if n > chunkBytes/4 {
		return bytes.Clone(r.scratch)
	}
	if n > cap(r.chunk)-len(r.chunk) {
		r.chunk = make([]byte, 0, chunkBytes)
	}
	r.chunk = append(r.chunk, r.scratch...)
	end := len(r.chunk)
	return r.chunk[end-n : end : end]
}

// vacate makes the room ready for the next batch.
func (r *arena) vacate() {
	if max(cap(r.body), cap(r.scratch)) > largestSpare {
		*r = arena{}
	}
	r.body = append(r.body[:0], make([]byte, headerRoom)...)
}
