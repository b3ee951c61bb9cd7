package node

import (
	"context"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/actors/comments"
	"ticketing/domain"
)

// eraseRetry is how long the eraser waits after an error, such as a shard without a leader.
const eraseRetry = 2 * time.Second

// eraseLikes removes the likes of deleted accounts, posts and comments until ctx ends. It runs on every node, because
// removing a like twice has no effect.
func (n *Node) eraseLikes(ctx context.Context) {
	for ctx.Err() == nil {
		if err := n.eraseOrphanedLikes(ctx); err != nil && ctx.Err() == nil {
			n.log.Warn("failed to erase the likes of deleted accounts or content; retrying", "error", err)
			n.pause(ctx, eraseRetry)
			continue
		}
		select {
		case <-n.query.LikesOrphaned():
		case <-ctx.Done():
		}
	}
}

// eraseOrphanedLikes makes one pass over the read model's list. The commands of one page run concurrently, so that
// they share Raft entries.
func (n *Node) eraseOrphanedLikes(ctx context.Context) error {
	service := comments.NewClient(n.sys)
	for at := (domain.Page{Limit: domain.MaxLimit}); ; {
		page, err := n.query.OrphanedLikes(ctx, at)
		if err != nil {
			return err
		}
		var commands errgroup.Group
		for _, like := range page.Likes {
			commands.Go(func() error {
				ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
				defer cancel()
				if _, err := service.SetLike(ctx, domain.SetLike{Like: like}); domain.KindOf(err) != domain.NotFound {
					return err
				}
				return nil // another node was faster
			})
		}
		if err := commands.Wait(); err != nil || page.Next == "" {
			return err
		}
		at.After = page.Next
	}
}
