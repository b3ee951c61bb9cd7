package comments

import (
	"encoding/binary"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// unique reports whether a comment is written just now, under an id that is made of its command's.
func unique(c *domain.CreateComment) bool {
	return !c.Import && c.Standing == nil && c.Dated.IsZero() &&
		c.ID == domain.NewID(c.ID.Slot(), c.Meta.ID.Time(), binary.BigEndian.Uint64(c.Meta.ID[8:]))
}

// created is the reply that such a command got, whatever has become of its comment since: the record stays.
func created(v *shard.View, c *domain.CreateComment) (domain.Created, bool) {
	return domain.Created{ID: c.ID, CreatedAt: c.At, Status: domain.Pending}, v.Has(key(c.ID))
}
