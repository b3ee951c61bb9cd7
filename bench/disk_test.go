package bench

import (
	"bytes"
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/sstable"

	"ticketing/runtime/store"
)

// writeDB writes 1,000 compressible values of 1,000 bytes twice for each kind, and leaves them in level 0.
func writeDB(t *testing.T, dir string, bottom *sstable.CompressionProfile, kinds ...store.Kind) {
	t.Helper()
	options := &pebble.Options{DisableAutomaticCompactions: true, Logger: quietLogger{pebble.DefaultLogger}}
	options.Levels[0].Compression = func() *sstable.CompressionProfile { return sstable.NoCompression }
	options.Levels[6].Compression = func() *sstable.CompressionProfile { return bottom }
	db, err := pebble.Open(dir, options)
	if err != nil {
		t.Fatal(err)
	}
	for range 2 {
		for _, kind := range kinds {
			for i := range uint32(1000) {
				key := store.StateKey(1, kind, binary.BigEndian.AppendUint32(nil, i))
				err = errors.Join(err, db.Set(key, bytes.Repeat([]byte("x"), 1000), pebble.NoSync))
			}
		}
		err = errors.Join(err, db.Flush())
	}
	if err := errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}
}

func TestFootprintUsesEachDatabasesOwnCompression(t *testing.T) {
	for _, tc := range []struct {
		bottom   *sstable.CompressionProfile
		from, to float64 // bytes per kind
	}{{sstable.NoCompression, 1e6, 1.05e6}, {sstable.SnappyCompression, 1e4, 1e5}} {
		dir := t.TempDir()
		writeDB(t, filepath.Join(dir, "comments"), tc.bottom, store.KindState, store.KindEvent, store.KindDedupe)
		writeDB(t, filepath.Join(dir, "query-7"), tc.bottom, store.KindState, store.KindEvent)
		writeDB(t, filepath.Join(dir, "log"), tc.bottom, store.KindState)
		if err := os.Mkdir(filepath.Join(dir, "spool"), 0o700); err != nil {
			t.Fatal(err)
		}
		size, err := measureState(dir)
		if err != nil || size.permanent < 3*tc.from || size.permanent > 3*tc.to ||
			size.temporary < 2*tc.from || size.temporary > 2*tc.to {
			t.Errorf("%s: %+v, %v", tc.bottom.Name, size, err)
		}
	}
}
