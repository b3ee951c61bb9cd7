package shard

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// A write reaches a cached key in either generation, also one that was cached as missing, but adds no other key.
func TestReadCacheFollowsWrites(t *testing.T) {
	var cache readCache
	b := newBatch(Meta{Base: 1}, &cache, time.Time{}, new(arena))
	b.cacheRead(store.KindState, []byte("old"), nil)
	b.cacheRead(store.KindState, []byte("filler"), make([]byte, recentBytes))
	b.cacheRead(store.KindState, []byte("young"), nil)
	b.cacheRead(store.KindState, []byte("deleted"), []byte("stale"))
	for _, key := range []string{"old", "young", "unread", "wanted"} {
		b.set(write{kind: store.KindState, key: []byte(key), val: []byte("new"), cache: key == "wanted"})
	}
	b.set(write{kind: store.KindState, key: []byte("deleted")})
	cache.commit(b, 2)
	next := newBatch(Meta{Base: 2}, &cache, time.Time{}, b.arena)
	values := map[string]string{"old": "new", "young": "new", "wanted": "new", "deleted": "", "unread": ""}
	for key, want := range values {
		if val, ok := next.lookup(store.KindState, []byte(key)); string(val) != want || ok != (key != "unread") {
			t.Errorf("%s: %q, cached: %t", key, val, ok)
		}
	}
}

// collidingKeys returns two state keys with the same hash.
func collidingKeys(r *rand.Rand) []string {
	seen := map[keyHash]string{}
	for {
		key := fmt.Sprint(r.Uint64())
		hash := hashOf(append([]byte{byte(store.KindState)}, key...))
		if other, ok := seen[hash]; ok {
			return []string{other, key}
		}
		seen[hash] = key
	}
}

// Through evictions, hash collisions, deletions and changes of size, the cache returns the committed value or nothing,
// and stays within its bound.
func TestReadCacheAgreesWithTheStore(t *testing.T) {
	const largest = recentBytes / 8
	r := rand.New(rand.NewPCG(1, 2))
	keys := collidingKeys(r)
	for i := range 60 {
		keys = append(keys, fmt.Sprint("key-", i))
	}

	var cache readCache
	stored := map[string][]byte{}
	hits, misses := 0, 0
	room := new(arena)
	for index := range uint64(5_000) {
		b := newBatch(Meta{Base: index}, &cache, time.Time{}, room)
		for range 4 {
			key := keys[r.IntN(len(keys))]
			val, ok := b.lookup(store.KindState, []byte(key))
			if !ok {
				misses++
				b.cacheRead(store.KindState, []byte(key), stored[key])
				continue
			}

			hits++
			if want := stored[key]; !bytes.Equal(val, want) || (val == nil) != (want == nil) {
				t.Fatalf("at %d, %s is %.8q (%d bytes), want %.8q (%d bytes)",
					index, key, val, len(val), want, len(want))
			}
		}

		key := keys[r.IntN(len(keys))]
		val := bytes.Repeat([]byte{byte(index)}, []int{0, 3, 3, 200, largest}[r.IntN(5)])
		if r.IntN(6) == 0 {
			val = nil
		}
		stored[key] = val
		b.set(write{kind: store.KindState, key: []byte(key), val: val, cache: r.IntN(2) == 0})
		cache.commit(b, index+1)

		if size := cache.young.size() + cache.old.size(); size > 2*(recentBytes+largest+100) {
			t.Fatalf("at %d, the cache has %d bytes", index, size)
		}
	}

	if hits < 1_000 || misses < 1_000 {
		t.Errorf("%d hits and %d misses, want many of both", hits, misses)
	}
}

// Values that fit into both generations together stay cached while they are read and rewritten.
func TestReadCacheKeepsWhatFits(t *testing.T) {
	const keys, entryBytes = 6_000, 64
	var cache readCache
	room := new(arena)
	for round := range uint64(3) {
		b := newBatch(Meta{Base: round}, &cache, time.Time{}, room)
		for i := range keys {
			key := fmt.Appendf(nil, "%020d", i)
			val := bytes.Repeat([]byte{byte(round)}, entryBytes-len(key))
			if _, ok := b.lookup(store.KindState, key); !ok && round > 0 {
				t.Fatalf("key %d was evicted before round %d", i, round)
			}
			b.set(write{kind: store.KindState, key: key, val: val, cache: true})
		}
		cache.commit(b, round+1)
	}
}

func TestEntryHasEachKeyOnceInOrder(t *testing.T) {
	b := newBatch(Meta{}, new(readCache), time.Time{}, new(arena))
	for i, key := range []string{"c", "a", "c", "b", "a"} {
		b.set(write{kind: store.KindState, key: []byte(key), val: fmt.Append(nil, i)})
	}
	b.set(write{kind: store.KindState, key: []byte("b")})
	r, err := wire.ReadEntry(b.entry())
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for op, more, _ := r.Next(); more; op, more, _ = r.Next() {
		got = append(got, fmt.Sprintf("%d %s=%s", op.Op, op.Key, op.Value))
	}
	if want := []string{"1 a=4", "2 b=", "1 c=2"}; !slices.Equal(got, want) || b.empty() {
		t.Errorf("got %q, want %q", got, want)
	}
}
