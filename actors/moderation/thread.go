package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// forwardToHooks passes a lock, pin or move to the hooks service, which reads all events about content from this log.
func forwardToHooks[E domain.EventData](tx *shard.Tx, _ *domain.Event, e E) error {
	tx.Emit(e)
	return nil
}
