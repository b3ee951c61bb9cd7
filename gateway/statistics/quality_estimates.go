package statistics

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/estimate"
)

// An estimate is sufficient if it has minReviews, and its interval is at most maxWidth wide.
const (
	minReviews = 10
	maxWidth   = 0.5
)

// confusion compares a rule with the reviews. A positive is content that the rule stopped.
type confusion struct{ truePositives, falsePositives, falseNegatives estimate.Events }

// addStopped adds a group that the rule stopped. Without a review, it only shows which weights are possible.
func (m *confusion) addStopped(g *domain.QualityGroup, weight float64) {
	m.truePositives.Allow(weight)
	m.falsePositives.Allow(weight)
	switch g.Judgments.Review {
	case domain.Rejected:
		m.truePositives.Add(g.Count, weight)
	case domain.Approved:
		m.falsePositives.Add(g.Count, weight)
	}
}

func (m *confusion) addPassed(g *domain.QualityGroup, weight float64) {
	m.falseNegatives.Allow(weight)
	if g.Judgments.Review == domain.Rejected {
		m.falseNegatives.Add(g.Count, weight)
	}
}

// ruleName identifies a plugin, a named rule within it or, if zero, the automatic decision as a whole.
type ruleName struct{ rule, name string }

// weigher returns the function that tells how many decisions a sample stands for. That is the inverse of the rate at
// which it was drawn, raised to cover the samples of the same status that have no review. Those are not missing at
// random: for example, moderators cannot review the held content that they decided themselves.
func weigher(groups []domain.QualityGroup) func(*domain.QualityJudgments) float64 {
	drawn := map[domain.Status]float64{}
	reviewed := map[domain.Status]float64{}
	inverse := func(j *domain.QualityJudgments) float64 { return domain.QualityFullRate / float64(j.Rate) }
	for i := range groups {
		if j := &groups[i].Judgments; j.Automatic != 0 {
			weight := float64(groups[i].Count) * inverse(j)
			drawn[j.Automatic] += weight
			if j.Review != 0 {
				reviewed[j.Automatic] += weight
			}
		}
	}
	return func(j *domain.QualityJudgments) float64 {
		if reviewed[j.Automatic] == 0 { // the first review would stand for all of them
			return drawn[j.Automatic]
		}
		return inverse(j) * drawn[j.Automatic] / reviewed[j.Automatic]
	}
}

// confusions compares every rule with the reviews. heaviest is the largest weight of allowed content, or 0.
func confusions(groups []domain.QualityGroup) (all map[ruleName]*confusion, heaviest float64) {
	all = map[ruleName]*confusion{{}: {}}
	of := func(rule, name string) *confusion {
		key := ruleName{rule, name}
		if all[key] == nil {
			all[key] = &confusion{}
		}
		return all[key]
	}
	weigh := weigher(groups)
	for i := range groups {
		g := &groups[i]
		j := &groups[i].Judgments
		if j.Automatic == 0 {
			continue
		}
		weight := weigh(j)
		if j.Automatic == domain.Approved {
			of("", "").addPassed(g, weight)
			heaviest = max(heaviest, weight)
		} else {
			of("", "").addStopped(g, weight)
		}
		for _, rule := range j.StoppedBy {
			of(rule, "").addStopped(g, weight)
		}
		for rule, name := range j.Named {
			if name != "" {
				of(rule, name).addStopped(g, weight)
			}
		}
		for _, rule := range j.PassedBy {
			of(rule, "").addPassed(g, weight)
		}
	}
	return all, heaviest
}

// accuracies returns the overall accuracy, followed by that of each rule.
func accuracies(groups []domain.QualityGroup) (all []api.QualityAccuracy) {
	byRule, heaviest := confusions(groups)
	for _, key := range slices.SortedFunc(maps.Keys(byRule), func(a, b ruleName) int {
		return cmp.Or(cmp.Compare(a.rule, b.rule), cmp.Compare(a.name, b.name))
	}) {
		m := byRule[key]
		a := api.QualityAccuracy{
			Rule:      key.rule,
			Name:      key.name,
			Precision: proportion(m.truePositives, m.falsePositives),
		}
		if key.name == "" && heaviest > 0 { // without allowed content in the sample, misses are unknown
			m.falseNegatives.Allow(heaviest)
			a.Recall = proportion(m.truePositives, m.falseNegatives)
		}
		all = append(all, a)
	}
	return all
}

func proportion(hits, misses estimate.Events) *api.QualityEstimate {
	if in, ok := estimate.Proportion(hits, misses); ok {
		return estimateOf(in, hits.Count+misses.Count)
	}
	return nil
}

func estimateOf(in estimate.Interval, reviews int) *api.QualityEstimate {
	round := func(f float64) float64 { return math.Round(f*10_000) / 10_000 }
	return &api.QualityEstimate{
		Value:      round(in.Value),
		Low:        round(in.Low),
		High:       round(in.High),
		Reviews:    reviews,
		Sufficient: reviews >= minReviews && in.High-in.Low <= maxWidth,
	}
}

// agreements returns the agreement of all moderators, followed by that of each one, without names.
func agreements(groups []domain.QualityGroup) (all []api.QualityAgreement) {
	tables := map[domain.ID]estimate.Table{{}: {}}
	index := map[domain.Status]int{domain.Approved: 0, domain.Rejected: 1}
	for i := range groups {
		if j := &groups[i].Judgments; j.Human != 0 && j.Review != 0 {
			for _, id := range []domain.ID{{}, j.Moderator} {
				t := tables[id]
				t[index[j.Human]][index[j.Review]] += groups[i].Count
				tables[id] = t
			}
		}
	}
	byID := func(a, b domain.ID) int { return slices.Compare(a[:], b[:]) }
	for _, id := range slices.SortedFunc(maps.Keys(tables), byID) {
		var a api.QualityAgreement
		t := tables[id]
		if !id.IsZero() {
			a.Moderator = &domain.Author{ID: id}
		}
		if in, ok := t.Agreement(); ok {
			a.Share = estimateOf(in, t.Pairs())
		}
		if in, ok := t.Kappa(); ok {
			a.Kappa = estimateOf(in, t.Pairs())
		}
		all = append(all, a)
	}
	return all
}

// qualityOf computes the statistics, except for the moderators' names.
func qualityOf(counts domain.QualityCounts) api.QualityStatistics {
	rules := accuracies(counts.Groups)
	moderators := agreements(counts.Groups)
	s := api.QualityStatistics{
		Open:        counts.Open,
		BacklogFull: counts.Full,
		Overall:     rules[0],
		Rules:       rules[1:],
		Agreement:   moderators[0],
		Moderators:  moderators[1:],
	}
	for _, g := range counts.Groups {
		s.Sampled += g.Count
		if g.Judgments.Review != 0 {
			s.Reviewed += g.Count
		}
	}
	return s
}
