package shard

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"ticketing/domain"
)

// How pullers behave.
const (
	pollWait    = 5 * time.Second // a poll that finds nothing returns within this time
	idleFlush   = 4096            // events looked at without effect, after which the cursor is committed anyway
	idleTime    = 30 * time.Second
	parkAfter   = 3 // failures of one event
	retryDelay  = 50 * time.Millisecond
	brokenDelay = 30 * time.Second // between looks at a log that is not the one that was read before
	ackEvery    = 5 * time.Second  // between two reports of the committed cursor to another node
	stuckAfter  = time.Minute      // of failures the log tells; a shard that changes its leader takes seconds
)

// lazyTime is how long after a cursor has moved it stays before events that nothing comes of, such as decisions that no
// webhook wants. Whoever leads next meets those again, which is the same as if they came late.
const lazyTime = 250 * time.Millisecond

// A Source finds event logs, of any service and shard, on this node or another.
type Source interface {
	// Poll is [Feed.Poll] on a replica of the producer's shard. Errors other than ErrTrimmed and ErrAhead pass.
	Poll(ctx context.Context, producer string, shard int, c Consumer, after Cursor, durable uint64,
		wait time.Duration) ([]domain.Event, Cursor, error)
	// Acked tells the shard's leader, if that is another node, up to where the consumer has committed, so that events can
	// be dropped there. It does not block; one that gets lost is followed by another.
	Acked(producer string, shard int, c Consumer, durable uint64)
}

// ErrNoLog says that no replica of a shard's log can be reached at the moment.
var ErrNoLog = errors.New("shard: no replica of the log is reachable")

// pull starts a puller for every shard that this one listens to. They end with ctx.
func (a *Actor) pull(ctx context.Context) {
	for i := range a.spec.Subscriptions {
		sub := &a.spec.Subscriptions[i]
		for shard := range sub.producers(a.cfg.Shards) {
			p := &puller{a: a, sub: sub, shard: shard, consumer: Consumer{
				Service: a.spec.Service, Shard: a.cfg.Index,
				Want: func(ev *domain.Event) bool { return sub.wants(ev, a.cfg.Index, a.cfg.Shards) },
			}}
			v := View{shard: a.shard, db: a.log.DB(), fatal: a.fatal}
			p.durable = v.cursor(sub.Producer, shard)
			p.seen = p.durable
			a.pullers.Add(1)
			go func() { defer a.pullers.Done(); p.run(ctx) }()
		}
	}
}

// A puller reads one producer shard's log into one consumer shard.
type puller struct {
	a        *Actor
	sub      *Subscription
	shard    int
	consumer Consumer
	durable  Cursor // committed
	seen     Cursor // looked at
	flushed  time.Time
	passed   bool // between durable and seen are events that were delivered, without effect
	acked    time.Time
	failed   uint64
	failures int
	failing  time.Time // since when nothing can be read or delivered; zero: it can
	stuck    bool      // the log says so
}

func (p *puller) run(ctx context.Context) {
	p.flushed = p.a.cfg.Now()
	for ctx.Err() == nil {
		if now := p.a.cfg.Now(); now.Truncate(ackEvery).After(p.acked) {
			p.acked = now
			p.a.cfg.Source.Acked(p.sub.Producer, p.shard, p.consumer, p.durable.Seq)
		}
		wait := UntilMultiple(pollWait)
		if p.passed {
			wait = lazyTime
		}
		evs, upto, err := p.a.cfg.Source.Poll(ctx, p.sub.Producer, p.shard, p.consumer, p.seen, p.durable.Seq, wait)
		switch {
		case errors.Is(err, ErrTrimmed), errors.Is(err, ErrAhead):
			// A registered consumer can never be trimmed past; somebody has tampered, or restored only a part.
			p.log().Error("event feed is broken", "cursor", p.seen, "error", err)
			pause(ctx, brokenDelay)
		case err != nil:
			pause(ctx, retryDelay)
		case len(evs) > 0 || p.passed || p.idle(upto):
			err = p.deliver(ctx, evs, upto)
		default:
			p.seen = upto
		}
		p.watch(err)
	}
}

// watch says in the log that the feed has failed for long, once, and that it goes on again.
func (p *puller) watch(err error) {
	now := p.a.cfg.Now()
	switch {
	case err == nil:
		if p.stuck {
			p.log().Info("event feed resumed", "stuck", now.Sub(p.failing))
		}
		p.failing, p.stuck = time.Time{}, false
	case p.failing.IsZero():
		p.failing = now
	case !p.stuck && now.Sub(p.failing) >= stuckAfter:
		p.stuck = true
		p.log().Error("event feed is stuck", "since", p.failing, "error", err)
	}
}

func (p *puller) log() *slog.Logger {
	return p.a.cfg.Logger.With("consumer", p.consumer.Service, "shard", p.a.cfg.Index, "producer", p.sub.Producer,
		"from", p.shard)
}

// idle reports whether the cursor should be committed although nothing came of the events, so that
// the producer can drop them.
func (p *puller) idle(upto Cursor) bool {
	lag := upto.Seq - p.durable.Seq
	return lag > 0 && (lag >= idleFlush || p.a.cfg.Now().Sub(p.flushed) > idleTime)
}

// deliver passes events to the actor, and adopts the cursor that the actor committed. An error means that the outcome
// is unknown.
func (p *puller) deliver(ctx context.Context, evs []domain.Event, upto Cursor) error {
	d := &delivery{sub: p.sub, shard: p.shard, from: p.durable, upto: upto, events: evs}
	d.lazy = len(evs) > 0 && p.a.cfg.Now().Sub(p.flushed).Abs() < lazyTime &&
		!slices.ContainsFunc(evs, isBarrier) // an erasure waits for the cursor to pass it
	if p.failures >= parkAfter {
		d.park = p.failed
	}
	r := &Request{Cmd: d, Reply: make(chan Reply, 1)}
	p.a.self.Send(r)
	var reply Reply
	select {
	case reply = <-r.Reply:
	case <-ctx.Done():
		return nil
	}
	out, ok := reply.Value.(delivered)
	if !ok { // the commit failed or its outcome is unknown, so read the stored cursor
		pause(ctx, retryDelay)
		v := View{shard: p.a.shard, db: p.a.log.DB(), fatal: p.a.fatal}
		out.cursor = v.cursor(p.sub.Producer, p.shard)
	}
	if p.passed = out.passed; p.passed {
		p.durable, p.seen = out.cursor, upto // the first part of a split delivery has moved the cursor
		return nil
	}
	p.durable, p.seen, p.flushed = out.cursor, out.cursor, p.a.cfg.Now()
	if out.frozen {
		p.a.awaitThaw(ctx)
	}
	if out.failed == 0 {
		return reply.Err
	}
	if p.failed != out.failed {
		p.failed, p.failures = out.failed, 0
	}
	p.failures++
	p.log().Warn("failed to process event", "seq", out.failed, "failures", p.failures, "error", out.err)
	pause(ctx, retryDelay<<p.failures)
	return nil
}

func pause(ctx context.Context, d time.Duration) {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
	case <-ctx.Done():
	}
}
