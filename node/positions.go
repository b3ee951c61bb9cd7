package node

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/actors/audit"
	"ticketing/actors/comments"
	"ticketing/actors/control"
	"ticketing/actors/posts"
	"ticketing/actors/users"
	"ticketing/domain"
)

// maxHops limits how far effects are followed. A position also covers the events of earlier writers, so on a busy site
// every hop can lead to another. The longest ordinary chain has eight hops, and a ban needs two more per 32 items.
const maxHops = 24

var errNotVisible = domain.Errorf(domain.Unavailable, "The latest changes are not visible on this server yet.")

// positionWaiter implements read-your-writes across services. A write's position is in the log of the service that
// accepted it, but its effects travel on: a decision passes from tickets through moderation to posts. The waiter asks
// the leaders of a log's consumers where they recorded the effects, repeats that for those positions, and then waits
// until this node shows them all.
type positionWaiter struct {
	n         *Node
	consumers func() map[string][]serviceSpec // by producer

	settled domain.Positions // this node shows all effects of these positions
	control atomic.Uint64    // the Raft index of control that this node's caches include
}

func newPositionWaiter(n *Node) *positionWaiter {
	return &positionWaiter{
		n: n,
		consumers: sync.OnceValue(func() map[string][]serviceSpec {
			all := map[string][]serviceSpec{}
			for _, s := range n.services() {
				if s.name == audit.Name { // reads of the audit log have their own barrier
					continue
				}
				for _, sub := range s.spec().Subscriptions {
					all[sub.Producer] = append(all[sub.Producer], s)
				}
			}
			return all
		}),
	}
}

// WaitForEffects implements edge.PositionWaiter.
func (w *positionWaiter) WaitForEffects(ctx context.Context, written []domain.Position) error {
	for _, p := range written {
		if err := w.confirm(ctx, p); err != nil {
			return err
		}
	}
	var visited domain.Positions
	next := w.unvisited(written, &visited)
	if len(next) == 0 {
		return nil
	}
	for hop := 0; len(next) > 0 && hop < maxHops; hop++ {
		effects, err := w.follow(ctx, next)
		if err != nil {
			return err
		}
		next = w.unvisited(effects, &visited)
	}
	if err := w.waitUntilShown(ctx, visited.List()); err != nil {
		return err
	}
	if len(next) == 0 {
		written = visited.List()
	}
	for _, p := range written {
		w.settled.Add(p)
	}
	return nil
}

// confirm returns when a position from a client is known to exist, so that an invented one causes no further calls.
func (w *positionWaiter) confirm(ctx context.Context, p domain.Position) error {
	switch {
	case p.Seq == 0:
		return nil
	case w.n.sys.Shard(p.Service, p.Shard) == nil:
		return errNotVisible
	case slices.Contains(projected, p.Service):
		return w.n.readModel.Wait(ctx, p)
	case p.Service == control.Name && w.n.cfg.Clustered():
		if err := w.refreshControl(ctx); err != nil {
			return err
		}
	}
	if w.settled.Includes(p) {
		return nil
	}
	b, err := w.n.boundsNow(ctx, p.Service, p.Shard)
	if err != nil || !b.Head.In(p.Service, p.Shard).Includes(p) {
		return errNotVisible
	}
	return nil
}

// refreshControl updates this node's settings, spaces and API keys. Some commands of the control service emit no event,
// so it waits for the leader's Raft index instead of a position.
func (w *positionWaiter) refreshControl(ctx context.Context) error {
	sh := w.n.sys.Shard(control.Name, 0)
	var index uint64
	err := retryUntil(ctx, func() bool {
		if index == 0 {
			attempt, cancel := context.WithTimeout(ctx, effectsTimeout)
			defer cancel()
			index, _ = call[uint64](attempt, w.n, sh.Leader(), callReached, nothing{})
		}
		local := sh.Local()
		return index > 0 && local != nil && local.Applied() >= index
	})
	if err != nil || index <= w.control.Load() {
		return err
	}
	w.n.readMap()
	w.n.readSite()
	if err := w.n.apiKeys.Refresh(ctx); err != nil {
		return err
	}
	w.control.Store(index)
	return nil
}

