package node

import (
	"context"
	"time"

	"ticketing/actors/query"
	"ticketing/domain"
)

// exportSource implements domain.ExportSource.
type exportSource struct {
	*servedModel
	node *Node
}

// AwaitCurrent implements domain.ExportSource.
func (q exportSource) AwaitCurrent(ctx context.Context) error {
	return q.node.awaitCurrent(ctx, q.WaitFor)
}

// awaitCurrent waits until a read model has reached the end of every event log. Unlike caughtUp, it fails if a log has
// no leader, because only the leader knows the end.
func (n *Node) awaitCurrent(ctx context.Context, wait func(context.Context, query.Source, query.Cursor) error) error {
	for _, s := range n.sources() {
		b, err := n.boundsNow(ctx, s.Service, s.Shard)
		if err == nil && b.Whole != wholeNo {
			err = wait(ctx, s, query.Cursor(b.Head))
		}
		if err != nil || b.Whole == wholeNo {
			return &domain.Error{
				Kind:       domain.Unavailable,
				Op:         "node.awaitCurrent",
				Err:        err,
				RetryAfter: 5 * time.Second,
				Msg:        "This node cannot confirm that it has all content. Try again shortly.",
			}
		}
	}
	return nil
}
