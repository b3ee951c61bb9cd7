package replica

import (
	"encoding/binary"
	"errors"
	"fmt"
	"sync"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"

	"ticketing/runtime/store"
)

// logStore is a group's key range in the node's log database. It implements raft.LogStore and raft.StableStore. It
// deliberately omits raft.MonotonicLogStore, which would make a snapshot install drop the whole log.
type logStore struct {
	db    *pebble.DB
	shard store.ShardID
	fatal func(error)
	sync  *pebble.WriteOptions
	// placeholder returns the index and term of the newest snapshot.
	placeholder func() (index, term uint64)
	// grown is called after entries are appended.
	grown func(last uint64, bytes int)
	// voteTerm is the term of the vote that Raft is about to store. Only Raft's main goroutine accesses it.
	voteTerm uint64

	mu          sync.Mutex
	first, last uint64 // both 0 if the log is empty
	recent      *entryCache
}

func openLogStore(db *pebble.DB, shard store.ShardID, fatal func(error), h *hooks) (*logStore, error) {
	s := &logStore{
		db:          db,
		shard:       shard,
		fatal:       fatal,
		sync:        pebble.Sync,
		recent:      &entryCache{},
		placeholder: func() (uint64, uint64) { return 0, 0 },
		grown:       func(uint64, int) {},
	}
	if h.noSync {
		s.sync = pebble.NoSync
	}
	return s, s.rescan()
}

// enableCache starts caching recent entries for followers.
func (s *logStore) enableCache() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.recent == nil {
		s.recent = &entryCache{}
	}
}

// rescan reads the bounds of the log. s.mu must be held, except while opening.
func (s *logStore) rescan() error {
	lo, _ := store.LogRange(s.shard, 0, 0)
	_, hi := store.LogRange(s.shard, 0, ^uint64(0))
	it, err := s.db.NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: hi})
	if err != nil {
		return err
	}

	s.first = 0
	s.last = 0
	if it.First() {
		s.first = store.LogIndex(it.Key())
	}
	if it.Last() {
		s.last = store.LogIndex(it.Key())
	}
	return errors.Join(it.Error(), it.Close())
}

func (s *logStore) bounds() (first, last uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.first, s.last
}

// FirstIndex implements raft.LogStore.
func (s *logStore) FirstIndex() (uint64, error) {
	first, _ := s.bounds()
	return first, nil
}

// LastIndex implements raft.LogStore.
func (s *logStore) LastIndex() (uint64, error) {
	_, last := s.bounds()
	return last, nil
}

// GetLog implements raft.LogStore. For a missing entry, it returns raft.ErrLogNotFound unwrapped. If the newest
// snapshot's last entry has been deleted, GetLog returns a placeholder, because Raft needs its term. The transport
// never sends a placeholder.
func (s *logStore) GetLog(index uint64, l *raft.Log) error {
	s.mu.Lock()
	known := s.first != 0 && s.first <= index && index <= s.last
	if known && s.recent.get(index, l) {
		s.mu.Unlock()
		return nil
	}
	s.mu.Unlock()

	if known {
		found, err := s.read(index, l)
		if found || err != nil {
			return err
		}
	}
	if i, term := s.placeholder(); i == index && i > 1 {
		*l = raft.Log{Index: index, Term: term, Type: raft.LogNoop, Extensions: placeholderMark}
		return nil
	}
	return raft.ErrLogNotFound
}

// hasEntry reports whether the entry at index, or its placeholder, exists and has the given term.
func (s *logStore) hasEntry(index, term uint64) bool {
	var l raft.Log
	return s.GetLog(index, &l) == nil && l.Term == term
}

func (s *logStore) read(index uint64, l *raft.Log) (bool, error) {
	var key [store.LogKeyLen]byte
	store.PutLogKey(key[:], s.shard, index)
	v, c, err := s.db.Get(key[:])
	if errors.Is(err, pebble.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		s.fatal(fmt.Errorf("reading log entry %d: %w", index, err))
		return false, err
	}
	defer c.Close()

	if err := decodeEntry(v, l); err != nil {
		s.fatal(fmt.Errorf("log entry %d: %w", index, err))
		return false, err
	}

	l.Index = index
	return true, nil
}

