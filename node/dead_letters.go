package node

import (
	"context"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"ticketing"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// DeadLetters implements gateway.Cluster: every shard is asked, wherever it leads.
func (n *Node) DeadLetters(ctx context.Context, limit int) ([]ticketing.DeadLetter, error) {
	var mu sync.Mutex
	var all []ticketing.DeadLetter
	var asked errgroup.Group
	for _, s := range n.existing() {
		for _, sh := range n.sys.Shards(s.name) {
			asked.Go(func() error {
				found, err := system.Query[[]ticketing.DeadLetter](ctx, n.sys, sh.Service, n.slotOf(sh), shard.OpLetters, &shard.Letters{Limit: limit})
				mu.Lock()
				defer mu.Unlock()
				all = append(all, found...)
				return err
			})
		}
	}
	if err := asked.Wait(); err != nil {
		return nil, ticketing.Wrap("node.DeadLetters", err)
	}
	slices.SortFunc(all, func(a, b ticketing.DeadLetter) int { return a.ParkedAt.Compare(b.ParkedAt) })
	return all[:min(limit, len(all))], nil
}

// Redeliver implements gateway.Cluster.
func (n *Node) Redeliver(ctx context.Context, c ticketing.Redeliver) error {
	sh := n.sys.Shard(c.Letter.Service, c.Letter.Shard)
	if sh == nil {
		return ticketing.Errorf(ticketing.NotFound, "There is no shard %s/%d.", c.Letter.Service, c.Letter.Shard)
	}
	_, _, err := system.Command[struct{}](ctx, n.sys, sh.Service, n.slotOf(sh), shard.OpRedeliver, &c)
	return err
}

// slotOf returns a slot of the shard, by which it is asked.
func (n *Node) slotOf(sh *system.Shard) ticketing.Slot {
	return ticketing.Slot(sh.Index * ticketing.Slots / len(n.sys.Shards(sh.Service)))
}
