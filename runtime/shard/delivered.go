package shard

import (
	"context"

	"ticketing/domain"
)

// Delivered reports whether this shard has applied every event that its producers' logs currently hold for it. An
// unreadable log, or an event that its handler still rejects, counts as not delivered.
func (a *Actor) Delivered(ctx context.Context) (bool, error) {
	return a.DeliveredFrom(ctx, a.cfg.Source)
}

// DeliveredFrom is like [Actor.Delivered], but reads the logs from source.
func (a *Actor) DeliveredFrom(ctx context.Context, source Source) (bool, error) {
	return a.delivered(ctx, source, func(_ *Subscription, _ int, stored Cursor) Cursor { return stored })
}

// Processed is [Actor.Delivered], except that a leader does not wait for its cursors to move past events that had no
// effect. That commit is deferred by lazyTime.
func (a *Actor) Processed(ctx context.Context) (bool, error) {
	return a.delivered(ctx, a.cfg.Source, func(sub *Subscription, producer int, stored Cursor) Cursor {
		if p, _ := a.pullerOf(sub.Producer, producer); p != nil {
			return p.progress.Load().seen
		}
		return stored
	})
}

// delivered reports whether no subscribed log has a wanted event after the cursor that start returns for it.
func (a *Actor) delivered(ctx context.Context, source Source,
	start func(sub *Subscription, producer int, stored Cursor) Cursor) (bool, error) {
	spec := a.cfg.Spec()
	v := View{shard: a.shard, db: a.log.DB(), fatal: a.fatal} // not counted, because callers poll
	for i := range spec.Subscriptions {
		sub := &spec.Subscriptions[i]
		consumer := Consumer{
			Service: spec.Service,
			Shard:   a.cfg.Index,
			Want:    func(ev *domain.Event) bool { return sub.wants(ev, a.cfg.Index, a.cfg.Shards) },
		}
		for producer := range sub.producers(a.cfg.Shards) {
			at := v.cursor(sub.Producer, producer)
			evs, _, err := source.Poll(ctx, sub.Producer, producer, consumer, start(sub, producer, at), at.Seq, 0)
			if err != nil || len(evs) > 0 {
				return false, err
			}
		}
	}

	// The cursors may come from an entry whose events the feed has not published yet, so that no consumer can see them.
	stored, err := readMeta(v.db, a.shard)
	return err == nil && stored.Head <= a.Feed().Head().Seq, err
}
