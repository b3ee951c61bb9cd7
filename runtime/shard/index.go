package shard

import (
	"bytes"
	"slices"
	"strings"

	"ticketing/domain"
)

// An Index is a table whose rows are derived from other tables. When a command or event changes a source key, the shard
// compares the rows of the key's group before and after, and commits the difference in the same entry. Handlers
// therefore cannot forget to update an index. Read it only where [View.IndexReady] says so.
type Index struct {
	Table byte
	// Sources are the tables that the backfill reads, in ascending order. Dependencies are further tables that Rows
	// reads.
	Sources, Dependencies string
	// Group returns the unit that is indexed as a whole, such as the common prefix of an item's keys, in the key's
	// slot. It sees the state before the key changes, and returns nil if the change cannot matter.
	Group func(v *View, k Key) Key
	// Rows returns the rows of a group. They must be in the group's bucket, and no other group may have their keys.
	Rows func(v *View, group Key) []Row
}

// A Row is an entry of an [Index]. Value must be comparable.
type Row struct {
	Key   Key
	Value any
}

// BucketSlots is the number of slots in a bucket. No shard is smaller than a bucket, so a bucket's backfill state stays
// valid when a restore changes the number of shards.
const BucketSlots = domain.Slots / 64

// tableBackfill is reserved in every service: first slot of a bucket, table of an index → backfillState.
const tableBackfill = '#'

type backfillState struct {
	Next Key `cbor:"1,keyasint,omitempty"` // the source key at which the backfill continues; empty when it is complete
}

func backfillKey(table byte, slot domain.Slot) Key {
	return KeyAt(tableBackfill, slot/BucketSlots*BucketSlots, []byte{table})
}

// IndexReady reports whether the index in a table is complete for the bucket of a slot.
func (v *View) IndexReady(table byte, slot domain.Slot) bool {
	var state backfillState
	return v.Get(backfillKey(table, slot), &state) && len(state.Next) == 0
}

// maintains reports whether a bucket's backfill has begun.
func (v *View) maintains(table byte, slot domain.Slot) bool { return v.Has(backfillKey(table, slot)) }

// A changedGroup is a group that a Tx has changed, with the rows that it had before.
type changedGroup struct {
	index  *Index
	group  Key
	before []Row
}

// noteChange must be called before a state key changes.
func (tx *Tx) noteChange(k Key) {
	for i := range tx.indexes {
		x := &tx.indexes[i]
		if slices.Contains(tx.bypassed[:], x.Table) || !x.reads(k.Table()) || !tx.maintains(x.Table, k.Slot()) {
			continue
		}
		group := x.Group(&tx.View, k)
		if group != nil && !slices.ContainsFunc(tx.changed, func(c changedGroup) bool {
			return c.index == x && bytes.Equal(c.group, group)
		}) {
			tx.changed = append(tx.changed, changedGroup{x, slices.Clone(group), x.Rows(&tx.View, group)})
		}
	}
}

func (x *Index) reads(table byte) bool {
	return strings.IndexByte(x.Sources, table) >= 0 || strings.IndexByte(x.Dependencies, table) >= 0
}

// updateIndexes writes the changes to the rows of all changed groups.
func (tx *Tx) updateIndexes() {
	for _, c := range tx.changed {
		stale := make(map[string]any, len(c.before))
		for _, row := range c.before {
			stale[string(row.Key)] = row.Value
		}
		for _, row := range c.index.Rows(&tx.View, c.group) {
			if stale[string(row.Key)] != row.Value {
				tx.Put(row.Key, row.Value)
			}
			delete(stale, string(row.Key))
		}
		for k := range stale {
			tx.Delete(Key(k))
		}
	}

	tx.changed = nil
}

// PutIndexed lets a hot path avoid the two calls of [Index.Rows]. It calls write with maintenance of the given index
// table turned off, and then stores rows, which must be the only change to that index. Use it for a new group.
// write may call PutIndexed for one other index.
func (tx *Tx) PutIndexed(table byte, rows []Row, write func()) {
	outer := tx.bypassed
	tx.bypassed = [2]byte{table, outer[0]}
	write()
	tx.bypassed = outer
	if len(rows) > 0 && tx.maintains(table, rows[0].Key.Slot()) {
		for _, row := range rows {
			tx.Put(row.Key, row.Value)
		}
	}
}
