package node

import (
	"context"
	"errors"
	"time"
)

// Schedule for purging deleted content from Raft logs and database files. A log entry is dropped by the second purge
// that finds it, so within a day, even on a server that restarts every night.
const (
	forgetFirst = time.Hour // after startup
	forgetEvery = 6 * time.Hour
)

// runPurge purges deleted content periodically, until ctx ends.
func (n *Node) runPurge(ctx context.Context) {
	t := time.NewTimer(forgetFirst)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
			t.Reset(forgetEvery)
			if err := n.forget(ctx); err != nil && ctx.Err() == nil {
				n.log.Warn("failed to purge deleted content from old log entries and files; retrying in a few hours", "error", err)
			}
		}
	}
}

// forget drops the Raft log entries that existed at its previous call, and purges deleted data from the database files.
func (n *Node) forget(ctx context.Context) error {
	var errs []error
	for _, g := range n.replicas() {
		errs = append(errs, g.replica.Forget())
	}
	return errors.Join(append(errs, n.store.Forget(ctx))...)
}
