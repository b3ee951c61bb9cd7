package shard

import (
	"bytes"

	"ticketing/runtime/wire"
)

const (
	chunkBytes   = 2 << 10   // allocation unit for small values; one live value pins the whole chunk
	largestSpare = 256 << 10 // larger buffers are not reused
	maxSpareKeys = 1024      // larger overlays are not reused: clearing a map costs as much as its peak size
)

// An arena holds the buffers that are reused from one batch to the next.
type arena struct {
	body    []byte
	scratch []byte
	chunk   []byte // append-only; values are never overwritten
	tx      Tx
	answers []answer
	writes  []keyedWrite   // the batch's newest write of each key
	overlay map[string]int // kind + key → index in writes
	decoded []any          // the caches of DecodedOf

	lastEvents int // number of events in the previous entry, as a capacity hint
}

// A keyedWrite is the newest value of a key within a batch.
type keyedWrite struct {
	key   string // kind + key
	val   []byte // nil: deleted
	cache bool
}

// encode returns the encoding of a value. The caller owns the result.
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

// reset prepares the arena for the next batch.
func (r *arena) reset() {
	if max(cap(r.body), cap(r.scratch)) > largestSpare {
		*r = arena{}
	}
	if r.overlay == nil || len(r.writes) > maxSpareKeys {
		r.writes = nil
		r.overlay = make(map[string]int, 64)
	}
	clear(r.overlay)
	clear(r.writes)
	clear(r.answers)
	r.writes = r.writes[:0]
	r.answers = r.answers[:0]
	r.body = r.body[:0]
}
