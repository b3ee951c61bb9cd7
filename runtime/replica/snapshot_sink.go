package replica

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"time"

	"ticketing/runtime/store"
)

// sink implements raft.SnapshotSink. A local snapshot consists only of metadata. A received snapshot is verified and
// written to SSTables in the spool directory as it arrives. Close syncs and publishes the tables, because Raft restores
// them only afterward, and a crash may intervene.
type sink struct {
	s      *snapStore
	meta   meta
	gen    uint64 // for a local snapshot; see persister
	local  bool
	closed bool

	begun  time.Time          // when the transfer started
	tables *store.Replacement // nil until the transfer starts
	whole  bool               // the stream was received completely
}

// ID implements raft.SnapshotSink.
func (k *sink) ID() string { return k.meta.ID }

// storage returns err, and reports it as fatal unless it is nil or caused by a malformed table.
func (k *sink) storage(err error) error {
	if bad := (*store.BadTable)(nil); err != nil && !errors.As(err, &bad) {
		k.s.r.fatal(fmt.Errorf("receiving a snapshot: %w", err))
	}
	return err
}

// Write implements raft.SnapshotSink. It always fails: Raft calls io.Copy, which uses ReadFrom.
func (k *sink) Write([]byte) (int, error) {
	return 0, errors.New("replica: snapshots are read, not written")
}

// ReadFrom implements io.ReaderFrom. It receives a snapshot and builds its tables on the same goroutine, for the reason
// given at [writerStream].
func (k *sink) ReadFrom(src io.Reader) (n int64, err error) {
	r := k.s.r
	k.begun, k.meta.pending = time.Now(), spoolPrefix(r.cfg.Shard)+k.meta.ID+"-"
	lo, hi := store.ShardRange(r.cfg.Shard)
	k.tables = r.cfg.Store.Replace(r.cfg.Service, lo, hi, k.meta.pending)
	size := &countingWriter{Writer: io.Discard}
	err = k.fill(io.TeeReader(src, size))
	k.whole = err == nil
	k.meta.Size = size.bytes
	return size.bytes, err
}

// fill builds the tables from a stream of either table chunks or key-value pairs.
func (k *sink) fill(src io.Reader) (err error) {
	first := make([]byte, 1)
	if _, err := io.ReadFull(src, first); err != nil {
		return err
	}

	take := k.part
	some := first[0] != tablesFollow
	if some {
		src, take = io.MultiReader(bytes.NewReader(first), src), k.pair()
	}
	k.meta.content, err = ReadCut(src, k.s.r.cfg.Shard, func(key, value []byte) error {
		some = true
		return take(key, value)
	})
	if err == nil && !some {
		err = errors.New("the received snapshot has no tables") // even an empty state is sent as one table
	}
	return err
}

// part appends a chunk of a table.
func (k *sink) part(key, value []byte) error {
	if err := k.storage(k.tables.Part(key, value)); err != nil {
		return err
	}
	k.s.r.cfg.hooks.at("receive part")
	return nil
}

// pair returns a function that adds a key-value pair, whose key lacks the shard's prefix.
func (k *sink) pair() func(key, value []byte) error {
	name, _ := store.ShardRange(k.s.r.cfg.Shard)
	prefix := len(name)
	return func(key, value []byte) error {
		name = append(name[:prefix], key...)
		return k.storage(k.tables.Set(name, value))
	}
}

// Cancel implements raft.SnapshotSink.
func (k *sink) Cancel() error {
	if k.closed || k.tables == nil {
		return nil
	}
	k.closed = true
	return k.tables.Discard()
}

// Close implements raft.SnapshotSink. Raft may call it twice.
func (k *sink) Close() error {
	if k.closed {
		return nil
	}

	k.closed = true
	if k.local {
		return k.s.put(&k.meta, false, k.gen)
	}
	if k.tables == nil {
		return errors.New("there is no received snapshot")
	}
	if err := k.finish(); err != nil {
		return err
	}
	if err := k.s.put(&k.meta, true, 0); err != nil {
		return errors.Join(err, k.tables.Discard())
	}

	k.s.r.Traffic.received(k.meta.Size, time.Since(k.begun))
	k.s.r.cfg.hooks.at("install published")
	return nil
}

// finish checks that a received snapshot is complete, and makes it durable. On failure, it discards the tables.
func (k *sink) finish() error {
	if !k.whole {
		return errors.Join(errors.New("the received snapshot is incomplete"), k.tables.Discard())
	}
	if err := k.storage(k.syncTables()); err != nil {
		return errors.Join(fmt.Errorf("the received snapshot is invalid: %w", err), k.tables.Discard())
	}
	return nil
}

// syncTables makes the tables and their directory entries durable.
func (k *sink) syncTables() (err error) {
	if k.meta.tables, err = k.tables.Finish(); err != nil || k.s.r.cfg.hooks.noSpool {
		return err
	}
	return store.SyncDir(k.s.r.cfg.Store.FS(), k.s.r.cfg.Store.Spool())
}
