package system

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// eraseStepTimeout limits one step of [EraseSpace].
const eraseStepTimeout = 10 * time.Second

// EraseOps are a service's codes for the query [shard.SpaceScan] and the command [shard.EraseKeys].
type EraseOps struct{ Find, Erase uint16 }

// EraseSpace scans every shard of a service in small steps, and erases the rows of a space. It returns their number.
// It can be repeated, and can run on several nodes at once.
func EraseSpace(ctx context.Context, s *System, service, slug string, ops EraseOps) (erased int, err error) {
	shards := len(s.Shards(service))
	for i := range shards {
		slot := domain.Slot(i * domain.Slots / shards)
		for found, first := (shard.FoundKeys{}), true; first || len(found.Next) > 0; first = false {
			step, cancel := context.WithTimeout(ctx, eraseStepTimeout)
			found, err = Query[shard.FoundKeys](step, s, service, slot, ops.Find,
				&shard.SpaceScan{Space: slug, From: found.Next})
			if err == nil && len(found.Keys) > 0 {
				_, _, err = Command[struct{}](step, s, service, slot, ops.Erase,
					&shard.EraseKeys{Keys: found.Keys, Shard: i, Space: slug})
			}
			cancel()
			if err != nil {
				return erased, domain.Wrap(service+".EraseSpace", err)
			}
			erased += len(found.Keys)
		}
	}
	return erased, nil
}
