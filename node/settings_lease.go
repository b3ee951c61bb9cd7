package node

import (
	"context"
	"sync/atomic"
	"time"

	"ticketing/actors/control"
	"ticketing/runtime/shard"
)

const (
	// leaseEvery is the interval at which a node confirms its settings with the control leader.
	leaseEvery = 2 * time.Second
	// leaseLife is how long a confirmation is valid. It is longer than an election.
	leaseLife = 8 * time.Second
	// leaseMargin is the rest of its life in which a lease only covers the requests that are under way.
	leaseMargin = 3 * time.Second
	// leasePatience is the number of renewals that must time out before requests stop waiting for the next one.
	leasePatience = 2
	// leasePoll is the interval at which a waiting request checks the lease.
	leasePoll = 100 * time.Millisecond
)

// A settingsLease records when a majority last confirmed this node's site settings and spaces. The zero value never
// expires, and is the lease of a standalone node. A lease uses the monotonic clock, and is safe for concurrent use.
type settingsLease struct {
	asked    atomic.Pointer[time.Time] // the node has every change that was acknowledged before this time
	failures atomic.Int64              // consecutive renewals that timed out

	unconfirmed unconfirmedContent
	isolated    func() bool
}

// Age returns the time since the last confirmation. After a start, it counts up from leaseLife.
func (l *settingsLease) Age() time.Duration {
	if asked := l.asked.Load(); asked != nil {
		return time.Since(*asked)
	}
	return 0
}

func (l *settingsLease) valid() bool { return l.Age() < leaseLife }

// Confirmed reports whether the settings apply to all content that this node can serve. Otherwise the forum or a space
// may have become private since.
func (l *settingsLease) Confirmed() bool { return l.valid() || l.receivesNothing() }

// Frozen reports whether the lease has expired on a node that has no newer content, and so keeps serving visitors.
func (l *settingsLease) Frozen() bool { return !l.valid() && l.receivesNothing() }

func (l *settingsLease) receivesNothing() bool { return l.isolated() && !l.unconfirmed.present.Load() }

// Await waits for the renewal of a lease that has expired or is about to. It gives up by the number of failed renewals
// and not by the lease's age, because a node that got no CPU has not tried yet.
func (l *settingsLease) Await(ctx context.Context) {
	before := l.asked.Load()
	if l.Age() < leaseLife-leaseMargin {
		return
	}

	for l.failures.Load() < leasePatience && !l.receivesNothing() {
		select {
		case <-ctx.Done():
			return
		case <-time.After(leasePoll):
		}
		if l.asked.Load() != before && l.Age() < leaseLife-leaseEvery {
			return
		}
	}
}

// openLease gives a clustered node an expired lease, because the settings may have changed while it was down.
func (n *Node) openLease() {
	if n.cfg.Clustered() {
		n.site.asked.Store(new(time.Now().Add(-leaseLife)))
		n.site.isolated = func() bool { return n.site.known.Load() != nil && n.isolated() }
		n.loadUnconfirmed()
	}
}

// runLease renews the lease until running ends.
func (n *Node) runLease(running context.Context) {
	for running.Err() == nil {
		asked := time.Now()
		if n.confirmSettings(running) {
			n.site.asked.Store(&asked)
			n.site.failures.Store(0)
			n.clearUnconfirmed()
		} else if time.Since(asked) >= leaseLife {
			n.leaseTimedOut()
		}

		if time.Since(asked) < leaseEvery {
			n.pause(running, shard.UntilMultiple(leaseEvery))
		}
	}
}

// leaseTimedOut ends the event streams once per outage, so that their clients reconnect through the load balancer.
func (n *Node) leaseTimedOut() {
	if n.site.failures.Add(1) == 1 && n.healthStarted.Load() {
		n.log.Warn("no majority has confirmed the site settings; /quorumz fails until one does")
		n.gateway.Dismiss()
	}
}

// confirmSettings waits until this node has the settings and spaces that the control leader has now.
func (n *Node) confirmSettings(running context.Context) bool {
	ctx, cancel := context.WithTimeout(running, leaseLife)
	defer cancel()

	var version control.SettingsVersion
	err := retryUntil(ctx, func() bool { // a full queue fails a query at once
		var err error
		version, err = n.spaces.LeaderSettings(ctx)
		return err == nil
	})
	if err != nil {
		return false
	}

	return retryUntil(ctx, func() bool { return n.spaces.HasSettings(version) && n.loadSite() == nil }) == nil
}
