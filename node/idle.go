package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"
)

// idleCheckEvery is the pause between two checks of WaitIdle.
const idleCheckEvery = time.Millisecond

var errStopped = errors.New("the node has stopped")

// WaitIdle is a barrier for tests. It returns once every write that was acknowledged before the call has had all its
// effects: each service has processed its events and the events that those caused, the read model has applied them, and
// the gateway knows the revoked sessions. It does not wait for background jobs, emails, webhooks, models or timers.
//
// In a cluster, it covers the shards that have a replica on this node, and this node's read model. It fails when ctx
// ends or the node stops. Continuous writes can delay it indefinitely.
func (n *Node) WaitIdle(ctx context.Context) error {
	n.idleWaits.RLock()
	defer n.idleWaits.RUnlock()
	if n.life.Err() != nil {
		return errStopped
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(n.life, cancel)()
	for {
		err := n.checkIdle(ctx)
		if err == nil {
			return n.caughtUp(ctx)
		}
		n.pause(ctx, idleCheckEvery)
		if ctx.Err() != nil {
			return fmt.Errorf("%w: %w", err, ctx.Err())
		}
	}
}

// DueJobs names the background jobs that have work now. A test that moves the clock calls it until it is empty.
func (n *Node) DueJobs() []string { return n.background.Due() }

// checkIdle returns nil if no event is waiting for a consumer, and otherwise the reason.
func (n *Node) checkIdle(ctx context.Context) error {
	groups := n.replicas()
	before := heads(groups)
	for i, g := range groups {
		if done, err := g.actor.Processed(ctx); !done {
			return errors.Join(fmt.Errorf("%s has unprocessed events", g.name), err)
		}
		if !n.cfg.Clustered() {
			continue
		}
		leader, err := feeds{n}.Bounds(ctx, g.key.service, g.key.index, time.Time{})
		if err != nil || leader.Whole == wholeNo || leader.Head != before[i] {
			return errors.Join(fmt.Errorf("%s is not in sync with a leader", g.name), err)
		}
	}
	if !n.revoked.Applied(ctx, feeds{n}) {
		return errors.New("the gateway has not applied all revocations")
	}
	// A shard may have emitted an event after its consumer was checked. In that case its head has moved.
	if !slices.Equal(before, heads(groups)) {
		return errors.New("new events keep arriving")
	}
	return nil
}
