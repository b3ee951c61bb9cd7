package moderation

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// trialLabels examines a shard's newest human decisions, and returns those that callers made about trial content.
func trialLabels(v *shard.View, q *slotRange) (labels []domain.Decision, err error) {
	newest := &logQuery{First: q.First, End: q.End, Before: domain.NewID(0, time.UnixMilli(1<<48-1), 1<<64-1)}
	for _, id := range lastIDs(v, newest, maxReviewedScan, tablePerson) {
		var key shard.Key
		var d domain.Decision
		if v.Get(humanDecisionKey(id), &key) && v.Get(key, &d) && d.Origin() == domain.OriginCaller && d.Ticket.IsZero() {
			labels = append(labels, d)
		}
	}
	return labels, nil
}

// TrialLabels returns the recent decisions of callers' moderators about trial content, newest first. Unlike other human
// decisions, they have no ticket by which training could find them.
func (c Client) TrialLabels(ctx context.Context) (all []domain.Decision, err error) {
	for i := range c.sys.Shards(Name) {
		q := &slotRange{c.firstSlot(i), c.firstSlot(i + 1)}
		some, err := queryConcurrently[[]domain.Decision](ctx, c, q.First, opTrialLabels, q)
		if err != nil {
			return nil, domain.Wrap("moderation.TrialLabels", err)
		}
		all = append(all, some...)
	}
	slices.SortFunc(all, func(a, b domain.Decision) int { return newestFirst(a.ID, b.ID) })
	return all, nil
}
