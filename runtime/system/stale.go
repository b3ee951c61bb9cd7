package system

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// staleTimeout is how long a query that allows a stale read waits for the leader.
const staleTimeout = 500 * time.Millisecond

// askStale is like Ask, but serves a query from the local replica if no leader responds within staleTimeout. It never
// returns a stale NotFound, because the item may have been created since.
func (s *System) askStale(ctx context.Context, use func(), service string, slot domain.Slot, code uint16,
	cmd any) (shard.Reply, error) {
	soon, cancel := context.WithTimeout(ctx, staleTimeout)
	defer cancel()
	reply, err := s.ask(soon, service, slot, code, cmd)
	if domain.KindOf(err) != domain.Unavailable {
		return reply, err
	}

	shards := s.Shards(service)
	if len(shards) == 0 {
		return reply, err
	}

	a := shards[slot.Shard(len(shards))].Local()
	if a == nil {
		return reply, err
	}

	value, staleErr := a.Stale(code, cmd)
	if kind := domain.KindOf(staleErr); kind == domain.Unavailable || kind == domain.NotFound {
		return reply, err
	}

	use()
	return shard.Reply{Value: value, Err: staleErr}, staleErr
}
