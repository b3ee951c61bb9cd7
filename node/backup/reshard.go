package backup

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/runtime/replica"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
)

// A Service describes a service to reshard.
type Service struct {
	Name     string
	Number   int
	From, To int                    // shard counts; powers of two
	PerShard func(k shard.Key) bool // selects values that are identical in every shard; may be nil
	Spec     shard.Spec
}

// Reshard redistributes one node's state to a different number of shards, in the empty databases of to. All events must
// have been delivered, because event logs are not copied: they start empty in to.Epoch. to.Secrets is ignored, and the
// keys stay the same.
func Reshard(from *store.Node, services []Service, to Place) error {
	for _, s := range services {
		if err := s.reshard(from, to); err != nil {
			return fmt.Errorf("%s: %w", s.Name, err)
		}
	}
	return nil
}

func (s *Service) reshard(from *store.Node, to Place) error {
	var groups []replica.Sole
	for j := range s.To {
		n := &newShard{service: s, index: j, id: store.NewShardID(s.Number, j), w: &writer{place: to}}
		err := n.fill(from.State(s.Name))
		if err == nil {
			err = n.w.flush()
		}
		n.w.close()
		if err != nil {
			return fmt.Errorf("shard %d: %w", j, err)
		}
		if err := putUint64(to.Store.State(s.Name), store.AppliedKey(n.id), n.applied); err != nil {
			return err
		}
		groups = append(groups, replica.Sole{
			Shard: n.id,
			ID:    to.Node,
			Node:  to.Node,
			Index: max(n.applied, 2),
			Term:  1,
		})
	}
	return replica.Seed(to.Store, s.Name, groups)
}

// newShard is a destination shard that is being filled.
type newShard struct {
	service *Service
	index   int
	id      store.ShardID
	w       *writer
	applied uint64
	own     map[string][]byte // the PerShard values copied so far
}

// sources returns the range [lo, hi) of the old shards whose slots overlap this shard's.
func (n *newShard) sources() (lo, hi int) {
	s := n.service
	if s.To >= s.From {
		lo = n.index * s.From / s.To
		return lo, lo + 1
	}
	each := s.From / s.To
	return n.index * each, (n.index + 1) * each
}

// first reports whether this is the first new shard that overlaps an old shard.
func (n *newShard) first(old int) bool { return old*n.service.To/n.service.From == n.index }

// fill copies the shard's data from all its sources.
func (n *newShard) fill(db *pebble.DB) error {
	n.own = map[string][]byte{}
	meta := shard.Meta{First: 1, Epoch: n.w.place.Epoch}
	lo, hi := n.sources()
	for old := lo; old < hi; old++ {
		m, err := shard.ReadMeta(db, store.NewShardID(n.service.Number, old))
		if err != nil {
			return err
		}
		meta.Base, meta.Time = max(meta.Base, m.Base), max(meta.Time, m.Time)
		if err := n.copy(db, old); err != nil {
			return fmt.Errorf("from shard %d: %w", old, err)
		}
	}
	n.applied = meta.Base
	key, value := meta.Record()
	return n.w.put(n.service.Name, n.id, store.KindMeta, key, value)
}

// copy copies this shard's part of an old shard.
func (n *newShard) copy(db *pebble.DB, old int) error {
	from, to := store.ShardRange(store.NewShardID(n.service.Number, old))
	it, err := db.NewIter(&pebble.IterOptions{LowerBound: from, UpperBound: to})
	if err != nil {
		return err
	}
	for ok := it.First(); ok && err == nil; ok = it.Next() {
		kind := store.Kind(it.Key()[2])
		key := it.Key()[3:]
		var mine bool
		if mine, err = n.takes(old, kind, key, it.Value()); mine && err == nil {
			err = n.w.put(n.service.Name, n.id, kind, key, it.Value())
		}
	}
	return errors.Join(err, it.Error(), it.Close())
}

// takes reports whether a key-value pair of an old shard belongs in this shard.
func (n *newShard) takes(old int, kind store.Kind, key, value []byte) (bool, error) {
	switch kind {
	case store.KindState:
		return n.takesValue(old, key, value)
	case store.KindDedupe:
		return true, nil
	case store.KindDead:
		return n.takesLetter(old, value)
	case store.KindMeta, store.KindEvent, store.KindCursor:
		return false, nil
	case store.KindErasureIndex: // the new shard builds its own
		return false, nil
	}
	return false, fmt.Errorf("key %x%x has a kind that is unknown to this version", kind, key)
}

// takesLetter reports whether a dead letter belongs in this shard. A dead letter without a usable slot goes to the
// first new shard that overlaps the old one.
func (n *newShard) takesLetter(old int, value []byte) (bool, error) {
	slot, ok, err := n.service.Spec.LetterSlot(value)
	if err != nil || !ok || slot.Shard(n.service.From) != old {
		return n.first(old), err
	}
	return slot.Shard(n.service.To) == n.index, nil
}

func (n *newShard) takesValue(old int, key, value []byte) (bool, error) {
	if len(key) < 3 {
		return false, fmt.Errorf("key %x has an unknown format", key)
	}
	if n.service.Name == controlName && control.Placed(key) {
		return false, nil
	}
	if s := n.service; s.PerShard != nil && s.PerShard(key) {
		have, again := n.own[string(key)]
		if again && !bytes.Equal(have, value) {
			return false, fmt.Errorf("the source shards have conflicting values for %x", key)
		}
		n.own[string(key)] = bytes.Clone(value)
		return !again, nil
	}
	slot := domain.Slot(binary.BigEndian.Uint16(key))
	if slot >= domain.Slots || slot.Shard(n.service.From) != old {
		return false, fmt.Errorf("key %x is in slot %d, which does not belong to the shard", key, slot)
	}
	return slot.Shard(n.service.To) == n.index, nil
}
