package investigations

import (
	"context"
	"errors"
	"fmt"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/workers"
)

const (
	// A step of a bulk action ends after the page that reaches one of these limits, and then stores its cursor.
	bulkStepTime  = 250 * time.Millisecond
	bulkStepItems = 256
	// bulkWait is how long a request works on the action that it has started or undone.
	bulkWait = 2 * time.Second
	// After the first bulkBurst items, an action pauses for bulkPause per item. Its events share their consumers with
	// new content, which must not wait behind them.
	bulkBurst = 1_000
	bulkPause = 2 * time.Millisecond
)

// StartBulkAction implements domain.InvestigationService.
func (v *Service) StartBulkAction(ctx context.Context,
	c domain.StartBulkAction) (a domain.BulkAction, err error) {
	const op = "investigations.StartBulkAction"
	if err = c.Action.Authorize(c.By); err == nil {
		c.Rule, err = v.draft(ctx, &c.Action.Search)
	}
	if err != nil {
		return a, domain.Wrap(op, err)
	}
	m, err := v.newMatcher(ctx, &c.Action.Search, c.Rule) // an action that cannot load its rule would never end
	if err == nil {
		m.close()
		a, err = v.opts.Moderation.StartBulkAction(ctx, c)
	}
	if err != nil {
		return a, domain.Wrap(op, err)
	}
	return v.runBriefly(ctx, a), nil
}

// UndoBulkAction implements domain.InvestigationService.
func (v *Service) UndoBulkAction(ctx context.Context, c domain.UndoBulkAction) (domain.BulkAction, error) {
	a, err := v.opts.Moderation.UndoBulkAction(ctx, c)
	if err != nil {
		return a, domain.Wrap("investigations.UndoBulkAction", err)
	}
	return v.runBriefly(ctx, a), nil
}

// runBriefly works on an action for up to bulkWait, and returns its state. The background job does the rest, and
// repeats a step that failed.
func (v *Service) runBriefly(ctx context.Context, a domain.BulkAction) domain.BulkAction {
	ctx, cancel := context.WithTimeout(domain.WithoutAudit(ctx), bulkWait)
	defer cancel()
	for {
		before, err := v.step(ctx, a.ID, func(_ domain.Job, step func() error) error { return step() })
		if !before.ID.IsZero() {
			a = before
		}
		if err != nil || !a.State.Active() {
			return a
		}
	}
}

// BulkAction implements domain.InvestigationService.
func (v *Service) BulkAction(ctx context.Context, id domain.ID) (domain.BulkAction, error) {
	j, err := v.opts.Moderation.BulkJob(ctx, id)
	return j.Action, domain.Wrap("investigations.BulkAction", err)
}

// BulkActions implements domain.InvestigationService.
func (v *Service) BulkActions(ctx context.Context, space string) ([]domain.BulkAction, error) {
	all, err := v.opts.Moderation.BulkActions(ctx, space)
	return all, domain.Wrap("investigations.BulkActions", err)
}

// StepBulkActions advances every active action by one step, and reports whether there was any. run runs each step, and
// may return [domain.ErrJobStopped] to pass over the action. Several nodes may call StepBulkActions at once.
func (v *Service) StepBulkActions(ctx context.Context,
	run func(domain.Job, func() error) error) (busy bool, err error) {
	active, err := v.opts.Moderation.ActiveBulkActions(ctx)
	for _, id := range active {
		if _, e := v.step(ctx, id, run); !errors.Is(e, domain.ErrJobStopped) {
			busy, err = true, errors.Join(err, e)
		}
	}
	return busy, domain.Wrap("investigations.StepBulkActions", err)
}

// step advances an action if it is active, and returns its state before that.
func (v *Service) step(ctx context.Context, id domain.ID,
	run func(domain.Job, func() error) error) (domain.BulkAction, error) {
	select {
	case v.stepping <- struct{}{}:
		defer func() { <-v.stepping }()
	case <-ctx.Done():
		return domain.BulkAction{}, ctx.Err()
	}
	j, err := v.opts.Moderation.BulkJob(ctx, id)
	if err != nil || !j.Action.State.Active() {
		return j.Action, err
	}
	job := domain.Job{
		ID:    "bulk-" + id.String(),
		Name:  "Bulk action " + id.String(),
		Stage: fmt.Sprint(j.Action.State, j.Cursor.Bucket, j.Cursor.Heads.Newest()),
	}
	return j.Action, run(job, func() error {
		phase := v.apply
		done := j.Action.Counts.Changed
		if j.Action.State == domain.RecallUndoing {
			phase = v.revert
			done = j.Action.Counts.Reverted
		}
		if err := v.changeBlockList(ctx, &j); err != nil {
			return err
		}
		to, items, err := phase(ctx, &j)
		if err == nil {
			err = v.opts.Moderation.AdvanceBulkAction(ctx, &j, to)
		}
		if done >= bulkBurst {
			v.opts.Pool.Pause(ctx, time.Duration(items)*bulkPause)
		}
		return err
	})
}

// stepContinues returns the condition of a step's loop.
func (v *Service) stepContinues() func(at moderation.BulkCursor, items int) bool {
	deadline := v.opts.Pool.Now().Add(bulkStepTime)
	first := true
	return func(at moderation.BulkCursor, items int) bool {
		inTime := first || v.opts.Pool.Now().Before(deadline)
		first = false
		return inTime && at.Bucket < moderation.ScanBuckets && items < bulkStepItems
	}
}

func (v *Service) apply(ctx context.Context,
	j *moderation.BulkJob) (at moderation.BulkCursor, items int, err error) {
	a := &j.Action
	m, err := v.newMatcher(ctx, &a.Search, j.Rule)
	if err != nil {
		return at, 0, err
	}
	defer m.close()
	continues := v.stepContinues()
	for at = j.Cursor; err == nil && continues(at, items); {
		var page matchPage
		err = v.work(ctx, func(t *workers.Throttle) (err error) {
			if err = t.Wait(ctx); err == nil {
				page, err = m.next(ctx, j.HeadsAt(at), moderation.MaxScanRows)
			}
			return err
		})
		if err != nil {
			break
		}
		var changed int
		changed, err = v.applyPage(ctx, a, page.matches)
		items += changed
		if at.Heads = page.Heads; at.Heads.Newest().IsZero() {
			at.Bucket++
		}
	}
	return at, items, err
}

func (v *Service) revert(ctx context.Context,
	j *moderation.BulkJob) (at moderation.BulkCursor, items int, err error) {
	continues := v.stepContinues()
	for at = j.Cursor; err == nil && continues(at, items); {
		var done moderation.BulkReverted
		done, err = v.opts.Moderation.RevertBulkAction(ctx, j, at.Bucket)
		at.Bucket = done.Bucket
		items += done.Rows
	}
	return at, items, err
}
