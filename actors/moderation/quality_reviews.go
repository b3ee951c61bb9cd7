package moderation

import (
	"context"
	"fmt"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

func (s *service) qualityHandlers() []shard.Handler {
	return []shard.Handler{shard.Query(opQualitySamples, s.openSamples), shard.Query(opQualitySample, oneSample),
		shard.Command(opReviewSample, reviewSample), shard.Command(opDiscardSample, discardSample),
		shard.Query(opCountQuality, s.countQuality)}
}

type qualityQuery struct {
	Query domain.QualityQuery `cbor:"1,keyasint"`
	Slot  domain.Slot         `cbor:"2,keyasint,omitempty"` // any slot of the shard
	ID    domain.ID           `cbor:"3,keyasint,omitzero"`  // the sample, or the one after which a page starts
	Limit int                 `cbor:"4,keyasint,omitempty"`
	Since time.Time           `cbor:"5,keyasint,omitzero"`
}

func errNoSample() error {
	return domain.Errorf(domain.NotFound, "This sample is not available. Someone else may have reviewed it.")
}

// sampleFor returns a sample that a reviewer may review, or has reviewed.
func sampleFor(v *shard.View, q *domain.QualityQuery, id domain.ID) (x storedSample, ok bool) {
	if !v.Get(sampleKey(q.Space, id), &x) || q.Reviewer.IsZero() {
		return x, false
	}
	impartial := q.Reviewer != x.Author && !slices.Contains(x.Involved, q.Reviewer)
	return x, x.Reviewer == q.Reviewer || (x.open(q.At) && impartial)
}

// load adds the content to a sample, and the judgments only if it is reviewed.
func (x *storedSample) load(v *shard.View) domain.QualitySample {
	e, _ := firstEvidence(v, &domain.Decision{Author: x.Author, Subject: x.Subject, Rev: x.Rev})
	out := domain.QualitySample{ID: x.id(), Kind: e.Item.Kind, Item: e.Item, Outside: e.externalSummary()}
	if out.Outside != nil {
		out.Kind = domain.KindText
	}
	if x.Reviewer.IsZero() {
		return out
	}

	var last domain.Decision
	v.Scan(shard.KeyOf(tableDecision, x.Author, x.Subject[:]), func(_ shard.Key, decode func(any)) bool {
		last = domain.Decision{}
		decode(&last)
		return true
	})
	out.Result = &domain.QualityResult{Judgments: x.Judgments, Trial: x.Actions}
	if last.Rev == x.Rev && x.Trial == 0 {
		out.Result.Current = last.Status
	}
	return out
}

func oneSample(v *shard.View, q *qualityQuery) (domain.QualitySample, error) {
	x, ok := sampleFor(v, &q.Query, q.ID)
	if !ok {
		return domain.QualitySample{}, errNoSample()
	}
	return x.load(v), nil
}

func reviewSample(tx *shard.Tx, c *domain.ReviewQualitySample) (none struct{}, err error) {
	x, ok := sampleFor(&tx.View, &domain.QualityQuery{Space: c.Space, Reviewer: c.By.ID, At: tx.At()}, c.ID)
	switch {
	case !ok || !c.By.Moderates(c.Space):
		return none, errNoSample()
	case x.Reviewer.IsZero():
		x.Reviewer = c.By.ID
		x.Judgments.Review = c.Review
		tx.Put(sampleKey(c.Space, c.ID), &x)
		countSample(tx, &x)
		leaveBacklog(tx, c.Space, c.ID)
		if x.Trial != 0 {
			countTrialReview(tx, &x)
		}
	case x.Judgments.Review != c.Review:
		return none, domain.Errorf(domain.Conflict, "You have already reviewed this sample. Your answer is final.")
	}
	return none, nil
}

type discardCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Space       string    `cbor:"2,keyasint,omitempty"`
	ID          domain.ID `cbor:"3,keyasint"`
}

func discardSample(tx *shard.Tx, c *discardCommand) (struct{}, error) {
	deleteSample(tx, c.Space, c.ID)
	return struct{}{}, nil
}

func (s *service) countQuality(v *shard.View, q *qualityQuery) (c domain.QualityCounts, err error) {
	groups := map[string]int{} // index in c.Groups
	for _, bucket := range s.buckets(q.Slot) {
		v.Scan(qualityKey(rowQualitySample, bucket, q.Query.Space), func(_ shard.Key, decode func(any)) bool {
			var x storedSample
			decode(&x)
			if x.open(q.Query.At) {
				c.Open++
			}
			if x.At.Before(q.Since) || x.Trial != 0 {
				return true
			}
			key := fmt.Sprint(x.Judgments)
			i, ok := groups[key]
			if !ok {
				i = len(c.Groups)
				groups[key] = len(c.Groups)
				c.Groups = append(c.Groups, domain.QualityGroup{Judgments: x.Judgments})
			}
			c.Groups[i].Count++
			return true
		})
	}

	c.Full = s.backlogFull(s.backlog(v, q.Query.Space, q.Slot, nil))
	return c, nil
}

var _ domain.QualityService = Client{}

// QualitySample implements domain.QualityService.
func (c Client) QualitySample(ctx context.Context, q domain.QualityQuery, id domain.ID) (domain.QualitySample, error) {
	query := &qualityQuery{Query: q, ID: id}
	return system.Query[domain.QualitySample](ctx, c.sys, Name, id.Slot(), opQualitySample, query)
}

// ReviewQualitySample implements domain.QualityService.
func (c Client) ReviewQualitySample(ctx context.Context, cmd domain.ReviewQualitySample) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, cmd.ID.Slot(), opReviewSample, &cmd)
	return err
}

// DiscardQualitySample implements domain.QualityService.
func (c Client) DiscardQualitySample(ctx context.Context, space string, id domain.ID) error {
	cmd := &discardCommand{Space: space, ID: id}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, id.Slot(), opDiscardSample, cmd)
	return err
}

// CountQuality implements domain.QualityService.
func (c Client) CountQuality(ctx context.Context, space string,
	since, now time.Time) (out domain.QualityCounts, err error) {
	for i := range c.sys.Shards(Name) {
		query := &qualityQuery{Query: domain.QualityQuery{Space: space, At: now}, Slot: c.firstSlot(i), Since: since}
		part, err := queryConcurrently[domain.QualityCounts](ctx, c, query.Slot, opCountQuality, query)
		if err != nil {
			return out, domain.Wrap("moderation.CountQuality", err)
		}
		out.Groups = append(out.Groups, part.Groups...)
		out.Open += part.Open
		out.Full = out.Full || part.Full
	}
	return out, nil
}
