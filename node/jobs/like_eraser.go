package jobs

import (
	"context"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/actors/comments"
	"ticketing/domain"
)

// eraseRetry is how long the eraser waits after an error, such as a shard without a leader.
const eraseRetry = 2 * time.Second

// LikeErasure erases the likes of deleted accounts and content. It is idempotent.
func (r *Runner) LikeErasure() Job {
	return Job{Name: "like erasure", Wake: r.Query.LikesOrphaned(), Retry: eraseRetry, Step: r.eraseLikes}
}

// eraseLikes removes the likes of deleted accounts, posts and comments in one pass over the read model's list. The
// commands of one page run concurrently, so that they share Raft entries.
func (r *Runner) eraseLikes(ctx context.Context) (more bool, err error) {
	service := comments.NewClient(r.System)
	for at := (domain.Page{Limit: domain.MaxLimit}); ; {
		page, err := r.Query.OrphanedLikes(ctx, at)
		if err != nil {
			return false, err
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
			return false, err
		}
		at.After = page.Next
	}
}
