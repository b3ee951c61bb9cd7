package moderation

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// maxReviewedScan bounds the moderators' decisions that one shard examines for a sample.
const maxReviewedScan = 2_000

type reviewedQuery struct {
	First  domain.Slot          `cbor:"1,keyasint"`
	End    domain.Slot          `cbor:"2,keyasint"` // exclusive
	Spaces domain.ModelSettings `cbor:"3,keyasint"`
	Limit  int                  `cbor:"4,keyasint"`
}

// A reviewedDecision is a moderator's decision that still counts, about a revision whose evidence exists.
type reviewedDecision struct {
	ID        domain.ID     `cbor:"1,keyasint"`
	Status    domain.Status `cbor:"2,keyasint"`
	Automatic domain.ID     `cbor:"3,keyasint"` // the revision's first decision
}

func reviewedDecisions(v *shard.View, q *reviewedQuery) (found []reviewedDecision, err error) {
	newest := &logQuery{First: q.First, End: q.End, Before: domain.NewID(0, time.UnixMilli(1<<48-1), 1<<64-1)}
	for _, id := range lastIDs(v, newest, maxReviewedScan, tablePerson) {
		var key shard.Key
		var human, first domain.Decision
		if !v.Get(humanDecisionKey(id), &key) || !v.Get(key, &human) || human.Sweeping() ||
			lastDecision(v, human.Author, human.Subject, human.Rev).ID != id ||
			!v.Get(decisionKey(human.Author, human.Subject, human.Rev, 0), &first) || !q.Spaces.Covers(first.Space) {
			continue
		}
		if _, ok := storedInput(v, first.ID); ok {
			found = append(found, reviewedDecision{id, human.Status, first.ID})
		}
		if len(found) >= q.Limit {
			break
		}
	}
	return found, nil
}

// ReviewedSamples implements the method of domain.ModelService.
func (c Client) ReviewedSamples(ctx context.Context, s *domain.ModelSettings,
	limit int) (samples []domain.ReviewedSample, err error) {
	const op = "moderation.ReviewedSamples"
	q := reviewedQuery{
		Limit:  min(max(limit, 1), domain.MaxReviewedSamples),
		Spaces: domain.ModelSettings{DefaultSpace: s.DefaultSpace, Spaces: s.Spaces, AllSpaces: s.AllSpaces},
	}
	var all []reviewedDecision
	for i := range c.Shards() {
		q.First = c.firstSlot(i)
		q.End = c.firstSlot(i + 1)
		some, err := queryConcurrently[[]reviewedDecision](ctx, c, q.First, opReviewedDecisions, &q)
		if err != nil {
			return nil, domain.Wrap(op, err)
		}
		all = append(all, some...)
	}

	slices.SortFunc(all, func(a, b reviewedDecision) int { return newestFirst(a.ID, b.ID) })
	for _, d := range all[:min(len(all), q.Limit)] {
		r, err := c.record(ctx, d.Automatic)
		if err != nil {
			return nil, domain.Wrap(op, err)
		}
		if r.Evidence == nil { // deleted just now
			continue
		}
		sample := domain.ReviewedSample{
			Decision: d.Automatic,
			Item:     r.Evidence.Item,
			Rules:    r.Decision.StatusByRules(),
			Human:    d.Status,
		}
		if r.Decision.ReasonCode() == domain.ReasonModelWait {
			sample.Rules = domain.Approved
		}
		samples = append(samples, sample)
	}
	return samples, nil
}