// StoreLog implements raft.LogStore.
func (s *logStore) StoreLog(l *raft.Log) error { return s.StoreLogs([]*raft.Log{l}) }

// StoreLogs implements raft.LogStore. It writes all entries in one synced batch. Pebble's group commit shares the fsync
// with other groups.
func (s *logStore) StoreLogs(ls []*raft.Log) error {
	size := 0
	for _, l := range ls {
		size += store.LogKeyLen + 32 + len(l.Data)
	}

	b := s.db.NewBatchWithSize(size)
	defer b.Close()
	size, err := s.add(b, ls)
	if err == nil {
		err = s.commit(b)
	}
	if err != nil {
		s.fatal(fmt.Errorf("appending to the log: %w", err))
		return err
	}

	s.appended(ls)
	s.grown(ls[len(ls)-1].Index, size)
	return nil
}

// commit makes a batch durable.
func (s *logStore) commit(b *pebble.Batch) error {
	return catchWALPanic(func() error { return b.Commit(s.sync) })
}

// catchWALPanic runs a write to the log database. After its write-ahead log has failed, for example on a full disk,
// Pebble panics in the next writer. Converting the panic to a storage error lets the process exit with one clear
// message.
func catchWALPanic(write func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("the write-ahead log: %v", p)
		}
	}()
	return write()
}

// add appends entries to a batch, and returns their encoded size.
func (s *logStore) add(b *pebble.Batch, ls []*raft.Log) (bytes int, err error) {
	for _, l := range ls {
		n := entryLen(l)
		op := b.SetDeferred(store.LogKeyLen, n)
		store.PutLogKey(op.Key, s.shard, l.Index)
		putEntry(op.Value, l)
		if err := op.Finish(); err != nil {
			return 0, err
		}
		bytes += n
	}
	return bytes, nil
}

func (s *logStore) appended(ls []*raft.Log) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.first == 0 {
		s.first = ls[0].Index
	}
	s.last = max(s.last, ls[len(ls)-1].Index)
	s.recent.add(ls)
}

// DeleteRange implements raft.LogStore. Both bounds are inclusive. The deletion is not synced. Entries that reappear
// after a crash are harmless, because any later append syncs the same write-ahead log, and with it the deletion.
func (s *logStore) DeleteRange(lo, hi uint64) error {
	from, to := store.LogRange(s.shard, lo, hi)
	if err := catchWALPanic(func() error { return s.db.DeleteRange(from, to, pebble.NoSync) }); err != nil {
		s.fatal(fmt.Errorf("truncating the log: %w", err))
		return err
	}
	return s.deleted(lo, hi)
}

// deleted updates the cache and the bounds after a deletion.
func (s *logStore) deleted(lo, hi uint64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.recent.drop(lo, hi)
	if err := s.rescan(); err != nil {
		s.fatal(fmt.Errorf("reading the log's bounds: %w", err))
		return err
	}
	return nil
}

// stagedStore combines the term and the first entry that raft.BootstrapCluster writes into one synced batch.
type stagedStore struct {
	*logStore
	batch *pebble.Batch
}

// SetUint64 implements raft.StableStore.
func (s *stagedStore) SetUint64(k []byte, v uint64) error {
	return s.batch.Set(store.StableKey(s.shard, k), binary.BigEndian.AppendUint64(nil, v), nil)
}

// StoreLog implements raft.LogStore.
func (s *stagedStore) StoreLog(l *raft.Log) error {
	if _, err := s.add(s.batch, []*raft.Log{l}); err != nil {
		return err
	}
	if err := s.commit(s.batch); err != nil {
		s.fatal(fmt.Errorf("creating the group: %w", err))
		return err
	}
	s.appended([]*raft.Log{l})
	return nil
}
