package moderation

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Open samples are listed in two parts. First come those that the latest trial needs for its conclusion, in rounds that
// have one sample of each kind of disagreement that lacks reviews. The others follow. Within a group, the choice is
// random and independent of all answers, so its reviews stay a simple random sample.

// reviewOrder shuffles samples for one reviewer. The order thus says nothing about the decisions, and two reviewers
// rarely work on the same sample.
func reviewOrder(reviewer, a, b domain.ID) int {
	return cmp.Or(cmp.Compare(domain.Hash64(reviewer[:], a[:]), domain.Hash64(reviewer[:], b[:])),
		slices.Compare(a[:], b[:]))
}

// A trialCandidate is an open sample of a disagreement.
type trialCandidate struct {
	Trial  int64                `cbor:"1,keyasint"`
	Group  domain.TrialGroup    `cbor:"2,keyasint"`
	Sample domain.QualitySample `cbor:"3,keyasint"`

	round int // the number of reviews that its group has when its turn comes
}

// drawOrder sorts candidates by trial, the latest first, and shuffles those of a trial. It is independent of
// reviewOrder, which would otherwise reveal the groups in a round.
func drawOrder(reviewer domain.ID) func(a, b trialCandidate) int {
	return func(a, b trialCandidate) int {
		x := a.Sample.ID[:]
		y := b.Sample.ID[:]
		return cmp.Or(cmp.Compare(b.Trial, a.Trial),
			cmp.Compare(domain.Hash64([]byte("draw"), x, reviewer[:]), domain.Hash64([]byte("draw"), y, reviewer[:])))
	}
}

// draw returns the candidates of the latest trial that bring each group to [domain.TrialReviews].
func draw(all []trialCandidate, reviewer domain.ID, trials []storedTrial) (drawn []trialCandidate) {
	if len(all) == 0 {
		return nil
	}

	slices.SortFunc(all, drawOrder(reviewer))
	var counts domain.TrialCounts
	for i := range trials {
		if trials[i].Trial == all[0].Trial {
			counts.Add(&trials[i].Counts)
		}
	}

	for _, c := range all {
		if group := &counts.Groups[c.Group]; c.Trial == all[0].Trial && group.Reviewed < domain.TrialReviews {
			c.round = group.Reviewed
			group.Reviewed++
			drawn = append(drawn, c)
		}
	}
	return drawn
}

func isDrawn(drawn []trialCandidate, id domain.ID) bool {
	return slices.ContainsFunc(drawn, func(c trialCandidate) bool { return c.Sample.ID == id })
}

// openSamplesPart is one shard's part of a page. Its first two fields are encoded as in [domain.QualityPage].
type openSamplesPart struct {
	Samples    []domain.QualitySample `cbor:"1,keyasint,omitempty"` // in reviewOrder; candidates do not use up Limit
	Open       int                    `cbor:"2,keyasint,omitempty"`
	Candidates []trialCandidate       `cbor:"4,keyasint,omitempty"`
	Trials     []storedTrial          `cbor:"5,keyasint,omitempty"`
}

func (s *service) openSamples(v *shard.View, q *qualityQuery) (p openSamplesPart, err error) {
	var ids []domain.ID
	for _, bucket := range s.buckets(q.Slot) {
		scanBacklogs(v, q.Query.Space, bucket, func(_ shard.Key, open []domain.ID) { ids = append(ids, open...) })
	}

	open := map[domain.ID]*storedSample{}
	reviewer := q.Query.Reviewer
	for _, id := range ids {
		if x, ok := sampleFor(v, &q.Query, id); ok {
			open[id] = &x
			if x.Actions.Group().Disagreement() {
				p.Candidates = append(p.Candidates,
					trialCandidate{Trial: x.Trial, Group: x.Actions.Group(), Sample: domain.QualitySample{ID: id}})
			}
		}
	}

	s.scanTrials(v, q.Query.Space, q.Slot, func(t *storedTrial) { p.Trials = append(p.Trials, *t) })
	p.Open = len(open)
	p.Candidates = draw(p.Candidates, reviewer, p.Trials)
	for i := range p.Candidates {
		p.Candidates[i].Sample = open[p.Candidates[i].Sample.ID].load(v)
	}

	slices.SortFunc(ids, func(a, b domain.ID) int { return reviewOrder(reviewer, a, b) })
	for left := q.Limit; left > 0 && len(ids) > 0; ids = ids[1:] {
		if id := ids[0]; open[id] != nil && (q.ID.IsZero() || reviewOrder(reviewer, id, q.ID) > 0) {
			p.Samples = append(p.Samples, open[id].load(v))
			if !isDrawn(p.Candidates, id) {
				left--
			}
		}
	}
	return p, nil
}

// A samplePlace is a position in the list. Reviewing in the offered order leaves the places of other samples unchanged.
type samplePlace struct {
	round int // lastRound in the second part
	id    domain.ID
}

const lastRound = domain.TrialReviews

func (p samplePlace) String() string {
	if p.round == lastRound {
		return p.id.String()
	}
	return p.id.String() + "." + strconv.Itoa(p.round)
}

func parseSamplePlace(text string) (p samplePlace, err error) {
	if text == "" {
		return samplePlace{round: -1}, nil
	}
	id, round, inRound := strings.Cut(text, ".")
	p.round = lastRound
	if inRound {
		p.round, err = strconv.Atoi(round)
	}
	return p, cmp.Or(err, p.id.UnmarshalText([]byte(id)))
}

// QualitySamples implements domain.QualityService.
func (c Client) QualitySamples(ctx context.Context, q domain.QualityQuery,
	p domain.Page) (out domain.QualityPage, err error) {
	const op = "moderation.QualitySamples"
	after, err := parseSamplePlace(p.After)
	if err != nil {
		return out, domain.Wrap(op, err)
	}

	var all openSamplesPart
	for i := range c.sys.Shards(Name) {
		query := &qualityQuery{Query: q, Slot: c.firstSlot(i), Limit: p.Limit + 1}
		if after.round == lastRound {
			query.ID = after.id
		}
		part, err := queryConcurrently[openSamplesPart](ctx, c, query.Slot, opQualitySamples, query)
		if err != nil {
			return out, domain.Wrap(op, err)
		}
		all = openSamplesPart{append(all.Samples, part.Samples...), all.Open + part.Open,
			append(all.Candidates, part.Candidates...), append(all.Trials, part.Trials...)}
	}
	return all.page(q.Reviewer, after, p.Limit), nil
}

// page merges the parts of all shards.
func (all *openSamplesPart) page(reviewer domain.ID, after samplePlace, limit int) domain.QualityPage {
	drawn := draw(all.Candidates, reviewer, all.Trials)
	list := drawn
	for _, x := range all.Samples {
		if !isDrawn(drawn, x.ID) {
			list = append(list, trialCandidate{Sample: x, round: lastRound})
		}
	}

	compare := func(c trialCandidate, p samplePlace) int {
		return cmp.Or(cmp.Compare(c.round, p.round), reviewOrder(reviewer, c.Sample.ID, p.id))
	}
	list = slices.DeleteFunc(list, func(c trialCandidate) bool { return compare(c, after) <= 0 })
	slices.SortFunc(list, func(a, b trialCandidate) int { return compare(a, samplePlace{b.round, b.Sample.ID}) })
	out := domain.QualityPage{Open: all.Open}
	if len(list) > limit {
		list = list[:limit]
		out.Next = samplePlace{list[limit-1].round, list[limit-1].Sample.ID}.String()
	}
	for i := range list {
		out.Samples = append(out.Samples, list[i].Sample)
	}
	return out
}
