package replica

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"

	"ticketing/runtime/store"
)

// Raft stores its term, the term of its last vote and for whom that was one after the other, and takes each for durable
// when it returns. In an election these would be three syncs on every voter, and people wait for it. What must not be
// forgotten is a promise that others rely on: a vote, an entry, or that this replica asked for votes in a term. The
// term itself is in the same write-ahead log before these, and so is there if they are. So a vote is one synced write,
// and [transport.RequestVote] syncs before it asks.

// The names of raft's stable values; they are part of its storage format.
var (
	stableTerm     = []byte("CurrentTerm")
	stableVoteTerm = []byte("LastVoteTerm")
	stableVoteCand = []byte("LastVoteCand")
)

// SetUint64 implements raft.StableStore. It does not sync. The term of a vote is stored with the vote, which follows.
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

// Set implements raft.StableStore. For whom raft votes is stored with the vote's term.
func (s *logStore) Set(k, v []byte) error {
	return s.stable(k, func(b *pebble.Batch) (err error) {
		if string(k) == string(stableVoteCand) {
			err = b.Set(store.StableKey(s.shard, stableVoteTerm), binary.BigEndian.AppendUint64(nil, s.voteTerm), nil)
		}
		return errors.Join(err, b.Set(store.StableKey(s.shard, k), v, nil), b.Commit(s.sync))
	})
}

// settle makes durable what was written before.
func (s *logStore) settle() error {
	return s.stable(stableTerm, func(b *pebble.Batch) error { return errors.Join(b.LogData(nil, nil), b.Commit(s.sync)) })
}

func (s *logStore) stable(k []byte, write func(*pebble.Batch) error) error {
	b := s.db.NewBatch()
	defer b.Close()
	if err := logged(func() error { return write(b) }); err != nil {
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

// RequestVote implements raft.Transport. A replica that forgot that it had asked in a term could ask in it again, with
// a log that has lost entries since: whoever voted for it before would do so again.
func (t *transport) RequestVote(id raft.ServerID, target raft.ServerAddress, a *raft.RequestVoteRequest,
	resp *raft.RequestVoteResponse) error {
	if err := t.settle(); err != nil {
		return err
	}
	return t.Transport.RequestVote(id, target, a, resp)
}
