package moderation

import (
	"context"
	"errors"
	"fmt"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// StepRecalls advances every active recall by one page, and reports whether there was any. It is safe to call from
// several nodes at once, and to repeat after an error.
func (c Client) StepRecalls(ctx context.Context) (busy bool, err error) {
	return c.StepRecallsWith(ctx, func(_ domain.Job, step func() error) error { return step() })
}

// StepRecallsWith is StepRecalls with a function that runs each step. It passes over a recall for which that returns
// [domain.ErrJobStopped].
func (c Client) StepRecallsWith(ctx context.Context, run func(domain.Job, func() error) error) (busy bool, err error) {
	active, err := queryConcurrently[[]storedRecall](ctx, c, 0, opActiveRecalls, &struct{}{})
	for i := range active {
		r := &active[i]
		job := domain.Job{
			ID:    "recall-" + r.Recall.ID.String(),
			Name:  "Restore " + r.Recall.ID.String(),
			Stage: fmt.Sprint(r.Recall.State, r.Cursor),
		}
		if e := run(job, func() error { return c.stepRecall(ctx, r) }); !errors.Is(e, domain.ErrJobStopped) {
			busy = true
			err = errors.Join(err, e)
		}
	}
	return busy, domain.Wrap("moderation.StepRecalls", err)
}

func (c Client) stepRecall(ctx context.Context, stored *storedRecall) (err error) {
	r := &stored.Recall
	step := &recallProgress{Recall: r.ID, State: r.State, From: stored.Cursor, Repeat: stored.Undo.Repeat}
	if r.State == domain.RecallUndoing {
		cmd := c.restOfShard(r.ID, step.From.Slot)
		cmd.Undo = stored.Undo
		step.To.Slot, _, err = system.Command[domain.Slot](ctx, c.sys, Name, cmd.First, opRevertItems, cmd)
	} else {
		step.To, err = c.recallPage(ctx, r, step.From)
	}
	if err == nil {
		err = c.recallLabelsIn(ctx, stored, step.From.Slot, step.To.Slot)
	}
	if err == nil {
		step.Counts, err = c.sumRecallCounts(ctx, r.ID)
	}
	if err == nil {
		_, _, err = system.Command[struct{}](ctx, c.sys, Name, 0, opAdvanceRecall, step)
	}
	return err
}

func (c Client) restOfShard(recall domain.ID, first domain.Slot) *recallRange {
	return &recallRange{Recall: recall, First: first, End: c.firstSlot(first.Shard(len(c.sys.Shards(Name))) + 1)}
}

func (c Client) recallPage(ctx context.Context, r *domain.Recall, from scanCursor) (next scanCursor, err error) {
	page, err := c.stoppedPage(ctx, stoppedQuery{Filter: r.Filter, From: from})
	if err == nil { // first, because a repeated step would not find them through items that it has already published
		_, err = c.recallDependents(ctx, r.ID, &r.Filter, page.Dependents)
	}
	if err == nil {
		_, err = c.recallAll(ctx, r.ID, &r.Filter, page.recallable())
	}
	return page.Next, err
}

// recallAll sends decisions of one shard in batches. With a zero recall it returns samples and changes nothing.
func (c Client) recallAll(ctx context.Context, recall domain.ID, f *domain.RecallFilter,
	decisions []domain.ID) ([]domain.RecallSample, error) {
	return c.recallInBatches(ctx, recallItems{Recall: recall, Filter: f}, decisions)
}

// recallDependents is [Client.recallAll] for the dependents of a page.
func (c Client) recallDependents(ctx context.Context, recall domain.ID, f *domain.RecallFilter,
	decisions []domain.ID) ([]domain.RecallSample, error) {
	return c.recallInBatches(ctx, recallItems{Recall: recall, Filter: f, Dependents: true}, decisions)
}

func (c Client) recallInBatches(ctx context.Context, template recallItems,
	decisions []domain.ID) (samples []domain.RecallSample, err error) {
	for len(decisions) > 0 {
		cmd := template
		cmd.Rule = domain.SpaceRuleName(cmd.Filter.Space, cmd.Filter.Rule)
		cmd.Decisions = decisions[:min(len(decisions), recallBatch)]
		out, _, err := system.Command[recalledItems](ctx, c.sys, Name, decisions[0].Slot(), opRecallItems, &cmd)
		if err != nil {
			return nil, err
		}
		samples = append(samples, out.Samples...)
		decisions = decisions[out.Done:]
	}
	return samples, nil
}

func (c Client) sumRecallCounts(ctx context.Context, recall domain.ID) (sum domain.RecallCounts, err error) {
	for i := range c.sys.Shards(Name) {
		q := c.restOfShard(recall, c.firstSlot(i))
		n, err := queryConcurrently[domain.RecallCounts](ctx, c, q.First, opRecallCounts, q)
		if err != nil {
			return sum, err
		}
		addRecallCounts(&sum, n)
	}
	return sum, nil
}
