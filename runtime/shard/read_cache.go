package shard

import (
	"bytes"

	"ticketing/runtime/store"
)

const (
	// recentBytes bounds one generation of the read cache.
	recentBytes = 256 << 10
	// entryOverhead estimates the bytes that a map entry needs besides its key and value.
	entryOverhead = 64
)

// readCache caches recently read values, including misses. Writes update cached keys, but add others only through
// [Decoded.Put]: most values are written once and not read for a long time, and would evict the hot ones.
//
// The cache reflects the state after the entry at index base. A batch with a different base clears it, so it is never
// stale. Eviction approximates LRU with two generations: a full young generation replaces the old one, and a hit in the
// old one is promoted.
type readCache struct {
	base       uint64            // a Raft index
	young, old map[string][]byte // kind + key → value; nil caches a miss
	bytes      int               // size of young
}

// cached reports whether a kind is cacheable, which requires that range deletions never affect its cached keys. In the
// erasure index, only the marker is read by key.
func cached(kind store.Kind) bool {
	return kind == store.KindState || kind == store.KindCursor || kind == store.KindErasureIndex
}

// get looks up kind + key. ok is false if the key is not cached.
func (r *readCache) get(key []byte) (val []byte, ok bool) {
	if val, ok = r.young[string(key)]; ok {
		return val, true
	}
	if val, ok = r.old[string(key)]; ok {
		r.put(string(key), val)
	}
	return val, ok
}

// put adds a committed value for a key that is not in the young generation. The value must not be modified afterward.
func (r *readCache) put(key string, val []byte) {
	if r.young == nil {
		r.young = map[string][]byte{}
		r.old = map[string][]byte{}
	}
	if r.bytes >= recentBytes {
		clear(r.old)
		r.young, r.old, r.bytes = r.old, r.young, 0
	}
	r.young[key] = val
	r.bytes += len(key) + len(val) + entryOverhead
}

// at clears the cache unless it reflects the state after the entry at index base.
func (r *readCache) at(base uint64) {
	if r.base != base {
		*r = readCache{base: base}
	}
}

// commit applies the writes of a batch that has committed at index.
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
