package comments

import (
	"encoding/binary"

	"ticketing"
	"ticketing/runtime/shard"
)

// unique reports whether a comment is written just now, under an id that is made of its command's.
func unique(c *ticketing.CreateComment) bool {
	return !c.Import && c.Standing == nil && c.Dated.IsZero() &&
		c.ID == ticketing.NewID(c.ID.Slot(), c.Meta.ID.Time(), binary.BigEndian.Uint64(c.Meta.ID[8:]))
}

// created is the reply that such a command got, whatever has become of its comment since: the record stays.
func created(v *shard.View, c *ticketing.CreateComment) (ticketing.Created, bool) {
	return ticketing.Created{ID: c.ID, CreatedAt: c.At, Status: ticketing.Pending}, v.Has(key(c.ID))
}
