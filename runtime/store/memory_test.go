package store

import (
	"log/slog"
	"testing"
)

func TestStorageFitsTheMemoryLimit(t *testing.T) {
	const mib = 1 << 20
	for _, tc := range []struct {
		name                            string
		cache, most, wantCache, wantMem int64
	}{
		{"no limit", 4096, 0, 4096, 8},
		{"within the limit", 32, 192, 32, 8},
		{"a large cache gives way alone", 4096, 512, 352, 8},
		{"a small limit shrinks both", 32, 100, 20, 4},
		{"a small cache is not raised", 10, 130, 10, 6},
		{"memtables have a minimum", 32, 10, 2, 1},
	} {
		o := Options{Services: make([]string, 9), Cache: tc.cache * mib, MemTable: 8 * mib, MaxMemory: tc.most * mib,
			Logger: slog.New(slog.DiscardHandler)}
		if o.fitMemory(); o.Cache != tc.wantCache*mib || int64(o.MemTable) != tc.wantMem*mib {
			t.Errorf("%s: cache %d and memtable %d bytes", tc.name, o.Cache, o.MemTable)
		}
	}
}
