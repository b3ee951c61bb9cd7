package system

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// barrierPoll is how often [Barrier] asks a consumer for its position.
const barrierPoll = 10 * time.Millisecond

// Erase searches every shard of a service that has a [shard.Eraser], in small steps, and erases what it finds. It can
// be repeated.
func Erase(ctx context.Context, s *System, service string, first shard.ErasureScan) error {
	shards := len(s.Shards(service))
	for i := range shards {
		slot := domain.Slot(i * domain.Slots / shards)
		for next := first.From; len(next) > 0; {
			query := first
			query.From = next
			step, cancel := context.WithTimeout(ctx, eraseStepTimeout)
			found, err := Query[shard.FoundKeys](step, s, service, slot, shard.OpFindErasable, &query)
			if err == nil && len(found.Keys) > 0 {
				_, _, err = Command[struct{}](step, s, service, slot, shard.OpErase,
					&shard.EraseRecords{Erasures: first.Erasures, Keys: found.Keys})
			}
			cancel()
			if err != nil {
				return domain.Wrap(service+".Erase", err)
			}
			next = found.Next
		}
	}
	return nil
}

// Barrier waits until consumers have processed the events that a producer has emitted so far. It covers the events
// that are routed to the slots of the emitting shard, and all events for a consumer with one shard.
func Barrier(ctx context.Context, s *System, producer string, consumers ...string) (err error) {
	positions := make([]domain.Position, len(s.Shards(producer)))
	slotOf := func(i int) domain.Slot { return domain.Slot(i * domain.Slots / len(positions)) }
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for i := range positions {
		cmd := &shard.EmitBarrier{Slot: slotOf(i)}
		if _, positions[i], err = Command[struct{}](ctx, s, producer, cmd.Slot, shard.OpBarrier, cmd); err != nil {
			return err
		}
	}

	for i := range positions {
		for _, consumer := range consumers {
			if err := awaitPassed(ctx, s, consumer, slotOf(i), &positions[i]); err != nil {
				return err
			}
		}
	}
	return nil
}

func awaitPassed(ctx context.Context, s *System, consumer string, slot domain.Slot, p *domain.Position) error {
	for {
		if passed, err := Query[bool](ctx, s, consumer, slot, shard.OpPassed, p); passed || err != nil {
			return err
		}
		select {
		case <-time.After(barrierPoll):
		case <-ctx.Done():
			return domain.Wrap(consumer+".Barrier", ctx.Err())
		}
	}
}
