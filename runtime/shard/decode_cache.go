package shard

import (
	"bytes"
	"hash/crc32"

	"ticketing/runtime/store"
)

// Bounds of a Decoded.
const (
	decodedValues  = 512
	largestDecoded = 1 << 10 // bytes
)

// Decoded spares the decoding of values that are read again and again, or moments after they were written. It only
// knows what some bytes mean: which bytes a key has is asked of the Tx each time, so it is never behind the state.
// Values are copied by assignment; nobody may change what they point to. The zero value is ready, for one shard.
type Decoded[T any] struct{ places []decoded[T] }

type decoded[T any] struct {
	bytes []byte
	value T
}

// Get is [View.Get], except that it replaces all of value.
func (d *Decoded[T]) Get(tx *Tx, k Key, value *T) bool {
	return tx.read(store.KindState, k, func(b []byte) {
		if p := d.place(k); len(b) > 0 && bytes.Equal(p.bytes, b) {
			*value = p.value
			return
		}
		var fresh T
		tx.decode(k, b, &fresh)
		d.keep(k, b, &fresh)
		*value = fresh
	})
}

// Put is [Tx.Put], for a value that will be read soon, and all of whose fields are stored.
func (d *Decoded[T]) Put(tx *Tx, k Key, value *T) {
	tx.Put(k, value)
	w := &tx.own[len(tx.own)-1]
	w.cache = true
	d.keep(k, w.val, value)
}

func (d *Decoded[T]) keep(k Key, b []byte, value *T) {
	if p := d.place(k); len(b) <= largestDecoded {
		p.bytes, p.value = append(p.bytes[:0], b...), *value
	}
}

// place is where a key's value is, unless that of another key came later.
func (d *Decoded[T]) place(k Key) *decoded[T] {
	if d.places == nil {
		d.places = make([]decoded[T], decodedValues)
	}
	return &d.places[crc32.ChecksumIEEE(k)%decodedValues]
}
