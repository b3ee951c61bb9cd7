package replica

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"

	"ticketing/runtime/store"
)

// A Sole describes the initial state of a group with a single voter.
type Sole struct {
	Shard store.ShardID
	ID    string // the replica's ID, which the group must never have used before
	Node  string // the node that holds the replica
	// Index is the log index that the state represents, so the next entry is Index+1. It must be at least 2, at least
	// the state's applied index, and above every index at which the group may have committed an entry that the state
	// lacks.
	Index uint64
	Term  uint64 // must exceed every earlier term of the group
}

// Seed reinitializes closed groups of a service. Each group keeps its contents of the state database, and gets an empty
// log and a single voter. Seed flushes the state, and then replaces all logs in one synced batch, so a crash before
// that leaves the groups unchanged.
func Seed(s *store.Node, service string, groups []Sole) error {
	db := s.State(service)
	logs := s.Log().NewBatch()
	defer logs.Close()
	for _, g := range groups {
		applied, err := store.Uint64(db, store.AppliedKey(g.Shard))
		if err != nil {
			return err
		}
		if g.Index < max(applied, 2) || g.Term == 0 || g.ID == "" || g.Node == "" {
			return fmt.Errorf("replica %v: %+v does not match the state at entry %d", g.Shard, g, applied)
		}
		if err := db.Set(store.FloorKey(g.Shard), binary.BigEndian.AppendUint64(nil, g.Index), pebble.NoSync); err != nil {
			return err
		}
		if err := g.begin(logs, applied); err != nil {
			return err
		}
	}

	if err := s.FlushState(service); err != nil {
		return err
	}
	return catchWALPanic(func() error { return logs.Commit(pebble.Sync) })
}

// begin adds the writes that replace the group's log with an empty one, preceded by a snapshot of the state.
func (g *Sole) begin(b *pebble.Batch, applied uint64) error {
	lo, hi := store.ShardRange(g.Shard)
	m := &meta{
		content: applied,
		SnapshotMeta: raft.SnapshotMeta{
			Version:            raft.SnapshotVersionMax,
			ID:                 fmt.Sprintf("%d-%d-0", g.Term, g.Index),
			Index:              g.Index,
			Term:               g.Term,
			ConfigurationIndex: g.Index,
			Configuration:      g.configuration(),
		},
	}
	return errors.Join(b.DeleteRange(lo, hi, nil), b.Set(store.SnapshotKey(g.Shard), encodeMeta(m), nil), g.own(b))
}

func (g *Sole) configuration() raft.Configuration {
	return raft.Configuration{Servers: []raft.Server{{
		Suffrage: raft.Voter,
		ID:       raft.ServerID(g.ID),
		Address:  raft.ServerAddress(g.Node),
	}}}
}

// own adds the writes that record the term and the ID of the owning replica.
func (g *Sole) own(b *pebble.Batch) error {
	return errors.Join(b.Set(store.StableKey(g.Shard, stableTerm), binary.BigEndian.AppendUint64(nil, g.Term), nil),
		b.Set(store.StableKey(g.Shard, idName), []byte(g.ID), nil))
}
