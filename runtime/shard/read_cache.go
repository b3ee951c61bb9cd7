package shard

import (
	"bytes"

	"ticketing/runtime/store"
)

const (
	// recentBytes bounds one generation of the read cache.
	recentBytes = 256 << 10
	// entryOverhead is about what a map needs for an entry, besides the bytes of its key and value.
	entryOverhead = 64
)

// readCache holds the values that commands have read recently, and the absence of those that they did not find. Writes
// update cached keys, but add others only through [Decoded.Put]: most values are written once and not read for a long
// time, and would evict the ones that every command needs.
//
// The cache reflects the state after the entry base. A batch that rests on another entry empties it, so nothing in it
// is ever older than the state. Two generations bound it: when the young one is full it becomes the old one, and what
// is found in the old one moves up.
type readCache struct {
	base       uint64            // index of the entry
	young, old map[string][]byte // kind + key → value, nil: there is none
	bytes      int               // in young
}

// cached reports whether values of a kind are kept: those that are only ever changed key by key. Of the erasure index,
// only the marker is read by key.
func cached(kind store.Kind) bool {
	return kind == store.KindState || kind == store.KindCursor || kind == store.KindErasureIndex
}

// get returns what is known of a key; ok is false if that is nothing. key is kind + key.
func (r *readCache) get(key []byte) (val []byte, ok bool) {
	if val, ok = r.young[string(key)]; ok {
		return val, true
	}
	if val, ok = r.old[string(key)]; ok {
		r.put(string(key), val)
	}
	return val, ok
}

// put adds a committed value, which nobody may change afterwards, for a key that is not in the young generation.
func (r *readCache) put(key string, val []byte) {
	if r.young == nil {
		r.young, r.old = map[string][]byte{}, map[string][]byte{}
	}
	if r.bytes >= recentBytes {
		clear(r.old)
		r.young, r.old, r.bytes = r.old, r.young, 0
	}
	r.young[key] = val
	r.bytes += len(key) + len(val) + entryOverhead
}

// at makes what is known that of the state after an entry.
func (r *readCache) at(base uint64) {
	if r.base != base {
		*r = readCache{base: base}
	}
}

// commit takes over what a batch wrote, which became the entry of an index.
func (r *readCache) commit(b *batch, index uint64) {
	r.at(b.base.Base)
	for _, w := range b.writes {
		if was, ok := r.young[w.key]; ok {
			r.young[w.key] = detach(w.val)
			r.bytes += len(w.val) - len(was)
		} else if _, ok := r.old[w.key]; ok || w.cache {
			r.put(w.key, detach(w.val))
		}
	}
	r.base = index
}

// detach copies a small value, which would otherwise keep its whole arena chunk alive.
func detach(val []byte) []byte {
	if len(val) < chunkBytes/16 {
		return bytes.Clone(val)
	}
	return val
}
