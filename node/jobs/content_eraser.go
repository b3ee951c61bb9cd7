package jobs

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/actors/comments"
	"ticketing/actors/posts"
	"ticketing/actors/query"
	"ticketing/domain"
)

// ContentErasure deletes the posts and comments that an operator has chosen to delete with an account. It stores no
// position: each pass deletes whatever is left, so the next leader continues after a crash, a failover or a restore.
func (r *Runner) ContentErasure() Job {
	return Job{
		Name:  "account content erasure",
		Every: deletionPoll,
		Wake:  r.Query.ErasureStarted(),
		Retry: eraseRetry,
		Step:  r.runContentErasures,
	}
}

func (r *Runner) runContentErasures(ctx context.Context) (more bool, failures error) {
	if found, err := r.Query.HasContentErasures(); err != nil || !found {
		return false, err
	}
	if err := r.awaitReadModel(ctx); err != nil {
		return false, err
	}
	all, err := r.ReadModel.ContentErasures(ctx)
	if err != nil {
		return false, err
	}

	for _, e := range all {
		err := r.Guard.RunJob(ctx, domain.ContentErasureJob(e.Account), func(progress func(uint64)) error {
			// Deleted content stays deleted, so every deletion is progress. The position is its time.
			err := r.eraseContent(ctx, e.Account, e.ContentErasure, func() { progress(uint64(r.Now().Unix())) })
			if err != nil {
				return err
			}
			return eraseCall(ctx, func(ctx context.Context) error {
				return r.Users.FinishErasure(ctx, e.Account, e.ContentErasure)
			})
		}, nil)
		if !errors.Is(err, domain.ErrJobStopped) {
			failures = errors.Join(failures, err)
		}
	}
	return false, failures
}

func (r *Runner) awaitReadModel(ctx context.Context) error {
	return eraseCall(ctx, func(ctx context.Context) error { return r.AwaitCurrent(ctx, r.ReadModel.WaitFor) })
}

// eraseContent repeats its pass until one deletes nothing, and so also deletes what was still being written when the
// account was deleted. It calls erased after each deletion, from any goroutine.
func (r *Runner) eraseContent(ctx context.Context, author domain.ID, content domain.ContentErasure,
	erased func()) error {
	for {
		if err := r.awaitReadModel(ctx); err != nil {
			return err
		}

		var found atomic.Bool
		for _, kind := range content.Kinds() {
			err := r.eraseItems(ctx, author, kind, func() {
				found.Store(true)
				erased()
			})
			if err != nil {
				return err
			}
		}
		if !found.Load() {
			return nil
		}
	}
}

// eraseItems makes one pass over an author's posts or comments. A post that has to wait for [domain.Format12] does not
// hold up the others.
func (r *Runner) eraseItems(ctx context.Context, author domain.ID, kind domain.ItemKind, erased func()) error {
	var postponed atomic.Bool
	for page, more := (domain.Page{Limit: domain.MaxLimit}), true; more; more = page.After != "" {
		ids, next, err := r.ReadModel.OwnItemIDs(author, kind, page)
		if err != nil {
			return err
		}

		commands, pageCtx := errgroup.WithContext(ctx)
		commands.SetLimit(erasureConcurrency)
		for _, id := range ids {
			commands.Go(func() error {
				err := r.deleteAsAuthor(pageCtx, kind, deletionBy(author, id), erased)
				if domain.KindOf(err) == domain.Conflict && r.Format() < domain.Format12 {
					postponed.Store(true)
					return nil
				}
				return err
			})
		}
		if err := commands.Wait(); err != nil {
			return err
		}
		page.After = next
	}

	if postponed.Load() {
		return domain.NeedsFormat(domain.FloorFormat, domain.Format12)
	}
	return nil
}

// deletionBy returns the command that deletes a post or a comment in its author's name. An operator's command would
// only hide the text.
func deletionBy(author, item domain.ID) domain.DeleteItem {
	return domain.DeleteItem{By: domain.Principal{ID: author}, ID: item, IfMatch: domain.AnyMatch}
}

// deleteAsAuthor sends a command from [deletionBy]. It calls erased unless the item was deleted before.
func (r *Runner) deleteAsAuthor(ctx context.Context, kind domain.ItemKind, cmd domain.DeleteItem, erased func()) error {
	cmd.At = r.Now().UTC().Truncate(time.Millisecond)
	return eraseCall(ctx, func(ctx context.Context) (err error) {
		if kind == domain.KindPost {
			_, err = r.Posts.DeletePost(ctx, cmd)
		} else {
			_, err = comments.NewClient(r.System).DeleteComment(ctx, cmd)
		}
		if err == nil {
			erased()
		}
		return err
	})
}

// ContentEraser serves the requests that delete the content of a deleted account.
type ContentEraser struct{ r *Runner }

// ContentEraser returns the gateway's access to [Runner.ContentErasure].
func (r *Runner) ContentEraser() ContentEraser { return ContentEraser{r} }

// ContentErasures returns the unfinished erasures, as far as this node knows them.
func (e ContentEraser) ContentErasures(ctx context.Context) ([]domain.ErasureProgress, error) {
	return e.r.ReadModel.ContentErasures(ctx)
}

// StartErasure stores the job.
func (e ContentEraser) StartErasure(ctx context.Context, account domain.ID, content domain.ContentErasure) error {
	return e.r.Users.StartErasure(ctx, account, content)
}

// AwaitErasure reports whether an account's erasure has finished. It gives up when ctx ends or the job is stopped.
func (e ContentEraser) AwaitErasure(ctx context.Context, account domain.ID) bool {
	id := domain.ContentErasureJob(account).ID
	isOwn := func(job domain.StoppedJob) bool { return job.ID == id }

	// The deletions are not the request's own commands, so its Position must get them from the ends of the logs.
	include := func(ctx context.Context, s query.Source, end query.Cursor) error {
		if s.Service == posts.Name || s.Service == comments.Name {
			position := domain.Position{Service: s.Service, Shard: s.Shard, Epoch: end.Epoch, Seq: end.Seq}
			domain.RecordPosition(ctx, position)
		}
		return e.r.ReadModel.WaitFor(ctx, s, end)
	}

	for ; ctx.Err() == nil; pause(ctx, erasurePoll) {
		u, err := e.r.Users.User(ctx, account)
		if err == nil && !u.Erasure.Pending() && e.r.AwaitCurrent(ctx, include) == nil {
			return true
		}
		if slices.ContainsFunc(e.r.Guard.StoppedJobs(), isOwn) {
			return false
		}
	}
	return false
}
