package node

import (
	"context"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// DeadLetters implements gateway.Cluster. It queries the leader of every shard.
func (n *Node) DeadLetters(ctx context.Context, limit int) ([]domain.DeadLetter, error) {
	var mu sync.Mutex
	var all []domain.DeadLetter
	var asked errgroup.Group
	for _, s := range n.existing() {
		for _, sh := range n.sys.Shards(s.name) {
			asked.Go(func() error {
				found, err := system.Query[[]domain.DeadLetter](ctx, n.sys, sh.Service, n.slotOf(sh), shard.OpLetters, &shard.Letters{Limit: limit})
				mu.Lock()
				defer mu.Unlock()
				all = append(all, found...)
				return err
			})
		}
	}
	if err := asked.Wait(); err != nil {
		return nil, domain.Wrap("node.DeadLetters", err)
	}
	slices.SortFunc(all, func(a, b domain.DeadLetter) int { return a.ParkedAt.Compare(b.ParkedAt) })
	return all[:min(limit, len(all))], nil
}

// Redeliver implements gateway.Cluster.
func (n *Node) Redeliver(ctx context.Context, c domain.Redeliver) error {
	sh := n.sys.Shard(c.Letter.Service, c.Letter.Shard)
	if sh == nil {
		return domain.Errorf(domain.NotFound, "Shard %s/%d does not exist.", c.Letter.Service, c.Letter.Shard)
	}
	_, _, err := system.Command[struct{}](ctx, n.sys, sh.Service, n.slotOf(sh), shard.OpRedeliver, &c)
	return err
}

// slotOf returns a slot that routes to the shard.
func (n *Node) slotOf(sh *system.Shard) domain.Slot {
	return domain.Slot(sh.Index * domain.Slots / len(n.sys.Shards(sh.Service)))
}
