package shard

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/store"
)

func TestWriteFilterMissesNoWriteAndSkipsMostReads(t *testing.T) {
	r, v := rand.New(rand.NewPCG(1, 2)), View{batch: new(batch)}
	key := func(table byte) Key { return KeyAt(table, domain.Slot(r.IntN(domain.Slots)), []byte("rest")) }
	searches := 0
	for range 500 {
		k := key('w')
		v.batch.written.add(store.KindState, k)
		for n := range len(k) + 1 {
			if !v.mayBeWritten(store.KindState, k[:n]) {
				t.Fatalf("%q is missed under the prefix %q", k, k[:n])
			}
		}
		if v.mayBeWritten(store.KindState, key('r')) {
			searches++
		}
	}
	if searches > 50 {
		t.Errorf("%d of 500 reads of another table search the writes", searches)
	}
}

func TestUncommittedWritesAreRead(t *testing.T) {
	db, err := pebble.Open("", &pebble.Options{FS: vfs.NewMem()})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	b, key := newBatch(Meta{}, new(readCache), time.Time{}, new(arena)), KeyAt('n', 7, []byte("note"))
	writer, later := &Tx{View: View{db: db, batch: b}}, &Tx{View: View{db: db, batch: b}}
	wantRead := func(name string, tx *Tx) {
		got, scanned := 0, 0
		tx.Scan(KeyAt('n', 7), func(_ Key, decode func(any)) bool {
			decode(&scanned)
			return true
		})
		if tx.Get(key, &got); got != 42 || scanned != 42 {
			t.Errorf("%s gets %d and scans %d, want 42", name, got, scanned)
		}
	}
	writer.Put(key, 42)
	wantRead("the same command", writer)
	b.join(writer)
	wantRead("a later command of the batch", later)
}
