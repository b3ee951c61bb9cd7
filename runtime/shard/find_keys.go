package shard

import (
	"slices"

	"ticketing/domain"
)

// One step of [View.FindKeys] reads at most findRead rows and returns at most findMaxKeys keys, so that it does not
// hold up the shard.
const (
	findRead    = 4_096
	findMaxKeys = 256
)

// SpaceScan asks a shard for the next keys that belong to a space.
type SpaceScan struct {
	Space string `cbor:"1,keyasint"`
	From  Key    `cbor:"2,keyasint,omitempty"` // the previous step's Next
}

// FoundKeys is the result of one step of a scan. Next is empty after the last step.
type FoundKeys struct {
	Keys []Key `cbor:"1,keyasint,omitempty"`
	Next Key   `cbor:"2,keyasint,omitempty"`
}

// EraseKeys is the command that erases the rows that a [SpaceScan] has found.
type EraseKeys struct {
	domain.Meta `cbor:"1,keyasint"`
	Keys        []Key  `cbor:"2,keyasint"`
	Shard       int    `cbor:"3,keyasint,omitempty"`
	Space       string `cbor:"500,keyasint,omitempty"` // that is being erased
}

// FindKeys is one step of a scan of the shard's whole state, which begins at the key from.
func (v *View) FindKeys(from Key, match func(k Key, decode func(value any)) bool) (found FoundKeys) {
	read := 0
	v.ScanFrom(nil, from, func(k Key, decode func(any)) bool {
		read++
		if read > findRead || len(found.Keys) == findMaxKeys {
			found.Next = slices.Clone(k)
			return false
		}
		if match(k, decode) {
			found.Keys = append(found.Keys, slices.Clone(k))
		}
		return true
	})
	return found
}

// RepairOnce returns a [Spec.Tidy] that makes one pass over a table, and stores each row for which repair returns true.
// Every new leader repeats the pass, which also covers what an older release wrote during an upgrade or a rollback.
func RepairOnce[T any](table byte, repair func(*T) bool) func(*Tx) (more bool) {
	var next Key
	done := false
	return func(tx *Tx) bool {
		if done {
			return false
		}

		next = tx.FindKeys(next, func(k Key, decode func(any)) bool {
			if k.Table() != table {
				return false
			}

			var row T
			decode(&row)
			repaired := repair(&row)
			if repaired {
				tx.Put(k, &row)
			}
			return repaired
		}).Next
		done = len(next) == 0
		return !done
	}
}
