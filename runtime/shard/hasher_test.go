package shard

import (
	"crypto/rand"
	"encoding/binary"
	"errors"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/store"
)

// hashedReplica is a database with a hasher. Closing the database fails if a snapshot was leaked.
type hashedReplica struct {
	*Hasher
	tb testing.TB
}

func newHashedReplica(tb testing.TB, fs vfs.FS) hashedReplica {
	db, err := pebble.Open(tb.TempDir(), &pebble.Options{FS: fs})
	r := hashedReplica{&Hasher{db: db}, tb}
	r.check(err)
	tb.Cleanup(func() {
		r.close()
		r.check(db.Close())
	})
	return r
}

func (r hashedReplica) check(err error) {
	r.tb.Helper()
	if err != nil {
		r.tb.Fatal(err)
	}
}

func (r hashedReplica) apply(meta Meta, value string) {
	r.check(r.db.Set(store.StateKey(0, store.KindState, []byte("key")), []byte(value), pebble.NoSync))
	r.check(r.db.Set(store.StateKey(0, store.KindMeta, metaKey), meta.append(nil), pebble.NoSync))
	r.check(r.db.Set(store.AppliedKey(0), binary.BigEndian.AppendUint64(nil, meta.Base), pebble.NoSync))
	r.applied(meta.Base)
}

func (r hashedReplica) begin(id domain.ID) uint64 {
	index, err := r.Begin(id)
	r.check(err)
	return index
}

func (r hashedReplica) hashAt(id domain.ID, index uint64) string {
	r.Choose(id, index)
	result, err := r.Wait(r.tb.Context(), id)
	r.check(err)
	return result.Hash
}

func TestHasherUsesTheChosenIndex(t *testing.T) {
	id := domain.ID{1}
	idle := newHashedReplica(t, vfs.NewMem())
	idle.apply(Meta{Base: 2}, "two")
	want := idle.hashAt(id, idle.begin(id))

	for _, tc := range []struct {
		name    string
		lagging bool
		meta    Meta
		value   string
		same    bool
	}{
		{"has passed the index", false, Meta{Base: 2}, "two", true},
		{"reaches the index later", true, Meta{Base: 2}, "two", true},
		{"has fields that older releases drop", false, Meta{Base: 2, Behind: 5, SetBackAt: 7}, "two", true},
		{"has another value", false, Meta{Base: 2}, "twO", false},
		{"has other metadata", false, Meta{Base: 2, Head: 1}, "two", false},
	} {
		r := newHashedReplica(t, vfs.NewMem())
		r.apply(Meta{Base: 1}, "one")
		r.begin(id)
		if tc.lagging {
			r.Choose(id, 2)
		}
		r.apply(tc.meta, tc.value)
		r.apply(Meta{Base: 3}, "three")

		if same := r.hashAt(id, 2) == want; same != tc.same {
			t.Errorf("a replica that %s: same hash is %v, want %v", tc.name, same, tc.same)
		}
	}
}

func TestHasherBoundsItsSnapshots(t *testing.T) {
	r := newHashedReplica(t, vfs.NewMem())
	r.begin(domain.ID{1})
	for i := range uint64(maxHistory + 10) {
		r.apply(Meta{Base: i + 1}, "value")
	}
	if open := r.db.Metrics().Snapshots.Count; open > maxHistory {
		t.Errorf("%d snapshots are open", open)
	}

	r.hashAt(domain.ID{2}, r.begin(domain.ID{2}))
	if _, err := r.Wait(t.Context(), domain.ID{1}); !errors.Is(err, errHashUnknown) {
		t.Errorf("the replaced hash returned %v", err)
	}
	if open := r.db.Metrics().Snapshots.Count; open != 0 {
		t.Errorf("%d snapshots are open after the hash", open)
	}
}

func BenchmarkHasher(b *testing.B) {
	const records, size = 1 << 20, 256
	r := newHashedReplica(b, vfs.Default)
	value := make([]byte, size)
	for i := range uint32(records) {
		rand.Read(value[:size/2])
		r.check(r.db.Set(store.StateKey(0, store.KindState, binary.BigEndian.AppendUint32(nil, i)), value, pebble.NoSync))
	}
	r.check(r.db.Flush())

	b.SetBytes(records * size)
	b.ReportAllocs()
	for b.Loop() {
		r.hashAt(domain.ID{1}, r.begin(domain.ID{1}))
	}
}
