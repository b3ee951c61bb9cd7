package node

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/actors/query"
	"ticketing/runtime/shard"
)

// maxReplacementDelay limits the backoff between replacements of a read model that never becomes complete.
const maxReplacementDelay = time.Minute

// A servedModel forwards reads to the current projection.
type servedModel struct {
	*query.Relay
	outdated atomic.Bool // from the time that events were missed until the replacement has caught up
}

// runReadModel feeds the read model from every event log, and replaces it whenever it has missed events. Catching up
// from the shards' state instead would keep everything that was deleted meanwhile.
func (n *Node) runReadModel(running context.Context) {
	var delay time.Duration
	copied := false
	for {
		cause := n.followEvents(running, delay)
		if running.Err() != nil {
			return
		}

		if n.hasCaughtUp() {
			delay = 0
			copied = false
		}
		delay = min(2*delay+time.Second, maxReplacementDelay)
		n.readModel.outdated.Store(true)
		n.log.Warn("replacing the read model, which has missed events", "cause", cause)

		// A copy that never caught up came from a node that has missed events too, so the next one is a rebuild.
		copied = !copied && n.hasRoomForCopy() && n.copyQuery(running)
		if running.Err() != nil {
			return
		}
		if !copied && n.installQuery(func() error { return query.Clear(n.store.State(queryFolder())) }) != nil {
			return
		}
	}
}

// followEvents feeds the read model until the node stops or a log cannot be followed, and returns the cause of the
// latter. If the read model has not caught up by then, the other logs are followed for a further delay.
func (n *Node) followEvents(running context.Context, delay time.Duration) error {
	var followers sync.WaitGroup
	defer followers.Wait()
	following, stop := context.WithCancel(running)
	defer stop()

	p := projection{n.query, n.opts.Trace, n.throttle, n.opts.beforeProject, n.contentArriving}
	sources := n.sources()
	ended := make(chan error, len(sources))
	for _, s := range sources {
		followers.Go(func() { ended <- shard.Follow(following, p, queryName, feeds{n}, s.Service, s.Shard, n.log) })
	}
	followers.Go(func() { n.awaitQuery(following) })

	cause := <-ended
	if !n.hasCaughtUp() {
		n.pause(running, delay)
	}
	return cause
}

// hasCaughtUp reports whether the current read model has been complete and up to date at some time.
func (n *Node) hasCaughtUp() bool { return !n.catchingUp() && n.complete(n.query) }

// complete reports whether a projection has a cursor for each of its sources.
func (n *Node) complete(p *query.Projection) bool {
	return !slices.ContainsFunc(n.sources(), func(s query.Source) bool {
		_, begun := p.Cursor(s)
		return !begun
	})
}

// hasRoomForCopy reports whether the disk can hold another node's read model beside this node's.
func (n *Node) hasRoomForCopy() bool {
	disk, err := n.store.FS().GetDiskUsage(n.cfg.Data)
	return err != nil || disk.AvailBytes/2 > n.store.State(queryFolder()).Metrics().DiskSpaceUsage()
}

// installQuery lets fill replace the contents of the read model's database atomically. An open read model is closed
// first, so that only one is in memory, and is opened again afterward. An error is fatal for the node.
func (n *Node) installQuery(fill func() error) (err error) {
	if n.query == nil {
		return n.storing(fill())
	}

	if n.cfg.Clustered() {
		n.markUnconfirmed()
	}
	n.background.Interrupt(func() {
		var next *query.Projection
		if next, err = n.readModel.Replace(n.query, fill); err != nil {
			return
		}
		n.query = next
		n.background.Query = next
		n.spamExpiry.Query = next
	})
	if err != nil {
		return n.storing(err)
	}

	n.throttle.Reset() // the decisions that it waits for will not arrive as events
	return n.storing(n.store.FlushState(queryFolder()))
}

// withQuery calls use once, and keeps n.query from being replaced meanwhile. Only the jobs and runReadModel may use
// n.query without it.
func (n *Node) withQuery(use func()) {
	once := sync.OnceFunc(use)
	n.background.Interruptible(n.life, func(context.Context) { once() })
}
