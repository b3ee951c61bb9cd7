package jobs

import (
	"context"
	"slices"

	"ticketing/actors/comments"
	"ticketing/domain"
)

// CommentWithdrawal withdraws the comments of merged topics whose whole thread was deleted, which closes their tickets.
// It runs on every node, because repeating it has no effect.
func (r *Runner) CommentWithdrawal() Job {
	done := map[domain.ID]bool{}
	pending := func() ([]domain.ID, error) {
		posts, err := r.Query.AbandonedPosts()
		return slices.DeleteFunc(posts, func(id domain.ID) bool { return done[id] }), err
	}
	step := func(ctx context.Context) (more bool, err error) {
		if posts, err := pending(); err != nil || len(posts) == 0 {
			return false, err
		}
		if err := r.AwaitCurrent(ctx, r.Query.WaitFor); err != nil { // a withdrawal cannot be undone
			return false, err
		}
		posts, err := pending()
		for i := 0; i < len(posts) && err == nil; i++ {
			err = eraseCall(ctx, func(ctx context.Context) error {
				return comments.NewClient(r.System).WithdrawMerged(ctx, posts[i])
			})
			done[posts[i]] = err == nil
		}
		return false, err
	}
	return Job{Name: "comment withdrawal", Wake: r.Query.MergedPostDeleted(), Retry: eraseRetry, Step: step}
}
