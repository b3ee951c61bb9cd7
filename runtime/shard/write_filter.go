package shard

import "ticketing/runtime/store"

// A writeFilter has a bit for the slot and table of each state key that a batch or its current command has written.
// Most reads find their bit unset, and need not search the uncommitted writes. Bits are shared, and never cleared.
type writeFilter [256]uint64

// groupBytes is the length of the slot and the table at the start of a key.
const groupBytes = 3

func filterBit(key []byte) (word uint8, mask uint64) {
	hash := (uint32(key[0])<<16 | uint32(key[1])<<8 | uint32(key[2])) * 0x9e3779b1
	return uint8(hash >> 24), 1 << (hash >> 18 & 63)
}

func (f *writeFilter) add(kind store.Kind, key []byte) {
	if kind == store.KindState && len(key) >= groupBytes {
		word, mask := filterBit(key)
		f[word] |= mask
	}
}

// mayBeWritten reports whether there can be an uncommitted write of a key with the prefix.
func (v *View) mayBeWritten(kind store.Kind, prefix []byte) bool {
	if v.batch == nil || kind != store.KindState || len(prefix) < groupBytes {
		return true
	}
	word, mask := filterBit(prefix)
	return v.batch.written[word]&mask != 0
}
