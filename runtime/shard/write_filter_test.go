package shard

import (
	"math/rand/v2"
	"testing"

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
