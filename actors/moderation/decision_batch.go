package moderation

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"golang.org/x/sync/errgroup"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// remoteDecisionReads is how many queries [Client.EachDecisions] sends to other nodes at a time.
const remoteDecisionReads = 16

// EachDecisions implements domain.ModerationService. It reads in the order of the keys, so that a large batch
// decompresses each block once.
func (c Client) EachDecisions(ctx context.Context, items []domain.AuthoredItem,
	visit func(i int, all []domain.Decision)) error {
	byShard := make([][]int, len(c.sys.Shards(Name)))
	for i, item := range items {
		index := item.Author.Slot().Shard(len(byShard))
		byShard[index] = append(byShard[index], i)
	}

	scan := Scan{client: c, bases: map[int]uint64{}}
	for _, order := range byShard {
		if len(order) == 0 {
			continue
		}
		slices.SortFunc(order, func(i, j int) int {
			a := &items[i]
			b := &items[j]
			return cmp.Or(bytes.Compare(a.Author[:], b.Author[:]), bytes.Compare(a.ID[:], b.ID[:]))
		})

		replica, err := scan.replica(ctx, items[order[0]].Author.Slot())
		if replica != nil {
			err = replica.Read(func(v *shard.View) error { return readDecisions(v, items, order, visit) })
		} else if err == nil {
			err = c.queryDecisions(ctx, items, order, visit)
		}
		if err != nil {
			return domain.Wrap("moderation.EachDecisions", err)
		}
	}
	return nil
}

func readDecisions(v *shard.View, items []domain.AuthoredItem, order []int, visit func(int, []domain.Decision)) error {
	r := pageReader{view: v, decisions: v.Scanner(nil)}
	defer r.decisions.Close()

	var all []domain.Decision
	for _, i := range order {
		all = all[:0]
		prefix := shard.KeyOf(tableDecision, items[i].Author, items[i].ID[:])
		r.decisions.Scan(prefix, prefix, func(k shard.Key, val []byte) bool {
			all = append(all, domain.Decision{})
			return !r.failed(k, r.readComplete(&all[len(all)-1], val))
		})
		if r.err != nil {
			break
		}
		visit(i, all)
	}
	return r.err
}

// queryDecisions asks the leader of a shard of which this node has no current replica.
func (c Client) queryDecisions(ctx context.Context, items []domain.AuthoredItem, order []int,
	visit func(int, []domain.Decision)) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(remoteDecisionReads)
	for _, i := range order {
		group.Go(func() error {
			all, err := c.Decisions(ctx, items[i].Author, items[i].ID)
			if err == nil {
				visit(i, all)
			}
			return err
		})
	}
	return group.Wait()
}
