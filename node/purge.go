package node

import (
	"cmp"
	"context"
	"errors"
	"time"
)

// Schedule for purging deleted data from the disk. A Raft log entry is dropped by the second purge that finds it, or by
// the first one after a restart.
const (
	firstPurgeDelay = time.Hour // after startup
	purgeInterval   = 6 * time.Hour
)

// runPurge purges deleted data periodically, until ctx ends. Every node runs it for its own files.
func (n *Node) runPurge(ctx context.Context) {
	interval := cmp.Or(n.opts.PurgeInterval, purgeInterval)
	n.pause(ctx, min(firstPurgeDelay, interval))
	for ctx.Err() == nil {
		began := time.Now()
		err := n.purge(ctx)
		if err == nil {
			n.log.Info("purged deleted data from disk", "took", time.Since(began))
			n.clearPurgeFailures()
		} else if ctx.Err() == nil {
			n.log.Warn("failed to purge deleted data from disk; retrying in six hours", "error", err)
			if len(n.store.Damaged()) == 0 { // damage is reported by itself
				n.addPurgeFailure(err)
			}
		}

		n.pause(ctx, interval)
	}
}

// purge deletes the copies of deleted data in expired checkpoints, old read models, the search index and the Raft logs,
// and then removes their bytes from the database files. A step that fails does not keep the others from running.
func (n *Node) purge(ctx context.Context) error {
	errs := []error{n.checkpoints().DeleteExpired(), n.deleteOtherQueries()}
	var searchErr error
	n.background.Interruptible(ctx, func(ctx context.Context) { searchErr = n.query.PurgeSearch(ctx) })
	errs = append(errs, searchErr)
	for _, g := range n.replicas() {
		errs = append(errs, g.replica.Purge())
	}

	errs = append(errs, n.store.Purge(ctx))
	return errors.Join(errs...)
}
