package system

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Backfill does one step of building the indexes of a service's shard, and reports whether there are more. It can be
// repeated, and can run on several nodes at once.
func Backfill(ctx context.Context, s *System, service string, index int) (more bool, err error) {
	size := domain.Slots / len(s.Shards(service))
	step := &shard.Backfill{First: domain.Slot(index * size), End: domain.Slot((index + 1) * size)}
	more, _, err = Command[bool](ctx, s, service, step.First, shard.OpBackfill, step)
	return more, domain.Wrap(service+".Backfill", err)
}
