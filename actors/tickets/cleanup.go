package tickets

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// cleanupRows is the number of rows after which a cleanup step ends with the current slot.
const cleanupRows = 2_000

// cleanup deletes expired personal data, and reports whether the pass is incomplete.
func (s *service) cleanup(tx *shard.Tx) (more bool) {
	scanner := tx.Scanner(nil)
	defer scanner.Close()
	for rows := 0; s.nextSlot < domain.Slots && rows < cleanupRows; s.nextSlot++ {
		rows += expireNotices(tx, scanner, s.nextSlot) + expireLinks(tx, scanner, s.nextSlot)
	}
	s.nextSlot %= domain.Slots
	return s.nextSlot != 0
}
