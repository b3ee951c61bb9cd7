package rollout

import (
	"context"
	"errors"
	"fmt"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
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
func (v *Investigations) StartBulkAction(ctx context.Context,
	c domain.StartBulkAction) (a domain.BulkAction, err error) {
	const op = "rollout.StartBulkAction"
	if err = c.Action.Authorize(c.By); err == nil {
		c.Rule, err = v.draft(ctx, &c.Action.Search)
	}
	if err != nil {
		return a, domain.Wrap(op, err)
	}
	m, err := v.newMatcher(ctx, &c.Action.Search, c.Rule) // an action that cannot load its rule would never end
	if err == nil {
		m.judge.Close()
		a, err = v.moderation.StartBulkAction(ctx, c)
	}
	if err != nil {
		return a, domain.Wrap(op, err)
	}
	return v.hurry(ctx, a), nil
}

// UndoBulkAction implements domain.InvestigationService.
func (v *Investigations) UndoBulkAction(ctx context.Context, c domain.UndoBulkAction) (domain.BulkAction, error) {
	a, err := v.moderation.UndoBulkAction(ctx, c)
	if err != nil {
		return a, domain.Wrap("rollout.UndoBulkAction", err)
	}
	return v.hurry(ctx, a), nil
}

// hurry works on an action for up to bulkWait, and returns its state. The background job does the rest, and repeats
// a step that failed.
func (v *Investigations) hurry(ctx context.Context, a domain.BulkAction) domain.BulkAction {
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
func (v *Investigations) BulkAction(ctx context.Context, id domain.ID) (domain.BulkAction, error) {
	j, err := v.moderation.BulkJob(ctx, id)
	return j.Action, domain.Wrap("rollout.BulkAction", err)
}

// BulkActions implements domain.InvestigationService.
func (v *Investigations) BulkActions(ctx context.Context, space string) ([]domain.BulkAction, error) {
	all, err := v.moderation.BulkActions(ctx, space)
	return all, domain.Wrap("rollout.BulkActions", err)
}

// StepBulkActions advances every active action by one step, and reports whether there was any. run runs each step, and
// may return [domain.ErrJobStopped] to pass over the action. Several nodes may call StepBulkActions at once.
func (v *Investigations) StepBulkActions(ctx context.Context,
	run func(domain.Job, func() error) error) (busy bool, err error) {
	active, err := v.moderation.ActiveBulkActions(ctx)
	for _, id := range active {
		if _, e := v.step(ctx, id, run); !errors.Is(e, domain.ErrJobStopped) {
			busy, err = true, errors.Join(err, e)
		}
	}
	return busy, domain.Wrap("rollout.StepBulkActions", err)
}

// step advances an action if it is active, and returns its state before that.
func (v *Investigations) step(ctx context.Context, id domain.ID,
	run func(domain.Job, func() error) error) (domain.BulkAction, error) {
	select {
	case v.stepping <- struct{}{}:
		defer func() { <-v.stepping }()
	case <-ctx.Done():
		return domain.BulkAction{}, ctx.Err()
	}
	j, err := v.moderation.BulkJob(ctx, id)
	if err != nil || !j.Action.State.Active() {
		return j.Action, err
	}
	job := domain.Job{ID: "bulk-" + id.String(), Name: "Bulk action " + id.String(),
		Stage: fmt.Sprint(j.Action.State, j.Cursor.Bucket, j.Cursor.Heads.Newest())}
	return j.Action, run(job, func() error {
		phase, done := v.apply, j.Action.Counts.Changed
		if j.Action.State == domain.RecallUndoing {
			phase, done = v.revert, j.Action.Counts.Reverted
		}
		if err := v.changeBlockList(ctx, &j); err != nil {
			return err
		}
		to, items, err := phase(ctx, &j)
		if err == nil {
			err = v.moderation.AdvanceBulkAction(ctx, &j, to)
		}
		if done >= bulkBurst {
			v.previews.pause(ctx, time.Duration(items)*bulkPause)
		}
		return err
	})
}

// stepGoesOn returns the condition of a step's loop.
func (v *Investigations) stepGoesOn() func(at moderation.BulkCursor, items int) bool {
	deadline, first := v.previews.rules.now().Add(bulkStepTime), true
	return func(at moderation.BulkCursor, items int) bool {
		inTime := first || v.previews.rules.now().Before(deadline)
		first = false
		return inTime && at.Bucket < moderation.ScanBuckets && items < bulkStepItems
	}
}

func (v *Investigations) apply(ctx context.Context,
	j *moderation.BulkJob) (at moderation.BulkCursor, items int, err error) {
	a := &j.Action
	m, err := v.newMatcher(ctx, &a.Search, j.Rule)
	if err != nil {
		return at, 0, err
	}
	defer m.judge.Close()
	goesOn := v.stepGoesOn()
	for at = j.Cursor; err == nil && goesOn(at, items); {
		var page matchPage
		err = v.work(ctx, func(t *throttle) (err error) {
			if err = t.wait(ctx); err == nil {
				page, err = m.next(ctx, j.HeadsAt(at), moderation.MaxScanRows)
			}
			return err
		})
		var due []domain.ID
		for i := range page.matches {
			if one := &page.matches[i]; err == nil && a.Search.Changes(a.Action, one) {
				due = append(due, one.Decision)
			}
		}
		changed, applyErr := v.moderation.ApplyBulkAction(ctx, *a, due)
		items, err = items+changed, errors.Join(err, applyErr)
		if at.Heads = page.Heads; at.Heads.Newest().IsZero() {
			at.Bucket++
		}
	}
	return at, items, err
}

func (v *Investigations) revert(ctx context.Context,
	j *moderation.BulkJob) (at moderation.BulkCursor, items int, err error) {
	goesOn := v.stepGoesOn()
	for at = j.Cursor; err == nil && goesOn(at, items); {
		var done moderation.BulkReverted
		done, err = v.moderation.RevertBulkAction(ctx, j.Action.ID, at.Bucket)
		at.Bucket, items = done.Bucket, items+done.Rows
	}
	return at, items, err
}
