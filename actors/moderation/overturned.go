package moderation

import (
	"bytes"
	"context"
	"iter"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Overturned decisions are found through the index of human decisions, so their age does not matter.

// overturnedBatch is how many cases [Client.OverturnedCases] reads at a time.
const overturnedBatch = 128

// Overturned reports whether a moderator has approved a revision that was held or rejected. It needs complete outcomes
// to tell that from pre-moderation.
func (c *Case) Overturned() bool {
	return c.Human && c.Status == domain.Approved && c.Was.Status != domain.Approved && !c.Was.OnlyWaits()
}

// overturnedInBucket answers a reviewQuery with Overturned, in one page.
func overturnedInBucket(v *shard.View, q *reviewQuery) (p reviewPage, _ error) {
	r := pageReader{Query: &Query{}, view: v, decisions: v.Scanner(nil), rules: map[string]string{}}
	defer r.decisions.Close()

	for _, revision := range reviewedRevisions(v, q.Range.First, q.Range.End) {
		if first, ok := r.overturnedAt(revision); ok {
			p.Reviews = append(p.Reviews, Review{First: first})
		}
	}
	if r.err != nil {
		return p, r.err
	}

	search := domain.Investigation{Space: q.Range.Space, AllSpaces: q.Range.Space == domain.FirstSpace}
	err := eachWritten(v, q.Range.First, &search, func(w writtenRevision) {
		p.Decisions.add(DecisionCount{Count: 1, Since: w.Decision.Time()})
	})
	return p, err
}

// reviewedRevisions returns the revisionPrefix of each revision that a person has decided, in the order of the keys.
func reviewedRevisions(v *shard.View, first, end domain.Slot) (all []shard.Key) {
	rows := v.Scanner(nil)
	defer rows.Close()

	for slot := first; slot < end; slot++ {
		prefix := shard.KeyAt(tablePerson, slot)
		rows.Scan(prefix, prefix, func(k shard.Key, val []byte) bool {
			var key shard.Key
			rows.Decode(k, val, &key)
			all = append(all, key[:len(key)-2])
			return true
		})
	}

	slices.SortFunc(all, func(a, b shard.Key) int { return bytes.Compare(a, b) })
	return slices.CompactFunc(all, func(a, b shard.Key) bool { return bytes.Equal(a, b) })
}

// overturnedAt returns the first decision about a revision, if it was overturned.
func (r *pageReader) overturnedAt(revision shard.Key) (first domain.ID, ok bool) {
	var c Case
	for _, r.Outcomes = range [...]bool{false, true} { // most revisions need no complete outcomes
		r.addDecisionsAt(&c, revision, domain.ID{})
		if !c.Overturned() {
			return first, false
		}
	}

	r.decisions.Scan(revision, revision, func(k shard.Key, val []byte) bool {
		var d domain.Decision
		ok = isFirstDecision(k) && !r.failed(k, r.read(&d, val))
		first = d.ID
		return false
	})
	return first, ok
}

// A DecisionCount counts the first decisions about content that is still stored.
type DecisionCount struct {
	Count uint64    `cbor:"1,keyasint,omitempty"`
	Since time.Time `cbor:"2,keyasint,omitzero"` // the time of the oldest one
}

func (c *DecisionCount) add(other DecisionCount) {
	if other.Count > 0 && (c.Count == 0 || other.Since.Before(c.Since)) {
		c.Since = other.Since
	}
	c.Count += other.Count
}

// FindOverturned returns candidates for [Client.OverturnedCases], newest first, and counts a space's decisions.
// [domain.FirstSpace] selects all spaces. It calls pause between pages, and stops at its error.
func (c Client) FindOverturned(ctx context.Context, space string,
	pause func() error) (first []domain.ID, among DecisionCount, _ error) {
	for bucket := domain.Slot(0); bucket < domain.Slots; bucket += shard.BucketSlots {
		q := reviewQuery{
			Range:      logQuery{First: bucket, End: bucket + shard.BucketSlots, Before: idAfter(time.Time{}), Space: space},
			Overturned: true,
		}
		page, err := queryConcurrently[reviewPage](ctx, c, bucket, opReviews, &q)
		if err == nil {
			err = pause()
		}
		if err != nil {
			return nil, among, domain.Wrap("moderation.FindOverturned", err)
		}

		for _, review := range page.Reviews {
			first = append(first, review.First)
		}
		among.add(page.Decisions)
	}

	slices.SortFunc(first, newestFirst)
	return slices.Compact(first), among, nil
}

// OverturnedCases yields the overturned cases of a space among the candidates, in their order. After reading a batch
// it yields nil, so that the caller can throttle or stop.
func (c Client) OverturnedCases(ctx context.Context, space string, candidates []domain.ID) iter.Seq2[*Case, error] {
	return func(yield func(*Case, error) bool) {
		for batch := range slices.Chunk(candidates, overturnedBatch) {
			found := map[domain.ID]*Case{}
			for one, err := range c.casesOf(ctx, RecentFilter{Space: space, Outcomes: true}, batch) {
				if err != nil {
					yield(nil, err)
					return
				}
				found[one.Was.ID] = one
			}

			for _, id := range batch {
				if one := found[id]; one != nil && one.Overturned() && !yield(one, nil) {
					return
				}
			}
			if !yield(nil, nil) {
				return
			}
		}
	}
}
