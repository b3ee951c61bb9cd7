package moderation

import (
	"context"
	"iter"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// The queries in this file find the training data of learned models. They need [domain.Format8].

const (
	maxReviewScan = 50_000 // human decisions that one scan examines in each shard
	caseBatch     = 32
)

// addHistory sets all decisions about a case's revision. It reports false if the evidence with that ID is not that of
// the first.
func (r *pageReader) addHistory(c *Case, evidence domain.ID) bool {
	item := &c.Evidence.Item
	key := firstDecisionKey(item)
	key = key[:len(key)-2]
	r.decisions.Scan(key, key, func(k shard.Key, val []byte) bool {
		c.History = append(c.History, domain.Decision{})
		r.size += len(val)
		return !r.failed(k, r.readComplete(&c.History[len(c.History)-1], val))
	})
	return len(c.History) > 0 && c.History[0].ID == evidence
}

// A Review is a moderator's decision about a revision that they have read.
type Review struct {
	First domain.ID `cbor:"1,keyasint"` // the revision's first decision
	Space string    `cbor:"2,keyasint,omitempty"`
	At    time.Time `cbor:"3,keyasint"`
}

type reviewQuery struct {
	Range logQuery  `cbor:"1,keyasint"`
	Since time.Time `cbor:"2,keyasint,omitzero"`
}

type reviewPage struct {
	Reviews []Review  `cbor:"1,keyasint,omitempty"`
	Next    domain.ID `cbor:"2,keyasint,omitzero"`
}

func reviews(v *shard.View, q *reviewQuery) (p reviewPage, err error) {
	// Looking for reviews reads a block for each slot, which a poll of an unchanged shard must not do.
	applied, err := v.AppliedAt()
	if err != nil || applied.Before(q.Since) {
		return p, err
	}

	for i, id := range lastIDs(v, &q.Range, logKeys, tablePerson) {
		if id.Time().Before(q.Since) {
			break
		}
		var key shard.Key
		var d, first domain.Decision
		if v.Get(humanDecisionKey(id), &key) && v.Get(key, &d) && d.HumanLabel() && !d.Event &&
			v.Get(decisionKey(d.Author, d.Subject, d.Rev, 0), &first) {
			p.Reviews = append(p.Reviews, Review{first.ID, d.Space, d.At})
		}
		if i == logKeys-1 {
			p.Next = id
		}
	}
	return p, nil
}

// idAfter returns an ID that is newer than every decision up to a time. The zero time means all decisions.
func idAfter(until time.Time) domain.ID {
	if until.IsZero() {
		until = time.UnixMilli(1<<48 - 1)
	}
	return domain.NewID(0, until, 1<<64-1)
}

// A ReviewFilter selects the results of [Client.Reviews].
type ReviewFilter struct {
	Space        *string // nil selects all
	Since, Until time.Time
	Limit        int
}

// Reviews returns the newest reviews. It calls pause between pages, and stops at its error.
func (c Client) Reviews(ctx context.Context, f ReviewFilter, pause func() error) (all []Review, _ error) {
	for i := range c.sys.Shards(Name) {
		q := reviewQuery{logQuery{First: c.firstSlot(i), End: c.firstSlot(i + 1), Before: idAfter(f.Until)}, f.Since}
		enough := len(all) + f.Limit
		for n := 0; n < maxReviewScan && len(all) < enough && !q.Range.Before.IsZero(); n += logKeys {
			page, err := queryConcurrently[reviewPage](ctx, c, q.Range.First, opReviews, new(q))
			if err == nil {
				err = pause()
			}
			if err != nil {
				return nil, domain.Wrap("moderation.Reviews", err)
			}
			elsewhere := func(r Review) bool { return f.Space != nil && r.Space != *f.Space }
			all = append(all, slices.DeleteFunc(page.Reviews, elsewhere)...)
			q.Range.Before = page.Next
		}
	}

	slices.SortStableFunc(all, func(a, b Review) int { return b.At.Compare(a.At) })
	return all[:min(len(all), f.Limit)], nil
}

// Histories yields the cases of first decisions with their [Case.History], in no particular order. It leaves out
// content that is deleted or in another space.
func (c Client) Histories(ctx context.Context, space string, first []domain.ID) iter.Seq2[*Case, error] {
	byShard := make([][]domain.ID, len(c.sys.Shards(Name)))
	for _, id := range first {
		if id.Slot() < domain.Slots {
			i := id.Slot().Shard(len(byShard))
			byShard[i] = append(byShard[i], id)
		}
	}
	return func(yield func(*Case, error) bool) {
		for _, ids := range byShard {
			for batch := range slices.Chunk(ids, caseBatch) {
				q := &recentQuery{Filter: RecentFilter{Space: space, History: true}, Only: batch[0], Also: batch[1:]}
				page, err := queryConcurrently[Page](ctx, c, batch[0].Slot(), opRecentCases, q)
				if err != nil {
					yield(nil, domain.Wrap("moderation.Histories", err))
					return
				}
				for i := range page.Cases {
					if !yield(&page.Cases[i], nil) {
						return
					}
				}
			}
		}
	}
}
