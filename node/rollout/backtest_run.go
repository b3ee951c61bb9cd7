package rollout

import (
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/workers"
	"ticketing/plugins/backtest"
)

// backtestRun is a backtest that this node runs.
type backtestRun struct {
	*Backtests
	t          *domain.Backtest // Done includes the examined items of the current slot
	run        *backtest.Run
	truth      backtest.Truth
	fillHandle func(*domain.Item)
	slot       domain.Slot // the current slot
	pace       workers.Pace
	since      time.Time // the time since then has not been accounted for in pace
	saved      time.Time
	reported   time.Time

	progress func(position uint64) // see [domain.JobWork]
}

// resume prepares a run that continues from the backtest's last checkpoint.
func (b *Backtests) resume(ctx context.Context, t *domain.Backtest, judge domain.Judge) (*backtestRun, error) {
	now := b.now()
	r := &backtestRun{
		Backtests:  b,
		t:          t,
		pace:       workers.Pace{Share: t.CPU},
		since:      now,
		saved:      now,
		reported:   now,
		fillHandle: b.rules.accounts.HandleFiller(ctx, t.Config),
	}
	var ok bool
	if r.slot, t.Done, ok = parseProgress(t.Progress); !ok {
		t.Report = nil // there is no checkpoint, or it has an unknown encoding
	}
	r.run = backtest.New(judge, domain.SpaceRuleName(t.Space, t.Rule), t.Report)

	fields, err := b.rules.fieldsReadBy(ctx, t.Rule, domain.Candidate{Digest: t.Digest, Config: t.Config})
	if err != nil {
		return nil, err
	}
	r.run.Fields = fields

	if t.Labels > 0 {
		labels, err := b.control.Labels(ctx, t.ID)
		if err != nil {
			return nil, err
		}
		r.truth = backtest.NewTruth(&labels)
	}
	return r, nil
}

// progress encodes a checkpoint: the next slot, and the number of items that were examined before it.
func progress(slot domain.Slot, done uint64) []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint16(nil, uint16(slot)), done)
}

func parseProgress(b []byte) (slot domain.Slot, done uint64, ok bool) {
	if len(b) != 10 {
		return 0, 0, false
	}
	return domain.Slot(binary.BigEndian.Uint16(b)), binary.BigEndian.Uint64(b[2:]), true
}

// all evaluates the remaining slots.
func (r *backtestRun) all(ctx context.Context) error {
	if r.t.Total == 0 && r.t.Space == domain.FirstSpace { // a space must not learn how much the others post
		n, err := r.moderation.CountEvidence(ctx, r.t.From, r.t.To)
		if err != nil {
			return err
		}
		r.t.Total = n
		if err := r.save(ctx, domain.BacktestRunning); err != nil {
			return err
		}
	}
	for r.slot < domain.Slots {
		if err := r.oneSlot(ctx); err != nil {
			return err
		}
		r.slot++
		if r.now().Sub(r.saved) >= saveEvery {
			if err := r.save(ctx, domain.BacktestRunning); err != nil {
				return err
			}
		}
	}
	if err := r.suggested(ctx); err != nil {
		return err
	}
	r.t.Total = r.t.Done
	return r.save(ctx, domain.BacktestDone)
}

// oneSlot evaluates the current slot, page by page.
func (r *backtestRun) oneSlot(ctx context.Context) error {
	q := moderation.Query{
		Slot:     r.slot,
		From:     r.t.From,
		To:       r.t.To,
		Kinds:    r.t.Kinds,
		Rule:     domain.SpaceRuleName(r.t.Space, r.t.Rule),
		Outcomes: r.t.Rule == domain.ConditionsRule,
	}
	for {
		page, err := r.moderation.Evidence(ctx, q)
		if err != nil {
			return fmt.Errorf("slot %d: %w", r.slot, err)
		}
		if r.t.Space != domain.FirstSpace {
			page = inSpace(page, r.t.Space)
		}
		for i := range page.Cases {
			if c := &page.Cases[i]; r.rules.isContent(&c.Evidence.Item) {
				r.judge(c)
			}
			r.t.Done++
			if err := r.throttle(ctx); err != nil {
				return err
			}
		}
		r.run.Miss(page.Missing)
		r.run.Skip(page.Unseen)
		r.t.Done += page.Looked - uint64(len(page.Cases))
		if err := r.throttle(ctx); err != nil {
			return err
		}
		if q.After = page.Next; q.After.IsZero() {
			return nil
		}
	}
}

// inSpace reduces a page to the content of one space. Deleted content no longer has a space, so it is not counted.
func inSpace(page moderation.Page, space string) moderation.Page {
	cases := slices.DeleteFunc(page.Cases, func(c moderation.Case) bool { return c.Evidence.Item.Space != space })
	return moderation.Page{Cases: cases, Looked: uint64(len(cases)), Next: page.Next}
}

func (r *backtestRun) judge(c *moderation.Case) {
	r.fillHandle(&c.Evidence.Item)
	one := backtest.Case{
		Item:   &c.Evidence.Item,
		Was:    c.Was.StatusByRules(),
		Rules:  c.Was.Rules,
		Status: c.Status,
		Human:  c.Human,
		Label:  r.truth.Of(c.Evidence.Item.ID),
	}
	one.Excerpt = moderation.ExcerptRef(c.Was.ID)
	one.Decision = c.Was.ID
	r.run.Judge(&one)
}

// throttle is called after each item. It pauses to stay within the CPU share, and reports progress once per second.
func (r *backtestRun) throttle(ctx context.Context) error {
	r.pace.Worked(r.lap())
	for {
		if r.now().Sub(r.reported) >= reportEvery {
			if err := r.reportProgress(ctx); err != nil {
				return err
			}
		}
		if err := ctx.Err(); err != nil || r.pace.Due() == 0 {
			return err
		}
		r.pause(ctx, min(r.pace.Due(), reportEvery))
		r.pace.Rested(r.lap())
	}
}

// lap returns the time since the previous lap.
func (r *backtestRun) lap() time.Duration {
	last := r.since
	r.since = r.now()
	return r.since.Sub(last)
}

// reportProgress reports progress without moving the checkpoint.
func (r *backtestRun) reportProgress(ctx context.Context) error {
	if !r.leads() {
		return errOver
	}
	return r.put(ctx, control.BacktestSave{State: domain.BacktestRunning})
}

// save stores a checkpoint with the report on the completed slots.
func (r *backtestRun) save(ctx context.Context, state domain.BacktestState) error {
	report := r.run.Report()
	err := r.put(ctx, control.BacktestSave{State: state, Report: &report, Progress: progress(r.slot, r.t.Done)})
	r.saved = r.reported
	if err == nil {
		r.progress(uint64(r.slot))
	}
	return err
}

// put sends an update to control. It returns errOver if the backtest was canceled.
func (r *backtestRun) put(ctx context.Context, s control.BacktestSave) error {
	s.Backtest = r.t.ID
	s.Runner = r.name
	s.Done = r.t.Done
	s.Total = r.t.Total
	got, err := r.control.SaveBacktest(ctx, s)
	r.reported = r.now()
	r.since = r.reported // waiting for the response is neither work nor rest
	if err == nil && got != s.State {
		err = errOver
	}
	return err
}
