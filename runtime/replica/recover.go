package replica

import (
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"

	"ticketing/runtime/store"
)

// An Inspection describes this node's data for a closed group.
type Inspection struct {
	Term     uint64 // the latest term that the node has seen
	First    uint64 // bounds of the log; both 0 if it is empty
	Last     uint64
	LastTerm uint64 // term of the entry Last, or of the snapshot
	Snapshot uint64 // index up to which the log was compacted
	Applied  uint64 // last applied command; later entries are not known to be committed
	Members  []Member
	// LastCommand is the data of the log's last command, committed or not. It is nil if there is none.
	LastCommand []byte
}

// End returns the index of the last entry in the log or the snapshot.
func (i Inspection) End() uint64 { return max(i.Last, i.Snapshot) }

// Inspect reads the data of a closed group. found is false if this node has none: also if the replica has yet to
// receive its first entry, or is partly removed. It fails if [Open] would find the data inconsistent.
func Inspect(s *store.Node, service string, shard store.ShardID) (i Inspection, found bool, err error) {
	if _, removing, err := readString(s.Log(), store.StableKey(shard, removalName)); err != nil || removing {
		return i, false, err
	}

	o, err := openOffline(s, service, shard)
	if err == nil {
		err = o.check(s, service, shard)
	}
	if err != nil {
		return i, false, fmt.Errorf("replica %v: %w", shard, err)
	}
	return o.Inspection, o.End() > 0, nil
}

func (o *offline) check(s *store.Node, service string, shard store.ShardID) error {
	if o.snapshot != nil && o.snapshot.pending != "" { // Open restores it first
		return nil
	}
	floor, err := store.Uint64(s.State(service), store.FloorKey(shard))
	if err != nil {
		return err
	}
	return extent{o.First, o.Last, o.snapshot, o.Applied, floor}.check(s, service)
}

// Isolate recovers from a loss of quorum. It makes a closed replica the only voter of its group, by appending a
// configuration entry in the next term. The group must never have used id. Existing entries are kept, and are applied
// when the group is opened. Repeating the call with the same ID is a no-op.
//
// The other voters must never run again. Entries that only they have are lost.
func Isolate(s *store.Node, service string, shard store.ShardID, id, node string) error {
	o, err := openOffline(s, service, shard)
	if err != nil {
		return fmt.Errorf("replica %v: %w", shard, err)
	}
	if o.Term == 0 && o.End() == 0 {
		return fmt.Errorf("replica %v: %w", shard, ErrNoState)
	}

	g := Sole{Shard: shard, ID: id, Node: node, Index: o.End() + 1, Term: o.Term + 1}
	if c := o.config.Servers; len(c) == 1 && c[0] == g.configuration().Servers[0] {
		return nil
	}

	b := s.Log().NewBatch()
	defer b.Close()
	_, err = o.log.add(b, []*raft.Log{{
		Index: g.Index,
		Term:  g.Term,
		Type:  raft.LogConfiguration,
		Data:  raft.EncodeConfiguration(g.configuration()),
	}})
	if err = errors.Join(err, g.own(b)); err != nil {
		return err
	}
	return catchWALPanic(func() error { return b.Commit(pebble.Sync) })
}

// offline gives access to the stores of a closed group.
type offline struct {
	Inspection
	log      *logStore
	snapshot *meta // nil if there is none
	config   raft.Configuration
}

func openOffline(s *store.Node, service string, shard store.ShardID) (o *offline, err error) {
	var failed error // errors that the log store reports as fatal
	o = &offline{}
	fatal := func(err error) { failed = errors.Join(failed, err) }
	if o.log, err = openLogStore(s.Log(), shard, fatal, &hooks{}); err != nil {
		return nil, err
	}

	o.log.recent = nil
	o.First, o.Last = o.log.bounds()
	if o.Term, err = o.log.GetUint64(stableTerm); err != nil {
		return nil, err
	}

	m, err := readMeta(s.Log(), shard)
	if err != nil {
		return nil, err
	}
	if m != nil {
		o.snapshot = m
		o.Snapshot = m.Index
		o.LastTerm = m.Term
		o.config = m.Configuration
	}
	if o.Applied, err = store.Uint64(s.State(service), store.AppliedKey(shard)); err != nil {
		return nil, err
	}
	if err := errors.Join(o.scan(), failed); err != nil {
		return nil, err
	}

	for _, s := range o.config.Servers {
		o.Members = append(o.Members, Member{string(s.ID), string(s.Address), s.Suffrage == raft.Voter})
	}
	return o, nil
}

// scan finds the last entry's term and the latest configuration, committed or not, as Raft does on startup.
func (o *offline) scan() error {
	var l raft.Log
	for i := o.First; i != 0 && i <= o.Last; i++ {
		if err := o.log.GetLog(i, &l); err != nil {
			return fmt.Errorf("log entry %d: %w", i, err)
		}
		switch l.Type {
		case raft.LogConfiguration:
			o.config = raft.DecodeConfiguration(l.Data)
		case raft.LogCommand:
			o.LastCommand = l.Data
		}
		if i > o.Snapshot {
			o.LastTerm = l.Term
		}
	}
	return nil
}
