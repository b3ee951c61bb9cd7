package store

import (
	"context"
	"errors"

	"github.com/cockroachdb/pebble/v2"
)

// most of a database that is rewritten so that nothing is left in it of what was deleted. A larger one has traffic, and does that by itself.
const forgettable = 256 << 20

// Forget has the databases drop the bytes of what was deleted or replaced in them. Files that they will write over may have some left.
func (n *Node) Forget(ctx context.Context) error {
	errs := []error{n.forget(ctx, n.log)}
	for _, s := range n.states {
		errs = append(errs, n.forget(ctx, s.db))
	}
	return errors.Join(errs...)
}

func (n *Node) forget(ctx context.Context, db *pebble.DB) error {
	if db.Metrics().DiskSpaceUsage() > forgettable {
		return nil
	}
	return db.Compact(ctx, []byte{0}, []byte{0xff, 0xff, 0xff}, false)
}
