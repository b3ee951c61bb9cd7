package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// forwardThreadChange passes a lock or pin on to the hooks service, which reads all events about content from this log.
func forwardThreadChange(tx *shard.Tx, _ *domain.Event, e *domain.ThreadChanged) error {
	tx.Emit(e)
	return nil
}
