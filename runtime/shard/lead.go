package shard

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// WaitLeading blocks until this replica has led the shard for the first time, or ctx is done.
func (a *Actor) WaitLeading(ctx context.Context) error {
	select {
	case <-a.led:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Start begins to track the replica's leadership. self is the actor's own mailbox.
func (a *Actor) Start(ctx context.Context, self Sender) {
	a.self = self
	a.running = ctx
	a.pullers.Go(func() { a.followLeadership(ctx) })
}

// Stop releases the actor's resources and waits for its goroutines. The context passed to Start must be done, and the
// mailbox must deliver no more messages.
func (a *Actor) Stop() {
	a.Hasher().close()
	a.Feed().end()
	a.stepDown()
	a.pullers.Wait()
}

// Leading reports whether this replica leads the shard and accepts commands.
func (a *Actor) Leading() bool { return a.lead.Load() }

// Intervals of the actor's background work.
const (
	tickEvery = 10 * time.Second       // log trimming and cleanup
	gainEvery = 250 * time.Millisecond // retry after a failure to assume leadership
)

// UntilMultiple returns the time until the clock reaches the next multiple of d. Periodic work that waits this long
// happens at the same moment as the heartbeats, so an idle process wakes up once for all of it.
func UntilMultiple(d time.Duration) time.Duration { return d - time.Duration(time.Now().UnixNano())%d }

func (a *Actor) followLeadership(ctx context.Context) {
	ticker := time.NewTicker(tickEvery)
	gain := time.NewTimer(gainEvery)
	defer ticker.Stop()
	defer gain.Stop()
	if a.cfg.ManualTidy {
		ticker.Stop()
	}
	for {
		led := a.log.Lead(ctx) == nil
		a.self.Send(leads{led})
		if a.cfg.Leader != nil {
			node, _ := a.log.Leader()
			a.cfg.Leader(node)
		}
		for waiting := true; waiting; {
			select {
			case <-ctx.Done():
				a.self.Send(leads{false})
				return
			case <-a.log.Leadership():
				waiting = false
			case <-gain.C:
				gain.Reset(UntilMultiple(gainEvery))
				if _, self := a.log.Leader(); self && !led {
					waiting = false // a failed leadership transfer can fail the check, and sends no notification
				} else if led && !a.Leading() {
					a.self.Send(leads{true})
				}
			case <-ticker.C:
				a.self.Send(tick{})
			}
		}
	}
}

// setLeading assumes leadership or steps down.
func (a *Actor) setLeading(leading bool) {
	if !leading {
		a.stepDown()
		return
	}
	if a.leading {
		return
	}

	a.spec = a.cfg.Spec()
	a.handlers = a.handlerTable(a.spec)
	if a.spec.Gain != nil {
		if err := a.spec.Gain(&View{shard: a.shard, db: a.log.DB(), fatal: a.fatal, codec: a.spec.Codec}); err != nil {
			a.yield(err)
			a.redirectPending()
			return
		}
	}

	a.gainErr.Store(nil)
	a.leading = true
	a.ledFrom = a.cfg.Machine.Meta().Head
	a.Feed().setComplete(true)
	a.lead.Store(true)
	a.countDeadLetters()
	a.leadOnce.Do(func() { close(a.led) })
	ctx, stop := context.WithCancel(a.running)
	a.stop = stop
	a.pull(ctx)
	if len(a.pending) > 0 {
		a.self.Send(flush{})
	}
}

// yieldEvery is how often a shard that cannot lead here tries to hand leadership to another replica.
const yieldEvery = 5 * time.Second

// yield records why Gain failed, and transfers leadership to another replica, where it may succeed.
func (a *Actor) yield(err error) {
	if was := a.gainErr.Swap(&err); was == nil || (*was).Error() != err.Error() {
		a.cfg.Logger.Error("shard failed to assume leadership", "service", a.spec.Service, "shard", a.cfg.Index, "error", err)
	}
	if now := a.cfg.Now(); now.Sub(a.yielded) >= yieldEvery {
		a.yielded = now
		a.pullers.Go(func() { _ = a.log.Transfer("") }) // fails if there is no other voter
	}
}

// GainError returns the error that keeps the shard from leading although its replica is the Raft leader, or nil.
func (a *Actor) GainError() error {
	if err := a.gainErr.Load(); err != nil {
		return *err
	}
	return nil
}

// handlerTable returns the shard's operations by code. It panics on a duplicate code, which is a bug in the service.
func (a *Actor) handlerTable(spec Spec) map[uint16]*Handler {
	all := slices.Concat(a.letterHandlers(&spec), replyHandlers(), spec.Eraser.handlers(), spec.Handlers)
	m := make(map[uint16]*Handler, len(all))
	for i := range all {
		if m[all[i].code] != nil {
			panic(fmt.Sprintf("shard: two operations of %s have the code %d", spec.Service, all[i].code))
		}
		m[all[i].code] = &all[i]
	}
	return m
}

// stepDown redirects all queued requests, and gives up leadership if the actor has it.
func (a *Actor) stepDown() {
	a.redirectPending()
	if !a.leading {
		return
	}

	a.abandon(a.takeOpen())
	a.leading = false
	a.Feed().setComplete(false)
	a.lead.Store(false)
	a.feeds.Store(nil)
	a.lag.Store(nil)
	a.parked.Store(0)
	a.stop()
	if a.spec.Lose != nil {
		a.spec.Lose()
	}
}

// redirectPending fails all queued requests with a retryable error and a leader hint.
func (a *Actor) redirectPending() {
	for _, r := range a.pending {
		a.reply(r, a.redirect("This shard is changing leaders."))
	}
	a.pending = nil
	a.Stats.Queue.Store(0)
}
