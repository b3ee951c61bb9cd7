package tickets

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// tidyRows is the number of rows after which a cleanup step ends with the current slot.
const tidyRows = 2_000

// tidy deletes expired personal data, and reports whether the pass is incomplete.
func (s *service) tidy(tx *shard.Tx) (more bool) {
	if tx.Format() < domain.Format8 {
		return false
	}
	for rows := 0; s.nextSlot < domain.Slots && rows < tidyRows; s.nextSlot++ {
		rows += expireLinks(tx, s.nextSlot) + expireNotices(tx, s.nextSlot)
	}
	s.nextSlot %= domain.Slots
	return s.nextSlot != 0
}
