package node

import (
	"testing"

	"ticketing/runtime/store"
)

func TestCollectorTargetLeavesOutStorage(t *testing.T) {
	const mib = 1 << 20
	for _, tc := range []struct {
		name          string
		live, storage uint64
		want          int
	}{
		{"no storage", 100, 0, 200},
		{"three quarters are storage", 200, 150, 50},
		{"a small heap", 20, 10, 200},
		{"storage grew since the collection", 128, 160, 50},
		{"a huge cache", 16_000, 15_950, 10},
	} {
		if got := (Memory{GCPercent: 200}).gcPercent(tc.live*mib, tc.storage*mib); got != tc.want {
			t.Errorf("%s: GOGC is %d, want %d", tc.name, got, tc.want)
		}
	}
}

func TestHeapAndStorageShareACgroupLimit(t *testing.T) {
	m := Memory{Limit: 300 << 20, IncludesStorage: true}
	storage := m.maxStorage()
	total := m.heapLimit(storage)
	if !store.UsesGoHeap {
		total += storage
	}
	if storage != (300-64)/2<<20 || total != m.Limit {
		t.Errorf("storage may take %d bytes, and the server %d in all", storage, total)
	}
}
