package system

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Backfill runs one step of building a shard's indexes, and reports whether more remain. It is safe to repeat, and to
// run on several nodes at once.
func Backfill(ctx context.Context, s *System, service string, index int) (more bool, err error) {
	size := domain.Slots / len(s.Shards(service))
	step := &shard.Backfill{First: domain.Slot(index * size), End: domain.Slot((index + 1) * size)}
	more, _, err = Command[bool](ctx, s, service, step.First, shard.OpBackfill, step)
	return more, domain.Wrap(service+".Backfill", err)
}
