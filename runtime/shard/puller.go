package shard

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"ticketing/domain"
)

// Puller timing and thresholds.
const (
	pollWait    = 5 * time.Second // long-poll timeout
	idleFlush   = 4096            // commit the cursor after scanning this many unwanted events
	idleTime    = 30 * time.Second
	parkAfter   = 3 // failures after which an event becomes a dead letter
	retryDelay  = 50 * time.Millisecond
	brokenDelay = 30 * time.Second // retry interval after ErrTrimmed or ErrAhead
	ackEvery    = 5 * time.Second  // interval between acknowledgments to a remote leader
	stuckAfter  = time.Minute      // failures are logged after this long; a leader change takes seconds
)

// lazyTime is how long after a cursor commit the cursor is not advanced for events that have no effect, such as
// decisions that no webhook wants. A new leader redelivers those events, which is equivalent to a late delivery.
const lazyTime = 250 * time.Millisecond

// A Source reads the event log of any shard, on this node or another.
type Source interface {
	// Poll calls [Feed.Poll] on a replica of the producer's shard. Errors other than ErrTrimmed and ErrAhead are
	// transient.
	Poll(ctx context.Context, producer string, shard int, c Consumer, after Cursor, durable uint64,
		wait time.Duration) ([]domain.Event, Cursor, error)
	// Acked reports the consumer's committed cursor to the shard's leader, if that is another node, so that it can trim
	// the log. It is best-effort and does not block. The next call makes up for a lost report.
	Acked(producer string, shard int, c Consumer, durable uint64)
}

// ErrNoLog means that no replica of a shard's event log is currently reachable.
var ErrNoLog = errors.New("shard: no replica of the log is reachable")

// pull starts a puller for every producer shard that this shard subscribes to. The pullers stop when ctx is done.
func (a *Actor) pull(ctx context.Context) {
	var all []*puller
	head := a.storedHead() // an earlier leader's effects may be anywhere before it
	for i := range a.spec.Subscriptions {
		sub := &a.spec.Subscriptions[i]
		for shard := range sub.producers(a.cfg.Shards) {
			p := &puller{
				a:     a,
				sub:   sub,
				shard: shard,
				consumer: Consumer{
					Service: a.spec.Service,
					Shard:   a.cfg.Index,
					Want:    func(ev *domain.Event) bool { return sub.wants(ev, a.cfg.Index, a.cfg.Shards) },
				},
			}
			v := a.committedView()
			p.durable = v.cursor(sub.Producer, shard)
			p.seen = p.durable
			p.effects = head
			p.publish()
			all = append(all, p)
			a.pullers.Add(1)
			go func() { defer a.pullers.Done(); p.run(ctx) }()
		}
	}

	a.feeds.Store(&all)
}

// A puller reads one producer shard's log into one consumer shard.
type puller struct {
	a        *Actor
	sub      *Subscription
	shard    int
	consumer Consumer
	durable  Cursor // committed
	seen     Cursor // scanned
	effects  Cursor // see [progress]
	progress atomic.Pointer[progress]
	flushed  time.Time
	passed   bool // events between durable and seen were delivered, and had no effect
	acked    time.Time
	failed   uint64
	failures int
	failing  time.Time // start of the current run of failures, or zero
	stuck    bool      // the failures have been logged
}

func (p *puller) run(ctx context.Context) {
	p.flushed = p.a.cfg.Now()
	for ctx.Err() == nil {
		if now := p.a.cfg.Now(); !now.Truncate(ackEvery).Equal(p.acked.Truncate(ackEvery)) {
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
			// The log is never trimmed past a registered consumer, so the data was modified or only partly restored.
			p.log().Error("event feed is broken", "cursor", p.seen, "error", err)
			pause(ctx, brokenDelay)
		case err != nil:
			pause(ctx, retryDelay)
		case len(evs) > 0 || p.passed || p.idle(upto):
			err = p.deliver(ctx, evs, upto)
		default:
			p.seen = upto
		}
		p.publish()
		p.watch(err)
	}
}

func (p *puller) publish() { p.progress.Store(&progress{seen: p.seen, effects: p.effects}) }

// watch logs once when the feed has been failing for stuckAfter, and again when it recovers.
func (p *puller) watch(err error) {
	now := p.a.cfg.Now()
	switch {
	case err == nil:
		if p.stuck {
			p.log().Info("event feed resumed", "stuck", now.Sub(p.failing))
		}
		p.failing = time.Time{}
		p.stuck = false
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

// idle reports whether to commit the cursor although there are no events to deliver, so that the producer can trim its
// log.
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
		v := p.a.committedView()
		out.cursor = v.cursor(p.sub.Producer, p.shard)
	}

	switch {
	case out.quiet:
	case out.head != (Cursor{}):
		p.effects = out.head
	default:
		p.effects = p.a.storedHead()
	}

	if p.passed = out.passed; p.passed {
		p.durable, p.seen = out.cursor, upto // the first part of a split delivery has moved the cursor
		return nil
	}

	p.durable = out.cursor
	p.seen = out.cursor
	p.flushed = p.a.cfg.Now()
	if out.frozen {
		p.a.awaitThaw(ctx)
	}
	if out.failed == 0 {
		return reply.Err
	}
	if p.failed != out.failed {
		p.failed = out.failed
		p.failures = 0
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
