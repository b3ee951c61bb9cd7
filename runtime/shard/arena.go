package shard

import (
	"bytes"

	"ticketing/runtime/wire"
)

const (
	chunkBytes   = 2 << 10   // allocated at once for small values; one that is still needed keeps them all
	largestSpare = 256 << 10 // a buffer that has outgrown this is not kept
	maxSpareKeys = 1024      // nor is an overlay with more keys: clearing a map costs as much as it ever held
)

// arena is the memory that is reused for evaluating one batch after another.
type arena struct {
	body    []byte
	scratch []byte
	chunk   []byte // values are appended, and never written over
	tx      Tx
	answers []answer
	writes  []keyedWrite   // the batch's newest write of each key
	overlay map[string]int // kind + key → index in writes

	lastEvents int // in the previous entry, as an estimate for the next
}

// A keyedWrite is the newest value of a key within a batch.
type keyedWrite struct {
	key   string // kind + key
	val   []byte // nil: deleted
	cache bool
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
	if r.overlay == nil || len(r.writes) > maxSpareKeys {
		r.writes, r.overlay = nil, make(map[string]int, 64)
	}
	clear(r.overlay)
	clear(r.writes)
	clear(r.answers)
	r.writes, r.answers = r.writes[:0], r.answers[:0]
	r.body = r.body[:0]
}
