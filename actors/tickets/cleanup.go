package tickets

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// cleanupRows is the number of rows after which a cleanup step ends with the current slot.
const cleanupRows = 2_000

// cleanup deletes expired personal data, and reports whether the pass is incomplete.
func (s *service) cleanup(tx *shard.Tx) (more bool) {
	if tx.Format() < domain.Format8 {
		return false
	}
	for rows := 0; s.nextSlot < domain.Slots && rows < cleanupRows; s.nextSlot++ {
		rows += expireLinks(tx, s.nextSlot) + expireNotices(tx, s.nextSlot)
	}
	s.nextSlot %= domain.Slots
	return s.nextSlot != 0
}
