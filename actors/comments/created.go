package comments

import (
	"encoding/binary"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// hasDerivedID reports whether a command creates a new, non-imported comment whose ID is derived from the command's ID.
func hasDerivedID(c *domain.CreateComment) bool {
	return !c.Import && c.Standing == nil && c.Dated.IsZero() &&
		c.ID == domain.NewID(c.ID.Slot(), c.Meta.ID.Time(), binary.BigEndian.Uint64(c.Meta.ID[8:]))
}

// replyForRetry reconstructs the original reply for a retry of such a command. This works even after the comment is
// deleted, because its record remains.
func replyForRetry(v *shard.View, c *domain.CreateComment) (domain.Created, bool) {
	return domain.Created{ID: c.ID, CreatedAt: c.At, Status: domain.Pending}, v.Has(key(c.ID))
}
