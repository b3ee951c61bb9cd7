package shard

import (
	"cmp"
	"context"
	"slices"
	"sync/atomic"

	"ticketing/domain"
)

// progress is what a puller publishes about its feed. It is newer than the stored cursor, which lags behind events
// that have no effect.
//
// Invariant: the events up to seen are processed, and those of them that are tracked emitted nothing after effects.
type progress struct {
	seen    Cursor // in the producer's log
	effects Cursor // in the consumer's log
	// checked, if set, is a later cursor up to which no tracked event follows seen. A puller sleeps through events that
	// it does not want, and without this, every reader would scan all of them again.
	checked atomic.Pointer[Cursor]
}

// tracks reports whether readers wait for the effects of an event.
func (s *Subscription) tracks(ev *domain.Event) bool { return !slices.Contains(s.Background, ev.Type) }

// Effects reports whether this shard has processed a producer's log up to a position, not counting background events.
// If so, it returns a position in its own log that includes all events which it emitted in response. It does not wait,
// and only the leader ever reports true.
func (a *Actor) Effects(ctx context.Context, of domain.Position) (effects domain.Position, done bool) {
	p, leading := a.pullerOf(of.Service, of.Shard)
	if p == nil {
		return effects, leading
	}

	at := p.progress.Load()
	from := *cmp.Or(at.checked.Load(), &at.seen)
	tracked := func(ev *domain.Event) bool { return p.consumer.Want(ev) && p.sub.tracks(ev) }
	done = !Pending(ctx, a.cfg.Source, tracked, from, of)
	if done && of.Epoch == from.Epoch && of.Seq > from.Seq {
		at.checked.Store(&Cursor{of.Epoch, of.Seq})
	}
	return at.effects.In(p.consumer.Service, a.cfg.Index), done
}

// pullerOf returns the puller of a producer's shard. It returns nil unless this shard leads and subscribes to that log.
func (a *Actor) pullerOf(producer string, shard int) (p *puller, leading bool) {
	all := a.feeds.Load()
	if all == nil {
		return nil, false
	}
	for _, p := range *all {
		if p.sub.Producer == producer && p.shard == shard {
			return p, true
		}
	}
	return nil, true
}

// Pending reports whether a consumer at a cursor still has to process a wanted event before it reaches a position. It
// also reports true if the log cannot be read up to the position.
func Pending(ctx context.Context, logs Source, want func(*domain.Event) bool, at Cursor, until domain.Position) bool {
	reader := Consumer{Service: "position", Want: want} // not a registered consumer, so it does not affect retention
	// A remote replica does not apply the reader's filter.
	blocks := func(ev domain.Event) bool { return ev.Seq <= until.Seq && want(&ev) }
	for !at.In(until.Service, until.Shard).Includes(until) {
		events, next, err := logs.Poll(ctx, until.Service, until.Shard, reader, at, 0, 0)
		if err != nil || next == at || slices.ContainsFunc(events, blocks) {
			return true
		}
		at = next
	}
	return false
}

// In returns the cursor as a position in a shard's log.
func (c Cursor) In(service string, shard int) domain.Position {
	return domain.Position{Service: service, Shard: shard, Epoch: c.Epoch, Seq: c.Seq}
}

// storedHead returns the end of this shard's log. The feed's head can be older while an entry is being applied.
func (a *Actor) storedHead() Cursor {
	meta, err := readMeta(a.log.DB(), a.shard)
	if err != nil {
		a.fatal(err)
	}
	return Cursor{meta.Epoch, meta.Head}
}
