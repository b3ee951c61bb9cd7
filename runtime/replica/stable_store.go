package replica

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"

	"ticketing/runtime/store"
)

// Raft stores the current term, the vote's term and the vote's candidate in separate calls, and assumes that each is
// durable on return. That would cost every voter three fsyncs per election, while clients wait. Only promises that
// others rely on must be durable: a vote, an entry, or a candidacy in a term. The term precedes each of these in the
// same write-ahead log, so syncing them also syncs the term. A vote therefore takes one synced write, and
// [transport.RequestVote] syncs before it sends.

// Keys of Raft's stable values, which are part of its storage format.
var (
	stableTerm     = []byte("CurrentTerm")
	stableVoteTerm = []byte("LastVoteTerm")
	stableVoteCand = []byte("LastVoteCand")
)

// SetUint64 implements raft.StableStore. It does not sync. A vote's term is buffered until Set stores the candidate.
func (s *logStore) SetUint64(k []byte, v uint64) error {
	if string(k) == string(stableVoteTerm) {
		s.voteTerm = v
		return nil
	}
	return s.stable(k, func(b *pebble.Batch) error {
		return errors.Join(b.Set(store.StableKey(s.shard, k), binary.BigEndian.AppendUint64(nil, v), nil),
			b.Commit(pebble.NoSync))
	})
}

// Set implements raft.StableStore. It stores a vote's candidate atomically with the vote's term.
func (s *logStore) Set(k, v []byte) error {
	return s.stable(k, func(b *pebble.Batch) (err error) {
		if string(k) == string(stableVoteCand) {
			err = b.Set(store.StableKey(s.shard, stableVoteTerm), binary.BigEndian.AppendUint64(nil, s.voteTerm), nil)
		}
		return errors.Join(err, b.Set(store.StableKey(s.shard, k), v, nil), b.Commit(s.sync))
	})
}

// syncWAL makes all earlier writes durable.
func (s *logStore) syncWAL() error {
	return s.stable(stableTerm, func(b *pebble.Batch) error { return errors.Join(b.LogData(nil, nil), b.Commit(s.sync)) })
}

func (s *logStore) stable(k []byte, write func(*pebble.Batch) error) error {
	b := s.db.NewBatch()
	defer b.Close()
	if err := catchWALPanic(func() error { return write(b) }); err != nil {
		s.fatal(fmt.Errorf("writing %s: %w", k, err))
		return err
	}
	return nil
}

// Get implements raft.StableStore. A value that was never set is empty.
func (s *logStore) Get(k []byte) ([]byte, error) {
	v, c, err := s.db.Get(store.StableKey(s.shard, k))
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		s.fatal(fmt.Errorf("reading %s: %w", k, err))
		return nil, err
	}
	defer c.Close()
	return append([]byte(nil), v...), nil
}

// GetUint64 implements raft.StableStore. A value that was never set is 0.
func (s *logStore) GetUint64(k []byte) (uint64, error) {
	return store.Uint64(s.db, store.StableKey(s.shard, k))
}

// RequestVote implements raft.Transport. It first makes the term durable. Otherwise, a restarted replica could campaign
// in the same term again with a log that has lost entries, and would be granted its earlier votes again.
func (t *transport) RequestVote(id raft.ServerID, target raft.ServerAddress, a *raft.RequestVoteRequest,
	resp *raft.RequestVoteResponse) error {
	if err := t.syncWAL(); err != nil {
		return err
	}
	return t.Transport.RequestVote(id, target, a, resp)
}
