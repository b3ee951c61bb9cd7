package moderation

import (
	"bytes"
	"context"
	"iter"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// The queries in this file find the training data of learned models.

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
		return !r.failed(k, r.readComplete(&c.History[len(c.History)-1], val))
	})
	return len(c.History) > 0 && c.History[0].ID == evidence
}

// addLastDecision is the cheap form of fillCase and addHistory, for [RecentFilter.LocalLastDecision]. It keeps the same
// cases.
func (r *pageReader) addLastDecision(c *Case, evidence domain.ID) (keep bool) {
	item := &c.Evidence.Item
	revision := revisionPrefix(item.Author.ID, item.ID, item.Rev)
	c.History = make([]domain.Decision, 1)
	d := &c.History[0]
	r.decisions.Scan(revision, revision, func(k shard.Key, val []byte) bool {
		*d = domain.Decision{}
		if r.failed(k, readStanding(d, val)) {
			return false
		}
		if !keep { // this is the first decision
			repeat := d.Origin() == domain.OriginRecall || d.Reports > 0
			keep = d.ID == evidence && !repeat && d.Sanction.IsZero() && !isSelfApprovedTopic(d)
		}
		return keep
	})
	return keep
}

// readStanding decodes a decision's ID, kind, author and status, and enough for [domain.Decision.HumanLabel]. The
// numbers are the CBOR keys of the fields. Unlike [pageReader.read], it does not allocate the rules' outcomes, and it
// keeps the actual status of trial content.
func readStanding(d *domain.Decision, val []byte) error {
	w := wire.NewReader(val)
	for n := w.Map(); n > 0; n-- {
		switch w.Uint() {
		case 1:
			w.Fill(d.ID[:])
		case 2:
			d.Kind = domain.ItemKind(w.Uint())
		case 5:
			w.Fill(d.Author[:])
		case 6:
			d.Status = domain.Status(w.Uint())
		case 10:
			w.Fill(d.By[:])
		case 22:
			w.Fill(d.Recall[:])
		case 23:
			d.Reports = uint32(w.Uint())
		case 150:
			w.Fill(d.Sanction[:])
		case 161:
			d.Basis.Bulk = readBulk(&w)
		default:
			w.Skip()
		}
	}
	return w.Err()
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
	// Overturned asks for the overturned decisions of one bucket, with only Review.First.
	Overturned bool `cbor:"1100,keyasint,omitempty"`
}

type reviewPage struct {
	Reviews []Review  `cbor:"1,keyasint,omitempty"`
	Next    domain.ID `cbor:"2,keyasint,omitzero"`

	Decisions DecisionCount `cbor:"1100,keyasint,omitzero"` // for reviewQuery.Overturned
}

func reviews(v *shard.View, q *reviewQuery) (p reviewPage, err error) {
	if q.Overturned {
		return overturnedInBucket(v, q)
	}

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
		q := reviewQuery{
			Range: logQuery{First: c.firstSlot(i), End: c.firstSlot(i + 1), Before: idAfter(f.Until)},
			Since: f.Since,
		}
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
	return c.casesOf(ctx, RecentFilter{Space: space, History: true}, first)
}

// casesOf yields the cases of decisions that pass a filter, in no particular order.
func (c Client) casesOf(ctx context.Context, f RecentFilter, first []domain.ID) iter.Seq2[*Case, error] {
	byShard := make([][]domain.ID, len(c.sys.Shards(Name)))
	for _, id := range first {
		if !id.IsZero() && id.Slot() < domain.Slots { // a query without an ID would ask for a page
			i := id.Slot().Shard(len(byShard))
			byShard[i] = append(byShard[i], id)
		}
	}
	return func(yield func(*Case, error) bool) {
		for _, ids := range byShard {
			slices.SortFunc(ids, func(a, b domain.ID) int { return bytes.Compare(a[:], b[:]) }) // neighbors share blocks
			for batch := range slices.Chunk(ids, caseBatch) {
				q := &recentQuery{Filter: f, Only: batch[0], Also: batch[1:]}
				page, err := queryConcurrently[Page](ctx, c, batch[0].Slot(), opRecentCases, q)
				if err != nil {
					yield(nil, domain.Wrap("moderation.casesOf", err))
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
