package system

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// A Tracer observes requests to shards.
type Tracer interface {
	// Ask is called before a request is sent. If done is not nil, it is called with the outcome.
	Ask(ctx context.Context, service string, shard int, cmd any) (done func(error))
}

// Trace sets the tracer. It must not be called after the first request.
func (s *System) Trace(t Tracer) { s.tracer = t }

// Ask sends a command or query to the leader of the shard that owns the slot, and waits for the reply. cmd must be a
// pointer, and its target must not be modified afterward.
//
// A request that was not evaluated, or whose outcome is unknown, is retried with the same command ID after a backoff of
// milliseconds. Ask returns [shard.ErrUnknown] when ctx is done, or after ten seconds if ctx has no deadline. A full
// queue fails the request immediately, with [shard.ErrBusy] if that was the first attempt.
func (s *System) Ask(ctx context.Context, service string, slot domain.Slot, code uint16,
	cmd any) (shard.Reply, error) {
	if use := domain.StaleAllowed(ctx); use != nil {
		return s.askStale(ctx, use, service, slot, code, cmd)
	}
	return s.ask(ctx, service, slot, code, cmd)
}

func (s *System) ask(ctx context.Context, service string, slot domain.Slot, code uint16,
	cmd any) (shard.Reply, error) {
	if s.tracer == nil {
		return s.route(ctx, service, slot, code, cmd)
	}
	done := s.tracer.Ask(ctx, service, slot.Shard(max(1, len(s.Shards(service)))), cmd)
	reply, err := s.route(ctx, service, slot, code, cmd)
	if done != nil {
		done(err)
	}
	return reply, err
}
