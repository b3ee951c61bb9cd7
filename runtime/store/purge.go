package store

import (
	"context"
	"errors"

	"github.com/cockroachdb/pebble/v2"
)

// maxPurgeBytes is the size of the largest database that Forget compacts. A larger one has enough traffic for regular
// compactions to drop its deleted data.
const maxPurgeBytes = 256 << 20

// Forget compacts the databases to purge deleted and overwritten data from disk. Files that await reuse may still
// contain some of it.
func (n *Node) Forget(ctx context.Context) error {
	errs := []error{n.forget(ctx, n.log)}
	for _, s := range n.states {
		errs = append(errs, n.forget(ctx, s.db))
	}
	return errors.Join(errs...)
}

func (n *Node) forget(ctx context.Context, db *pebble.DB) error {
	if db.Metrics().DiskSpaceUsage() > maxPurgeBytes {
		return nil
	}
	return db.Compact(ctx, []byte{0}, []byte{0xff, 0xff, 0xff}, false)
}
