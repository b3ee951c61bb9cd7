// Package importlog records which import created a record, for the users, posts and comments services.
//
// An entry has the key slot, 'I', import ID, record ID, and the value true. It is written in the transaction that
// creates the record, and lives in the record's slot, so backups and resharding need no special handling.
package importlog

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// table is reserved in every service that uses this package. The one exception is in the users service, whose
// invitations have the same prefix and shorter keys.
const table = 'I'

// keyLength counts the slot, the table and two IDs.
const keyLength = 3 + 2*len(domain.ID{})

// IsEntry reports whether a key belongs to the import log.
func IsEntry(k shard.Key) bool { return len(k) == keyLength && k.Table() == table }

// Query selects an import's entries in one slot.
type Query struct {
	Import domain.ID   `cbor:"1,keyasint"`
	Slot   domain.Slot `cbor:"2,keyasint"`
	// All includes the accounts that an undo would keep.
	All bool `cbor:"3,keyasint,omitempty"`
}

// Undo is the command that deletes records of an import. All of them are in one slot.
type Undo struct {
	domain.Meta `cbor:"1,keyasint"`
	Import      domain.ID   `cbor:"2,keyasint"`
	Records     []domain.ID `cbor:"3,keyasint"`
}

func key(batch, record domain.ID) shard.Key {
	return shard.KeyAt(table, record.Slot(), batch[:], record[:])
}

// Add records that an import created a record. It does nothing for the zero import.
func Add(tx *shard.Tx, batch, record domain.ID) {
	if !batch.IsZero() {
		tx.Put(key(batch, record), true)
	}
}

// List returns the records that a query selects.
func List(v *shard.View, q *Query) (records []domain.ID, _ error) {
	v.Scan(shard.KeyAt(table, q.Slot, q.Import[:]), func(k shard.Key, _ func(any)) bool {
		if IsEntry(k) {
			records = append(records, domain.ID(k[len(k)-len(domain.ID{}):]))
		}
		return true
	})
	return records, nil
}

// Apply calls remove for each of the command's records that the import created, and counts the calls that return true.
// Only those records lose their entries.
func (c *Undo) Apply(tx *shard.Tx, remove func(record domain.ID) bool) (removed int) {
	for _, record := range c.Records {
		if k := key(c.Import, record); tx.Has(k) && remove(record) {
			tx.Delete(k)
			removed++
		}
	}
	return removed
}
