package node

import (
	"context"
	"errors"
	"time"
)

// When a node drops what is left of deleted texts in logs and files. An entry of a log goes at the second time that it is found there, so within a
// day, also where the server is started anew every night.
const (
	forgetFirst = time.Hour // after the start
	forgetEvery = 6 * time.Hour
)

// runForgetting forgets until the context ends.
func (n *Node) runForgetting(ctx context.Context) {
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

// forget drops what the groups' logs held when it was last called, and what is deleted from the databases.
func (n *Node) forget(ctx context.Context) error {
	var errs []error
	for _, g := range n.replicas() {
		errs = append(errs, g.replica.Forget())
	}
	return errors.Join(append(errs, n.store.Forget(ctx))...)
}
