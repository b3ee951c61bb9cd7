package shard

import (
	"bytes"
	"hash/crc32"

	"ticketing/runtime/store"
)

// Size limits of a [Decoded].
const (
	decodedValues  = 512
	largestDecoded = 1 << 10 // bytes
)

// Decoded is a direct-mapped cache of decoded values, for keys that are read often or soon after a write. Every Get
// reads the key's bytes from the Tx and compares them with the cached bytes, so the cache is never stale. Values are
// copied by assignment, so data that they point to must not be modified. The zero value is ready to use. A Decoded
// belongs to one shard.
type Decoded[T any] struct{ places []decoded[T] }

type decoded[T any] struct {
	bytes []byte
	value T
}

// DecodedOf returns the shard's cache for a type, for functions that have only the transaction.
func DecodedOf[T any](tx *Tx) *Decoded[T] {
	for _, cache := range tx.batch.decoded {
		if d, ok := cache.(*Decoded[T]); ok {
			return d
		}
	}

	d := new(Decoded[T])
	tx.batch.decoded = append(tx.batch.decoded, d)
	return d
}

// Get is like [View.Get], but overwrites all of value.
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

// Put is like [Tx.Put], but also caches the value. All of the value's fields must be stored by its encoding.
func (d *Decoded[T]) Put(tx *Tx, k Key, value *T) {
	tx.Put(k, value)
	w := &tx.own[len(tx.own)-1]
	w.cache = true
	d.keep(k, w.val, value)
}

func (d *Decoded[T]) keep(k Key, b []byte, value *T) {
	p := d.place(k)
	if len(b) <= largestDecoded {
		p.bytes = append(p.bytes[:0], b...)
		p.value = *value
	}
}

// place returns the cache entry for a key. The entry may hold the value of a colliding key.
func (d *Decoded[T]) place(k Key) *decoded[T] {
	if d.places == nil {
		d.places = make([]decoded[T], decodedValues)
	}
	return &d.places[crc32.ChecksumIEEE(k)%decodedValues]
}
