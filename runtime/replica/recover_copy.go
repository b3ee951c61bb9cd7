package replica

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/runtime/store"
)

// copyPrefix names the tables of a [Copy] in the spool directory. It is no shard's prefix, so [Destroy] leaves them.
const copyPrefix = "copy-"

// copyBatch is how many bytes of a log [Copy] commits at once.
const copyBatch = 1 << 20

// Copy replaces a closed replica with the same shard's closed replica in another node's store: its state, its log and
// its ID. The copy is for [Isolate], and must never join the original's group.
//
// The existing replica is destroyed only after the other's state has been read. After an interruption from then on,
// [Inspect] finds no replica until Copy is repeated.
func Copy(to, from *store.Node, service string, shard store.ShardID) error {
	if err := copyReplica(to, from, service, shard); err != nil {
		return fmt.Errorf("replica %v: copying it: %w", shard, err)
	}
	return nil
}

func copyReplica(to, from *store.Node, service string, shard store.ShardID) (err error) {
	lo, hi := store.ShardRange(shard)
	state := to.Replace(service, lo, hi, copyPrefix)
	defer func() { err = errors.Join(err, state.Discard()) }()
	if err := eachPair(from.State(service), lo, hi, state.Set); err != nil {
		return err
	}
	tables, err := state.Finish()
	if err != nil {
		return err
	}

	if err := destroy(to, service, shard); err != nil {
		return err
	}
	marker := store.StableKey(shard, removalName)
	if err := catchWALPanic(func() error { return to.Log().Set(marker, nil, pebble.Sync) }); err != nil {
		return err
	}

	if err := to.Ingest(service, copyPrefix, tables); err != nil {
		return err
	}
	floor := store.FloorKey(shard)
	setState := func(key, value []byte) error { return to.State(service).Set(key, value, pebble.NoSync) }
	if err := eachPair(from.State(service), floor, append(bytes.Clone(floor), 0), setState); err != nil {
		return err
	}
	if err := errors.Join(to.FlushState(service), copySpool(to, from, shard)); err != nil {
		return err
	}

	return catchWALPanic(func() error {
		if err := copyLog(to.Log(), from.Log(), shard); err != nil {
			return err
		}
		return to.Log().Delete(marker, pebble.Sync)
	})
}

// copyLog copies a shard's entries, stable values and snapshot metadata, without syncing them.
func copyLog(to, from *pebble.DB, shard store.ShardID) error {
	b := to.NewBatch()
	defer b.Close()
	lo, hi := store.ShardRange(shard)
	err := eachPair(from, lo, hi, func(key, value []byte) error {
		if b.Len() >= copyBatch {
			if err := b.Commit(pebble.NoSync); err != nil {
				return err
			}
			b.Reset()
		}
		return b.Set(key, value, nil)
	})
	if err != nil {
		return err
	}
	return b.Commit(pebble.NoSync)
}

// copySpool copies a snapshot that the other node has received, but not yet restored.
func copySpool(to, from *store.Node, shard store.ShardID) error {
	names, err := from.FS().List(from.Spool())
	if err != nil {
		return err
	}
	for _, name := range names {
		if !isSpool(name, shard) {
			continue
		}
		source := from.FS().PathJoin(from.Spool(), name)
		if err := vfs.CopyAcrossFS(from.FS(), source, to.FS(), to.FS().PathJoin(to.Spool(), name)); err != nil {
			return err
		}
	}
	return store.SyncDir(to.FS(), to.Spool())
}

// eachPair calls fn in key order with the pairs in [lo, hi). key and value are valid only during the call.
func eachPair(db pebble.Reader, lo, hi []byte, fn func(key, value []byte) error) error {
	it, err := db.NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: hi})
	if err != nil {
		return err
	}
	for ok := it.First(); ok && err == nil; ok = it.Next() {
		var value []byte
		if value, err = it.ValueAndErr(); err == nil {
			err = fn(it.Key(), value)
		}
	}
	return errors.Join(err, it.Error(), it.Close())
}
