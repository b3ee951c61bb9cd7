package shard

import (
	"fmt"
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
