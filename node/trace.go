package node

import (
	"context"
	"sync"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/trace"
	"ticketing/runtime/shard"
)

// openTrace starts the trace exporter, if one is configured.
func (n *Node) openTrace(ctx context.Context) (err error) {
	if n.opts.Trace == nil && n.cfg.TraceEndpoint != "" {
		n.opts.Trace, err = trace.New(ctx, n.cfg.TraceEndpoint, n.cfg.TraceRatio, n.log)
	}
	if n.opts.Trace != nil {
		n.sys.Trace(n.opts.Trace)
	}
	return err
}

// tracedSource is a shard.Source that records a span for each delivered batch of events.
type tracedSource struct {
	feeds
	t     *trace.Tracer
	mu    sync.Mutex
	spans map[pull]func() // guarded by mu; ends the span of each uncommitted batch
}

// pull identifies one consumer of one log.
type pull struct {
	producer string
	index    int
	consumer string
	shard    int
}

// newSource returns the source of event logs for a shard, with tracing if that is enabled.
func (n *Node) newSource() shard.Source {
	if n.opts.Trace == nil {
		return feeds{n}
	}
	return &tracedSource{feeds: feeds{n}, t: n.opts.Trace, spans: map[pull]func(){}}
}

// Poll implements shard.Source. A consumer polls again only after committing its previous batch, so Poll ends that
// batch's span.
func (s *tracedSource) Poll(ctx context.Context, producer string, index int, c shard.Consumer, after shard.Cursor, durable uint64, wait time.Duration) ([]domain.Event, shard.Cursor, error) {
	key := pull{producer, index, c.Service, c.Shard}
	s.mu.Lock()
	done := s.spans[key]
	delete(s.spans, key)
	s.mu.Unlock()
	if done != nil {
		done()
	}
	evs, upto, err := s.feeds.Poll(ctx, producer, index, c, after, durable, wait)
	if done := s.t.Delivered(producer, c.Service, c.Service == moderation.Name, evs); done != nil {
		s.mu.Lock()
		s.spans[key] = done
		s.mu.Unlock()
	}
	return evs, upto, err
}
