package node

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"ticketing"
	"ticketing/actors/users"
	"ticketing/runtime/shard"
)

// revocationWindow is how far back revocations matter: a token lives fifteen minutes; the rest is for clocks that differ.
const revocationWindow = 17 * time.Minute

// revocations brings ended sessions and changed roles from the users' event logs to the gateway.
type revocations struct {
	pending atomic.Int64 // logs whose recent part is still to be read
	began   time.Time
	whole   []atomic.Int64 // of each log: when a question began whose answer completed what is known, nanoseconds after began; 0: never
}

func newRevocations(shards int) *revocations {
	r := &revocations{began: time.Now(), whole: make([]atomic.Int64, shards)}
	r.pending.Store(int64(shards))
	return r
}

// loaded reports whether the gateway knows the revocations that still matter, as far as this node could learn of them.
func (r *revocations) loaded() bool { return r.pending.Load() == 0 }

const (
	// revocationPoll is how long a leader may wait for the next revocation before it answers that there was none.
	revocationPoll = time.Second
	// revocationAge is how old this node's knowledge may be: more than a leader takes to be replaced.
	revocationAge = 5 * time.Second
)

// current reports whether nothing in a log is missing that happened more than some seconds ago.
func (r *revocations) current(index int) bool {
	at := r.whole[index].Load()
	return at > 0 && time.Since(r.began)-time.Duration(at) < revocationAge
}

// HearsOf implements gateway.Health.
func (n *Node) HearsOf(user ticketing.ID) bool {
	return n.revoked.current(user.Slot().Shard(len(n.revoked.whole)))
}

// revocationsName is the gateway's name as a consumer of the users' logs.
const revocationsName = "gateway"

// revokes reports whether the gateway must know an event.
func revokes(ev *ticketing.Event) bool {
	return ev.Type == ticketing.EvSessionEnded || ev.Type == ticketing.EvUserChanged
}

// follow reads the recent part of one log, and then follows it until running ends.
func (r *revocations) follow(n *Node, running context.Context, index int) {
	n.running.Go(func() {
		at := r.load(n, running, index)
		r.pending.Add(-1)
		c := shard.Consumer{Service: revocationsName, Shard: index, Want: revokes}
		wait := time.Duration(0) // so that it is known soon that nothing is missing
		for running.Err() == nil {
			asked := time.Since(r.began)
			evs, upto, whole, err := feeds{n}.PollNewest(running, users.Name, index, c, at, wait)
			wait = 0
			switch {
			case err == nil:
				wait = revocationPoll
				n.revokeAll(evs)
				at = upto
				if whole {
					r.whole[index].Store(int64(asked))
				}
			case errors.Is(err, shard.ErrTrimmed), errors.Is(err, shard.ErrAhead):
				n.log.Error("revocations cannot be followed", "shard", index, "error", err)
				at = r.load(n, running, index) // the log was cut; what is missed ends with its tokens' fifteen minutes
			default:
				n.pause(running, revocationRetry)
			}
		}
	})
}

// revocationRetry is how long a reader of revocations waits after it could not reach a log.
const revocationRetry = 500 * time.Millisecond

// load takes over what was revoked lately, and returns up to where it has read. It tries until it can, or running ends.
func (r *revocations) load(n *Node, running context.Context, index int) (at shard.Cursor) {
	c := shard.Consumer{Service: revocationsName, Shard: index, Want: revokes}
	for running.Err() == nil {
		b, err := feeds{n}.Bounds(running, users.Name, index, n.opts.Now().Add(-revocationWindow))
		for at = b.Since; err == nil && at.Seq < b.Head.Seq && running.Err() == nil; {
			var evs []ticketing.Event
			evs, at, _, err = feeds{n}.PollNewest(running, users.Name, index, c, at, revocationRetry)
			n.revokeAll(evs)
		}
		if err == nil {
			return at
		}
		n.log.Debug("revocations cannot be read yet", "shard", index, "error", err)
		n.pause(running, revocationRetry)
	}
	return at
}

func (n *Node) revokeAll(evs []ticketing.Event) {
	for i := range evs {
		n.revoke(&evs[i])
	}
}

func (n *Node) pause(running context.Context, d time.Duration) {
	select {
	case <-running.Done():
	case <-time.After(d):
	}
}

func (n *Node) revoke(ev *ticketing.Event) {
	switch e := ev.Data.(type) {
	case *ticketing.SessionEnded:
		n.gateway.Revoke(e.User, e.Session, e.At)
	case *ticketing.UserChanged:
		n.gateway.RoleChanged(e.User.ID)
	}
}