// unvisited returns the positions whose effects still have to be followed, and adds them to visited.
func (w *positionWaiter) unvisited(positions []domain.Position, visited *domain.Positions) (next []domain.Position) {
	for _, p := range positions {
		if !w.settled.Includes(p) && !visited.Includes(p) {
			visited.Add(p)
			next = append(next, p)
		}
	}
	return next
}

// follow waits until all consumers have processed the positions, and returns the positions of their effects.
func (w *positionWaiter) follow(ctx context.Context, positions []domain.Position) ([]domain.Position, error) {
	var effects domain.Positions
	var all errgroup.Group
	for _, p := range positions {
		for _, consumer := range w.consumers()[p.Service] {
			for i := range w.n.sys.Shards(consumer.name) {
				all.Go(func() error {
					return retryUntil(ctx, func() bool {
						reply := w.ask(ctx, effectsRequest{consumer.name, i, p})
						effects.Add(reply.Effects)
						return reply.Done
					})
				})
			}
		}
	}
	err := all.Wait()
	return effects.List(), err
}

// waitUntilShown waits until the read model and the gateway's sessions and roles include the positions.
func (w *positionWaiter) waitUntilShown(ctx context.Context, positions []domain.Position) (err error) {
	for _, p := range positions {
		if slices.Contains(projected, p.Service) {
			err = w.n.readModel.Wait(ctx, p)
		}
		if err == nil && p.Service == comments.Name && p.Seq > 0 {
			err = w.waitForPosts(ctx, p.Shard)
		}
		if err == nil && p.Service == users.Name && w.n.sys.Shard(p.Service, p.Shard) != nil {
			err = retryUntil(ctx, func() bool { return w.n.revoked.Includes(ctx, feeds{w.n}, p) })
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// waitForPosts waits until the read model has the posts of a comments shard, without which it lists none of their
// comments. A comment is in its post's slot, so both shards have the same index.
func (w *positionWaiter) waitForPosts(ctx context.Context, index int) error {
	b, err := w.n.boundsNow(ctx, posts.Name, index)
	if err != nil {
		return errNotVisible
	}
	return w.n.readModel.Wait(ctx, b.Head.In(posts.Name, index))
}

type effectsRequest struct {
	Consumer string          `cbor:"1,keyasint"`
	Shard    int             `cbor:"2,keyasint"`
	Of       domain.Position `cbor:"3,keyasint"`
}

type effectsReply struct {
	Done    bool            `cbor:"1,keyasint,omitempty"`
	Effects domain.Position `cbor:"2,keyasint,omitzero"`
}

// effectsTimeout limits one call to another node, so that a reader has time to ask the successor of a failed leader.
const effectsTimeout = 500 * time.Millisecond

// ask sends a request to the consumer's leader. Any failure counts as not done.
func (w *positionWaiter) ask(ctx context.Context, q effectsRequest) (reply effectsReply) {
	sh := w.n.sys.Shard(q.Consumer, q.Shard)
	node := feeds{w.n}.elsewhere(sh)
	if local := sh.Local(); node == "" || (local != nil && local.Leading()) {
		reply, _ = w.n.effects(ctx, "", q)
		return reply
	}
	ctx, cancel := context.WithTimeout(ctx, effectsTimeout)
	defer cancel()
	reply, _ = call[effectsReply](ctx, w.n, node, callEffects, q)
	return reply
}

// effects answers callEffects.
func (n *Node) effects(ctx context.Context, _ string, q effectsRequest) (effectsReply, error) {
	if sh := n.sys.Shard(q.Consumer, q.Shard); sh != nil {
		if local := sh.Local(); local != nil {
			if effects, done := local.Effects(ctx, q.Of); done {
				return effectsReply{true, effects}, nil
			}
		}
	}
	return effectsReply{}, nil
}

// retryUntil calls done with a growing delay until it returns true or ctx ends.
func retryUntil(ctx context.Context, done func() bool) error {
	for delay := time.Millisecond; !done(); delay = min(delay+delay/2, 20*time.Millisecond) {
		select {
		case <-time.After(delay):
		case <-ctx.Done():
			return errNotVisible
		}
	}
	return nil
}
