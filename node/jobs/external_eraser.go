package jobs

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/hooks"
	"ticketing/actors/moderation"
	"ticketing/actors/tickets"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// erasureWait is how long a request waits for its erasure, and erasurePoll how often it checks.
const erasureWait, erasurePoll = 8 * time.Second, 20 * time.Millisecond

// erasureConcurrency is how many jobs send their commands at once, so that they share log entries.
const erasureConcurrency = 16

// ExternalContent returns the service that reads and erases the Moderation API's stored content.
func (r *Runner) ExternalContent() domain.ExternalContentService {
	return externalContent{r.Moderation, r}
}

type externalContent struct {
	moderation.Client
	r *Runner
}

func (x externalContent) ExternalTickets(ctx context.Context, author, subject domain.ID) ([]domain.TicketCase, error) {
	return tickets.NewClient(x.r.System).ExternalTickets(ctx, author, subject)
}

func (x externalContent) EraseExternal(ctx context.Context, m domain.Meta, ids domain.OutsideText) (bool, error) {
	if err := x.BeginErasure(ctx, m, ids); err != nil {
		return false, err
	}
	wake(x.r.erasureBegun)
	ctx, cancel := context.WithTimeout(ctx, erasureWait)
	defer cancel()
	for ; ctx.Err() == nil; pause(ctx, erasurePoll) {
		if pending, err := x.ErasurePending(ctx, ids.Erasure()); err == nil && !pending {
			return x.r.AwaitCurrent(ctx, x.r.ReadModel.WaitFor) == nil, nil
		}
	}
	return false, nil
}

// ExternalErasure completes the deletions of external items and authors.
func (r *Runner) ExternalErasure() Job {
	return Job{
		Name:  "external content erasure",
		Every: deletionPoll,
		Wake:  r.erasureBegun,
		Retry: deletionPoll,
		Step:  r.eraseExternal,
	}
}

// eraseExternal runs the erasures of the moderation shards that this node leads. The erasures are stored in those
// shards, so the next leader starts over after a crash or a failover.
func (r *Runner) eraseExternal(ctx context.Context) (more bool, err error) {
	es := r.Moderation.PendingErasures()
	if len(es) == 0 {
		return false, nil
	}
	defer wake(r.imagesErased)
	return true, r.eraseGuarded(ctx, es)
}

// ErasureJob identifies an erasure to the [Guard].
func ErasureJob(e domain.Erasure) domain.Job {
	return domain.Job{
		ID:   fmt.Sprintf("erasure-%016x", domain.Hash64(slices.Concat(e.Author[:], e.Item[:]))),
		Name: "An erasure of external content in " + cmp.Or(e.Space, "the default space"),
	}
}

// eraseGuarded runs the erasures that are not stopped. A stopped one stays stored, so its content stays unreadable.
func (r *Runner) eraseGuarded(ctx context.Context, es domain.Erasures) error {
	all := make([]domain.Job, len(es))
	byID := map[string]domain.Erasure{}
	for i, e := range es {
		all[i] = ErasureJob(e)
		byID[all[i].ID] = e
	}
	return r.Guard.RunBatch(ctx, all, func(ids []string, progress func(uint64)) error {
		es = nil
		for _, id := range ids {
			es = append(es, byID[id])
		}
		return r.erase(ctx, es, progress)
	})
}

// erase runs erasures to their end. Content travels from moderation to tickets and webhooks, and from tickets back to
// moderation, so the steps follow it, and barriers wait for the events that are still under way.
func (r *Runner) erase(ctx context.Context, es domain.Erasures, progress func(uint64)) error {
	sweep := func(scan func(domain.Erasures) shard.ErasureScan, service string) func() error {
		return func() error { return system.Erase(ctx, r.System, service, scan(es)) }
	}
	for i, step := range []func() error{
		func() error { return eachErasure(ctx, es, r.Moderation.EraseDecisions) },
		sweep(shard.StateScan, moderation.Name),
		func() error { return system.Barrier(ctx, r.System, moderation.Name, tickets.Name, hooks.Name) },
		func() error { return eachErasure(ctx, es, r.eraseNotesAndLinks) },
		sweep(shard.StateScan, tickets.Name), sweep(shard.LogScan, tickets.Name),
		func() error { return system.Barrier(ctx, r.System, tickets.Name, moderation.Name) },
		sweep(shard.LogScan, moderation.Name),
		sweep(shard.StateScan, hooks.Name), sweep(shard.LogScan, hooks.Name),
		sweep(shard.StateScan, control.Name), sweep(shard.LogScan, control.Name),
		func() error { return eachErasure(ctx, es, r.Moderation.FinishErasure) },
	} {
		// The next leader may finish a job, and this node must not erase what its author stores after that.
		if slices.ContainsFunc(es, func(e domain.Erasure) bool { return !r.Moderation.Leads(e.Author) }) {
			return domain.Errorf(domain.Unavailable, "This node no longer leads the moderation shard.")
		}
		progress(uint64(i))
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

func (r *Runner) eraseNotesAndLinks(ctx context.Context, e *domain.Erasure) error {
	if !e.Item.IsZero() {
		return nil
	}
	return tickets.NewClient(r.System).EraseAuthor(ctx, e.Author)
}

// eachErasure calls fn for every erasure, some at a time, until one call fails.
func eachErasure(ctx context.Context, es domain.Erasures, fn func(context.Context, *domain.Erasure) error) error {
	for some := range slices.Chunk(es, erasureConcurrency) {
		errs := make([]error, len(some))
		var wg sync.WaitGroup
		for i := range some {
			wg.Go(func() { errs[i] = fn(ctx, &some[i]) })
		}
		wg.Wait()
		if err := cmp.Or(errs...); err != nil {
			return err
		}
	}
	return nil
}
