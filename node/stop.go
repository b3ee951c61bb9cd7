package node

import (
	"context"
	"errors"
	"sync"
	"time"

	"ticketing/actors/moderation"
)

// Close stops the node, in the reverse order of Open: it finishes the requests in progress, transfers its leaderships,
// and then flushes the applied state. It may be called more than once.
func (n *Node) Close(ctx context.Context) error {
	n.closing.Do(func() {
		var errs []error
		if n.jobs != nil {
			n.jobs.Close(ctx)
		}
		if n.spamExpiry != nil {
			n.spamExpiry.Close(ctx)
		}
		n.backups.stop()
		if n.gateway != nil {
			errs = append(errs, n.gateway.Shutdown(ctx))
		}
		n.recordTime()
		n.handOver()
		n.stop() // stops the background goroutines
		n.running.Wait()
		n.idleWaits.Lock()
		defer n.idleWaits.Unlock()
		if n.query != nil {
			errs = append(errs, n.query.Close())
		}
		running := n.closeReplicas() // replicas that did not stop may still use the store
		if n.sys != nil {
			n.sys.Stop()
		}
		if n.peers != nil {
			errs = append(errs, n.peers.Close())
		}
		if n.images != nil {
			n.images.Close()
		}
		if n.locator != nil {
			n.locator.Close()
		}
		if n.scorer != nil {
			n.scorer.Close()
		}
		if n.localModel != nil {
			errs = append(errs, n.localModel.Close())
		}
		if n.host != nil {
			n.host.Close()
		}
		errs = append(errs, n.opts.Trace.Close(ctx))
		if n.store != nil && running == nil {
			errs = append(errs, n.store.Close())
		}
		errs = append(errs, running)
		n.closeErr = errors.Join(errs...)
	})
	return n.closeErr
}

// handOver transfers this node's leaderships, while its actors can still redirect requests to the new leaders.
func (n *Node) handOver() {
	var wg sync.WaitGroup
	for _, g := range n.replicas() {
		if _, leads := g.replica.Leader(); leads {
			wg.Go(func() { _ = n.transfer(g, "") }) // fails if there is no other voter
		}
	}
	wg.Wait()
}

// flushPatience is how long a transfer waits for statistics and counters to commit.
const flushPatience = 2 * time.Second

// transfer hands the leadership of a group to another replica, whichever is most up to date if id is empty. A
// moderation shard first commits its rule statistics and the counters of stateless checks. The transfer continues if
// that fails.
func (n *Node) transfer(g *group, id string) error {
	if g.key.service == moderation.Name && g.actor.Leading() {
		ctx, cancel := context.WithTimeout(n.life, flushPatience)
		defer cancel()
		if err := n.moderation.FlushStats(ctx, g.key.index); err != nil {
			n.log.Warn("failed to store the latest rule statistics and counters", "group", g.name, "error", err)
		}
	}
	return g.replica.Transfer(id)
}

// closeReplicas closes all replicas concurrently.
func (n *Node) closeReplicas() error {
	all := n.replicas()
	errs := make([]error, len(all))
	var wg sync.WaitGroup
	for i, g := range all {
		wg.Go(func() { errs[i] = n.close(g) })
	}
	wg.Wait()
	return errors.Join(errs...)
}
