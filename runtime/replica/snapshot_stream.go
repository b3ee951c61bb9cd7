package replica

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/runtime/pairs"
	"ticketing/runtime/store"
)

// WriteCut writes a shard's replicated key range from a view of the state database, in the format of package pairs. The
// applied index is written as the stream's mark instead of as a pair. The same view always yields the same bytes.
//
// replace, if not nil, maps each value. Its key lacks the shard's prefix, and its arguments are valid only during the
// call.
func WriteCut(dst io.Writer, view pebble.Reader, shard store.ShardID,
	replace func(key, value []byte) ([]byte, error)) error {
	lo, hi := store.ShardRange(shard)
	applied, err := store.Uint64(view, store.AppliedKey(shard))
	if err != nil {
		return err
	}

	it, err := view.NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: hi})
	if err != nil {
		return err
	}

	w := pairs.NewWriter(dst, uint16(shard))
	skip := store.AppliedKey(shard)
	for ok := it.First(); ok && err == nil; ok = it.Next() {
		if bytes.Equal(it.Key(), skip) {
			continue
		}
		key, value := it.Key()[len(lo):], it.Value()
		if replace != nil {
			value, err = replace(key, value)
		}
		if err == nil {
			err = w.Pair(key, value)
		}
	}

	if err := errors.Join(err, it.Error(), it.Close()); err != nil {
		return err
	}
	return w.Finish(applied)
}

// ReadCut reads the output of [WriteCut], calls each for every pair in key order, and returns the applied index. Keys
// lack the shard's prefix, and the arguments are valid only during the call. Each frame is verified before its pairs
// are passed on, but the snapshot is known to be complete only if the error is nil. src must have no trailing data.
func ReadCut(src io.Reader, shard store.ShardID, each func(key, value []byte) error) (applied uint64, err error) {
	if applied, err = pairs.Read(src, uint16(shard), each); err != nil {
		return 0, fmt.Errorf("shard %v: %w", shard, err)
	}
	return applied, nil
}
