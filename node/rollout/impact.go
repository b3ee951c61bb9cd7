package rollout

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/node/workers"
	"ticketing/plugins/backtest"
)

const (
	impactTimeout = 50 * time.Second // reverse proxies commonly give up after a minute
	pageTimeout   = 25 * time.Second // of a backtest that a page shows
	savingTimeout = 8 * time.Second  // of one that delays a save
	impactBatch   = 100              // items after which previews get a turn
)

// An impactRun backtests a draft. It runs the current rules too, instead of reading the stored decisions, so that the
// result has the effect of this change alone, and not that of earlier changes.
type impactRun struct {
	backtest.Comparison
	draft    *draft
	pool     *workers.Pool
	deadline time.Time

	pair      *rulePair // of the space that was evaluated last, or nil
	pairSpace string
}

// A recordedCase is a case with what its stored decision did to the author.
type recordedCase struct {
	backtest.Case
	labeled   []domain.AddedLabel
	staffEdit bool // a moderator wrote the revision, so it has no effects
}

func (c *recordedCase) slot() domain.Slot { return c.Item.Author.ID.Slot() }

// evaluate replaces the result by that of some cases, which are newest first.
func (r *impactRun) evaluate(ctx context.Context, cases []recordedCase) error {
	r.Impact = domain.Impact{}
	bySpace := map[string][]recordedCase{}
	for _, c := range cases {
		bySpace[c.Item.Space] = append(bySpace[c.Item.Space], c)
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

// oneSpace evaluates the cases of a space. As in other backtests, rule state starts empty in each slot.
func (r *impactRun) oneSpace(ctx context.Context, slug string, cases []recordedCase) error {
	space, err := r.draft.spaceOf(ctx, slug)
	if space == nil || err != nil {
		return err
	}

	if r.pair == nil || r.pairSpace != slug {
		r.closePair()
		if r.pair, err = r.draft.openPair(ctx, space); err != nil {
			return err
		}
		r.pairSpace = slug
	}

	slices.Reverse(cases)
	slices.SortStableFunc(cases, func(a, b recordedCase) int {
		return cmp.Or(cmp.Compare(a.slot(), b.slot()), a.Item.At.Compare(b.Item.At))
	})
	for len(cases) > 0 && !r.expired() {
		n := 1
		for n < len(cases) && cases[n].slot() == cases[0].slot() {
			n++
		}
		if err := r.oneSlot(ctx, r.pair, cases[:n]); err != nil {
			return err
		}
		cases = cases[n:]
	}
	return nil
}

func (r *impactRun) closePair() {
	if r.pair != nil {
		r.pair.close()
		r.pair = nil
	}
}

// oneSlot evaluates the cases of a slot. Neither rule state nor labels reach other slots, so if the changed rules give
// the same outcomes as before throughout a slot, no decision changes, and the other rules need not run.
func (r *impactRun) oneSlot(ctx context.Context, pair *rulePair, cases []recordedCase) error {
	pair.reset()
	same, err := r.while(ctx, cases, pair.agrees)
	if err != nil {
		return err
	}
	if same == len(cases) || r.expired() {
		for i := range same {
			r.AddUnchanged(&cases[i].Case)
			r.countUnrecorded(pair, &cases[i])
		}
		return nil
	}

	pair.reset()
	authors := map[domain.ID]*simulatedAuthor{}
	_, err = r.while(ctx, cases, func(c *recordedCase) bool {
		author := authors[c.Item.Author.ID]
		if author == nil {
			author = &simulatedAuthor{}
			authors[c.Item.Author.ID] = author
		}

		before, after := author.decide(pair, c)
		r.Add(&c.Case, before, after, pair)
		r.countUnrecorded(pair, c)
		return true
	})
	return err
}

func (r *impactRun) countUnrecorded(pair *rulePair, c *recordedCase) {
	if pair.tested.Unrecorded(c.Item) {
		r.Unrecorded++
	}
}

// while calls step for each case, until it returns false or the time is up. It returns how often step returned true.
func (r *impactRun) while(ctx context.Context, cases []recordedCase, step func(*recordedCase) bool) (int, error) {
	done := 0
	for batch := range slices.Chunk(cases, impactBatch) {
		end := done + len(batch)
		err := r.pool.Borrow(ctx, func(t *workers.Throttle) error {
			for ; done < end && !r.expired() && step(&cases[done]); done++ {
				if err := t.Wait(ctx); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil || done < end {
			return done, err
		}
	}
	return done, nil
}
