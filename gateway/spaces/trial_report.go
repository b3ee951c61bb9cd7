package spaces

import (
	"maps"
	"math"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/estimate"
)

const (
	minTrialItems    = 100 // for a conclusion
	maxEarlierTrials = 20  // in one report
)

var trialGroups = []struct {
	group domain.TrialGroup
	name  string
}{{domain.StoppedByRules, "rules"}, {domain.StoppedByIncumbent, "incumbent"}, {domain.StoppedByBoth, "both"},
	{domain.StoppedByNeither, "neither"}}

// groupEstimate splits a group's items. Each group is a stratum: its reviews stand for all of its items, whatever share
// of them was sampled and reviewed.
type groupEstimate struct {
	violations, good estimate.Interval
	known            bool
}

func estimateGroup(t domain.TrialTally) (e groupEstimate) {
	e.violations, e.known = estimate.Stratum{Size: t.Items, Sampled: t.Reviewed, Hits: t.Violations}.Total()
	e.good = estimate.Exactly(t.Items).Minus(e.violations)
	return e
}

// trialReport computes the part of a report that follows from the stored results.
func trialReport(results *domain.TrialResults) api.TrialReport {
	counts := &results.Counts
	r := api.TrialReport{
		Open:       results.Open,
		Uncompared: counts.Uncompared,
		Skipped:    counts.Skipped,
		Conclusion: api.TrialTooLittleData,
		Earlier:    earlierTrials(results.Earlier),
	}
	reviewed := 0 // disagreements
	var estimates [len(counts.Groups)]groupEstimate
	for _, g := range trialGroups {
		t := counts.Groups[g.group]
		out := api.TrialGroup{
			StoppedBy: g.name,
			Items:     t.Items,
			Reviewed:  t.Reviewed,
			Examples:  trialExamples(results.Examples, g.group),
		}
		e := estimateGroup(t)
		estimates[g.group] = e
		if e.known {
			out.Violations, out.GoodItems = wholeItems(e.violations), wholeItems(e.good)
		}
		r.Groups, r.Items, r.Reviewed = append(r.Groups, out), r.Items+t.Items, r.Reviewed+t.Reviewed
		if g.group.Disagreement() {
			r.Disagreements += t.Items
			reviewed += t.Reviewed
			r.ReviewsNeeded += max(min(t.Items, domain.TrialReviews)-t.Reviewed, 0)
		}
	}
	r.ItemsNeeded = max(minTrialItems-r.Items, 0)
	// The items on which the filters agree cancel out.
	if ours, theirs := estimates[domain.StoppedByRules], estimates[domain.StoppedByIncumbent]; ours.known && theirs.known {
		r.MoreViolationsCaught = wholeItems(ours.violations.Minus(theirs.violations))
		r.MoreGoodItemsStopped = wholeItems(ours.good.Minus(theirs.good))
		if reviewed >= domain.TrialReviews && isSettled(ours, theirs) { // fewer would give very rough differences
			r.ReviewsNeeded = 0
		}
		if r.ItemsNeeded+r.ReviewsNeeded == 0 {
			r.Conclusion = conclusion(ours, theirs)
		}
	}
	return r
}

// conclusion compares the items that only the rules stopped with those that only the incumbent stopped.
func conclusion(ours, theirs groupEstimate) string {
	caught := estimate.Compare(ours.violations, theirs.violations)
	stopped := estimate.Compare(ours.good, theirs.good)
	switch {
	case caught > 0 && stopped > 0:
		return api.TrialRulesStricter
	case caught < 0 && stopped < 0:
		return api.TrialIncumbentStricter
	case better(ours, theirs):
		return api.TrialRulesBetter
	case better(theirs, ours):
		return api.TrialIncumbentBetter
	}
	return api.TrialNoClearDifference
}

// isSettled reports whether the conclusion is the same at all bounds of the intervals, so that further reviews are
// unlikely to change it.
func isSettled(ours, theirs groupEstimate) bool {
	bounds := func(e groupEstimate) [2]groupEstimate {
		exactly := func(n float64) estimate.Interval { return estimate.Interval{Value: n, Low: n, High: n} }
		return [2]groupEstimate{{violations: exactly(e.violations.Low), good: exactly(e.good.High)},
			{violations: exactly(e.violations.High), good: exactly(e.good.Low)}}
	}
	want := conclusion(ours, theirs)
	for _, a := range bounds(ours) {
		for _, b := range bounds(theirs) {
			if conclusion(a, b) != want {
				return false
			}
		}
	}
	return true
}

// better reports whether a filter is clearly ahead in one respect, and cannot be behind by as much in the other.
func better(a, b groupEstimate) bool {
	caught := a.violations.Minus(b.violations)
	spared := b.good.Minus(a.good)
	outweighs := func(gain, other estimate.Interval) bool { return gain.Low+other.Low > 0 }
	return (estimate.Compare(a.violations, b.violations) > 0 && outweighs(caught, spared)) ||
		(estimate.Compare(b.good, a.good) > 0 && outweighs(spared, caught))
}

// wholeItems rounds an estimate. The bounds are rounded outward, except for floating-point error.
func wholeItems(in estimate.Interval) *api.TrialEstimate {
	const noise = 1e-6
	return &api.TrialEstimate{
		Value: int(math.Round(in.Value)),
		Low:   int(math.Floor(in.Low + noise)),
		High:  int(math.Ceil(in.High - noise)),
	}
}

func trialExamples(all []domain.TrialExample, group domain.TrialGroup) (examples []api.TrialExample) {
	for _, e := range all {
		if e.Actions.Group() == group {
			examples = append(examples, api.TrialExample{Text: e.Excerpt, Violation: e.Violation, Rules: e.StoppedBy})
		}
	}
	return examples
}

func earlierTrials(items map[int64]int) (latest []api.EarlierTrial) {
	ids := slices.Sorted(maps.Keys(items))
	for _, id := range slices.Backward(ids[max(len(ids)-maxEarlierTrials, 0):]) {
		latest = append(latest, api.EarlierTrial{ID: id, StartedAt: time.UnixMilli(id).UTC(), Items: items[id]})
	}
	return latest
}
