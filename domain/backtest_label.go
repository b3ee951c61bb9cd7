package domain

import (
	"encoding/binary"
	"time"
)

// MaxLabels limits the number of labels in a backtest.
const MaxLabels = 50_000

// Labels classify stored items as good or bad. They are ground truth from the caller, independent of this server's
// decisions. Each item is identified by its ID, or by [ImportedAs] of its import key.
type Labels struct {
	Good []ID `cbor:"1,keyasint,omitempty"`
	Bad  []ID `cbor:"2,keyasint,omitempty"`
}

// Len returns the number of labels.
func (l *Labels) Len() int { return len(l.Good) + len(l.Bad) }

// Validate returns an Invalid error if there are more than [MaxLabels] labels, or if an ID is zero or repeated.
func (l *Labels) Validate() error {
	if l.Len() > MaxLabels {
		return InvalidField("labels", "Too many labels: got %d, the maximum is %d.", l.Len(), MaxLabels)
	}
	seen := make(map[ID]bool, l.Len())
	for _, side := range [][]ID{l.Good, l.Bad} {
		for _, id := range side {
			if id.IsZero() || seen[id] {
				return InvalidField("labels", "Each label must refer to an item, and an item can have only one label.")
			}
			seen[id] = true
		}
	}
	return nil
}

// MaxImportKey limits the length of an import key, in bytes.
const MaxImportKey = 200

// ImportEntropy returns the part of an imported item's ID that is derived from its import key.
func ImportEntropy(key string) uint64 { return Hash64([]byte("import"), []byte(key)) }

// ImportedID returns the ID of an item that is imported into a slot. The ID has no timestamp, so a repeated import gets
// the same ID. The time field holds the kind instead, because a post and a comment may have the same key.
func ImportedID(kind ItemKind, slot Slot, key string) ID {
	return NewID(slot, time.UnixMilli(int64(kind)), ImportEntropy(key))
}

// Timeless reports whether the ID has no timestamp, like those from [ImportedID].
func (id ID) Timeless() bool { return id.Time().UnixMilli() <= int64(KindComment) }

// ImportedAs returns a placeholder ID for any post or comment that was imported under key, regardless of its slot and
// time. The placeholder shares its last eight bytes with the IDs of those items.
func ImportedAs(key string) ID { return NewID(0, time.UnixMilli(0), ImportEntropy(key)) }

// Imported returns the ID without its slot and time. For an imported item, this equals [ImportedAs] of its key.
func (id ID) Imported() ID { return NewID(0, time.UnixMilli(0), binary.BigEndian.Uint64(id[8:])) }
