package rollout

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/workers"
	"ticketing/plugins/backtest"
)

const (
	impactTimeout = 50 * time.Second // reverse proxies commonly give up after a minute
	impactBytes   = 32 << 20         // of the texts in memory
	impactBatch   = 100              // items after which previews get a turn
)

// An impactRun backtests a draft. It runs the current rules too, instead of reading the stored decisions, so that the
// result has the effect of this change alone, and not that of earlier changes.
type impactRun struct {
	backtest.Comparison
	draft    *draft
	pool     *workers.Pool
	deadline time.Time
}

// all evaluates up to limit recent items.
func (r *impactRun) all(ctx context.Context, limit int) error {
	var bySpace map[string][]backtest.Case
	err := r.pool.Borrow(ctx, func(t *workers.Throttle) (err error) {
		bySpace, err = r.read(ctx, t, limit)
		return err
	})
	if err != nil {
		return err
	}

	for _, slug := range slices.Sorted(maps.Keys(bySpace)) {
		if r.expired() {
			break
		}
		if err := r.oneSpace(ctx, slug, bySpace[slug]); err != nil {
			return err
		}
	}
	return nil
}

// expired reports whether the time is up, and then marks the result as truncated.
func (r *impactRun) expired() bool {
	late := r.pool.Now().After(r.deadline)
	r.Truncated = r.Truncated || late
	return late
}

// read returns the most recent cases by space, newest first.
func (r *impactRun) read(ctx context.Context, t *workers.Throttle, limit int) (map[string][]backtest.Case, error) {
	bySpace := map[string][]backtest.Case{}
	size := 0
	filter := moderation.RecentFilter{Space: r.draft.space, Expected: limit}
	for c, err := range r.draft.rules.moderation.RecentCases(ctx, filter) {
		if err != nil {
			return nil, err
		}
		if c == nil {
			if err := t.Wait(ctx); err != nil {
				return nil, err
			}
			continue
		}
		if size > impactBytes {
			r.Truncated = true
			break
		}

		item := c.Evidence.Item // a copy, so that the page can be freed
		bySpace[item.Space] = append(bySpace[item.Space],
			backtest.Case{Item: &item, Decision: c.Was.ID, Status: c.Status, Human: c.Human})
		size += len(item.Text)
		limit--
		if limit == 0 {
			break
		}
	}
	return bySpace, nil
}

// oneSpace evaluates the cases of a space. As in other backtests, rule state starts empty in each slot.
func (r *impactRun) oneSpace(ctx context.Context, slug string, cases []backtest.Case) (err error) {
	var space domain.Space
	if slug != domain.FirstSpace {
		space, err = r.draft.spaces.Space(ctx, slug)
	}
	if domain.KindOf(err) == domain.NotFound { // deleted, but not erased yet
		return nil
	}
	if err != nil {
		return err
	}

	pair, err := r.draft.openPair(ctx, &space)
	if err != nil {
		return err
	}
	defer pair.close()

	slices.Reverse(cases)
	slices.SortStableFunc(cases, func(a, b backtest.Case) int {
		return cmp.Or(cmp.Compare(a.Item.Author.ID.Slot(), b.Item.Author.ID.Slot()), a.Item.At.Compare(b.Item.At))
	})
	for batch := range slices.Chunk(cases, impactBatch) {
		err := r.pool.Borrow(ctx, func(t *workers.Throttle) error { return r.evaluate(ctx, t, pair, batch) })
		if err != nil {
			return err
		}
	}
	return nil
}

func (r *impactRun) evaluate(ctx context.Context, t *workers.Throttle, pair *rulePair, cases []backtest.Case) error {
	format := r.draft.rules.format()
	for i := 0; i < len(cases) && !r.expired(); i++ {
		c := &cases[i]
		before, after := pair.evaluate(c.Item)
		r.Add(c, moderation.DryRun(format, c.Item, before), moderation.DryRun(format, c.Item, after), pair.changes)
		if err := t.Wait(ctx); err != nil {
			return err
		}
	}
	return nil
}
