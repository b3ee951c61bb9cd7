package replica

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"time"

	"ticketing/runtime/store"
)

// sink takes a snapshot. One of our own is only metadata; a received one is checked and becomes sorted tables in
// the spool while it comes. Once it is whole, they are made durable and published: raft restores them after Close,
// and a crash may come first.
type sink struct {
	s      *snapStore
	meta   meta
	gen    uint64 // for one of our own: see persister
	local  bool
	closed bool

	begun  time.Time          // of a received one
	tables *store.Replacement // nil: nothing has come
	whole  bool               // everything has
}

// ID implements raft.SnapshotSink.
func (k *sink) ID() string { return k.meta.ID }

// storage reports a storage error.
func (k *sink) storage(err error) error {
	if bad := (*store.BadTable)(nil); err != nil && !errors.As(err, &bad) {
		k.s.r.fatal(fmt.Errorf("receiving a snapshot: %w", err))
	}
	return err
}

// Write implements raft.SnapshotSink. Raft copies to it, which takes ReadFrom.
func (k *sink) Write([]byte) (int, error) {
	return 0, errors.New("replica: snapshots are read, not written")
}

// ReadFrom implements io.ReaderFrom: it receives a snapshot. Who copies it to here and who makes tables of it are one
// goroutine, see [written].
func (k *sink) ReadFrom(src io.Reader) (n int64, err error) {
	r := k.s.r
	k.begun, k.meta.pending = time.Now(), spoolPrefix(r.cfg.Shard)+k.meta.ID+"-"
	lo, hi := store.ShardRange(r.cfg.Shard)
	k.tables = r.cfg.Store.Replace(r.cfg.Service, lo, hi, k.meta.pending)
	size := &counted{Writer: io.Discard}
	err = k.fill(io.TeeReader(src, size))
	k.whole, k.meta.Size = err == nil, size.bytes
	return size.bytes, err
}

// fill makes tables of a stream, which has them or pairs.
func (k *sink) fill(src io.Reader) (err error) {
	first := make([]byte, 1)
	if _, err := io.ReadFull(src, first); err != nil {
		return err
	}
	take, some := k.part, first[0] != tablesFollow
	if some {
		src, take = io.MultiReader(bytes.NewReader(first), src), k.pair()
	}
	k.meta.content, err = ReadCut(src, k.s.r.cfg.Shard, func(key, value []byte) error {
		some = true
		return take(key, value)
	})
	if err == nil && !some {
		err = errors.New("the received snapshot has no tables") // of nothing, there is an empty one
	}
	return err
}

// part adds a part of a table.
func (k *sink) part(key, value []byte) error {
	if err := k.storage(k.tables.Part(key, value)); err != nil {
		return err
	}
	k.s.r.cfg.hooks.at("receive part")
	return nil
}

// pair returns what adds a pair, whose key is without the shard's prefix.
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

// finish ends a received snapshot that is to be whole, and makes it durable.
func (k *sink) finish() error {
	if !k.whole {
		return errors.Join(errors.New("the received snapshot is incomplete"), k.tables.Discard())
	}
	if err := k.storage(k.harden()); err != nil {
		return errors.Join(fmt.Errorf("the received snapshot is invalid: %w", err), k.tables.Discard())
	}
	return nil
}

// harden makes the tables and their names durable.
func (k *sink) harden() (err error) {
	if k.meta.tables, err = k.tables.Finish(); err != nil || k.s.r.cfg.hooks.noSpool {
		return err
	}
	return store.SyncDir(k.s.r.cfg.Store.FS(), k.s.r.cfg.Store.Spool())
}
