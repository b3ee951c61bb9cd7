package shard

import (
	"encoding/binary"
	"hash/crc32"

	"ticketing/runtime/store"
)

const (
	// recentBytes bounds one generation of the read cache.
	recentBytes = 256 << 10
	// indexOverhead estimates the bytes that an entry needs in its generation's index.
	indexOverhead = 16
)

// readCache caches recently read values, including misses. Writes update cached keys, but add others only through
// [Decoded.Put]: most values are written once and not read for a long time, and would evict the hot ones.
//
// The cache reflects the state after the entry at index base. A batch with a different base clears it, so it is never
// stale. Eviction is first in, first out: a full young generation replaces the old one. Promoting hits would save a
// hot key one lookup in thousands, but its copies would halve the capacity. A key is in at most one generation.
type readCache struct {
	base       uint64 // a Raft index
	young, old generation
}

// A generation packs its entries into one buffer. Most are counters of about 50 bytes, for which a map of strings and
// slices would need twice the memory and two allocations.
type generation struct {
	// Each entry has the key's length, the value's length plus one (0 for a miss), the key and the value. The lengths
	// are varints, and the key begins with its kind.
	entries []byte
	index   map[keyHash]uint32 // offsets in entries; a key replaces any other with the same hash
}

type keyHash uint32

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func hashOf(key []byte) keyHash { return keyHash(crc32.Checksum(key, castagnoli)) }

// find returns a key's value, which is nil for a miss. ok is false if the generation does not have the key.
func (g *generation) find(hash keyHash, key []byte) (val []byte, ok bool) {
	offset, ok := g.index[hash]
	if !ok {
		return nil, false
	}

	entry := g.entries[offset:]
	keySize, n := binary.Uvarint(entry)
	valueTag, m := binary.Uvarint(entry[n:])
	entry = entry[n+m:]
	switch {
	case string(entry[:keySize]) != string(key):
		return nil, false
	case valueTag == 0:
		return nil, true
	}

	end := keySize + valueTag - 1
	return entry[keySize:end:end], true
}

func (g *generation) add(hash keyHash, key, val []byte) {
	valueTag := uint64(0)
	if val != nil {
		valueTag = uint64(len(val)) + 1
	}
	if g.index == nil {
		g.index = map[keyHash]uint32{}
	}

	g.index[hash] = uint32(len(g.entries))
	g.entries = binary.AppendUvarint(g.entries, uint64(len(key)))
	g.entries = binary.AppendUvarint(g.entries, valueTag)
	g.entries = append(append(g.entries, key...), val...)
}

func (g *generation) size() int { return len(g.entries) + indexOverhead*len(g.index) }

// cached reports whether a kind is cacheable, which requires that range deletions never affect its cached keys. In the
// erasure index, only the marker is read by key.
func cached(kind store.Kind) bool {
	return kind == store.KindState || kind == store.KindCursor || kind == store.KindErasureIndex
}

// get looks up kind + key. ok is false if the key is not cached. The value is valid until the next commit.
func (r *readCache) get(key []byte) (val []byte, ok bool) {
	hash := hashOf(key)
	if val, ok = r.young.find(hash, key); ok {
		return val, true
	}
	return r.old.find(hash, key)
}

// put caches a copy of the committed value of kind + key.
func (r *readCache) put(key, val []byte) {
	if r.young.size() >= recentBytes {
		// The old entries are not reused, because a caller may still be decoding one of them.
		clear(r.old.index)
		fresh := generation{entries: make([]byte, 0, min(len(r.young.entries), recentBytes)), index: r.old.index}
		r.old = r.young
		r.young = fresh
	}

	hash := hashOf(key)
	delete(r.old.index, hash)
	r.young.add(hash, key, val)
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
		b.scratch = append(b.scratch[:0], w.key...)
		switch was, known := r.get(b.scratch); {
		case len(was) > 0 && len(was) == len(w.val):
			copy(was, w.val)
		case known || w.cache:
			r.put(b.scratch, w.val)
		}
	}
	r.base = index
}
