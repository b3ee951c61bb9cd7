package spaces

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"ticketing/api"
	"ticketing/domain"
)

// A simulatedFilter has the probabilities with which it stops a violation and a good item.
type simulatedFilter struct{ recall, falsePositives float64 }

func (f simulatedFilter) decide(r *rand.Rand, violation bool) domain.Action {
	if p := r.Float64(); violation && p < f.recall || !violation && p < f.falsePositives {
		return domain.ActionHold
	}
	return domain.ActionAllow
}

type simulatedTrial struct {
	items, reviews   int
	violations       float64
	rules, incumbent simulatedFilter
}

// run samples as the moderation service does, and reviews some of the samples in random order. truth has the results of
// reviewing every item.
func (s simulatedTrial) run(r *rand.Rand) (report, truth api.TrialReport) {
	type sample struct {
		group     domain.TrialGroup
		violation int
	}
	var seen, all domain.TrialResults
	var samples []sample
	review := func(results *domain.TrialResults, x sample) {
		results.Counts.Groups[x.group].Reviewed++
		results.Counts.Groups[x.group].Violations += x.violation
	}
	for range s.items {
		var x sample
		violation := r.Float64() < s.violations
		if violation {
			x.violation = 1
		}
		x.group = domain.TrialActions{Rules: s.rules.decide(r, violation),
			Incumbent: s.incumbent.decide(r, violation)}.Group()
		seen.Counts.Groups[x.group].Items++
		all.Counts.Groups[x.group].Items++
		if review(&all, x); x.group.Disagreement() || r.IntN(domain.QualityFullRate) < domain.TrialAgreementRate {
			samples = append(samples, x)
		}
	}
	for _, x := range samples[:min(s.reviews, len(samples))] { // the items are independent, so their order is random
		review(&seen, x)
	}
	return trialReport(&seen), trialReport(&all)
}

func estimatesOf(r *api.TrialReport) map[string]*api.TrialEstimate {
	all := map[string]*api.TrialEstimate{"caught": r.MoreViolationsCaught, "stopped": r.MoreGoodItemsStopped}
	for _, g := range r.Groups {
		all[g.StoppedBy+" violations"], all[g.StoppedBy+" good"] = g.Violations, g.GoodItems
	}
	return all
}

// coverage returns the lowest share of runs in which one of the report's intervals contains the truth.
func (s simulatedTrial) coverage(seed uint64) float64 {
	const runs = 300
	r, reported, covered := rand.New(rand.NewPCG(seed, 0)), map[string]float64{}, map[string]float64{}
	for range runs {
		report, truth := s.run(r)
		want := estimatesOf(&truth)
		for name, e := range estimatesOf(&report) {
			if e == nil {
				continue
			}
			if reported[name]++; e.Low <= want[name].Value && want[name].Value <= e.High {
				covered[name]++
			}
		}
	}
	lowest := 1.0
	for name, n := range reported {
		if n >= runs/5 { // a share of fewer runs is mostly noise
			lowest = min(lowest, covered[name]/n)
		}
	}
	return lowest
}

var strongFilter, weakFilter = simulatedFilter{0.9, 0.01}, simulatedFilter{0.5, 0.05}

func TestTrialIntervalsContainTheTruth(t *testing.T) {
	t.Parallel()
	seed, lowest := uint64(0), 1.0
	for _, violations := range []float64{0.002, 0.03, 0.5} {
		for _, size := range [][2]int{{100, 5}, {300, 15}, {2_000, 40}, {5_000, 300}} {
			for _, incumbent := range []simulatedFilter{strongFilter, weakFilter} {
				seed++
				s := simulatedTrial{size[0], size[1], violations, strongFilter, incumbent}
				share := s.coverage(seed)
				if lowest = min(lowest, share); share < 0.92 {
					t.Errorf("%+v, seed %d: an interval contains the truth in %.1f%% of runs", s, seed, 100*share)
				}
			}
		}
	}
	t.Logf("the lowest coverage is %.1f%%", 100*lowest)
}

// The intervals must also be narrow enough to find a real difference, without inventing one.
func TestTrialConclusions(t *testing.T) {
	t.Parallel()
	const seed, runs = 1, 500
	lenient, strict := simulatedFilter{0.5, 0.005}, simulatedFilter{0.95, 0.1}
	for _, tc := range []struct {
		trial simulatedTrial
		want  string
	}{
		{simulatedTrial{3_000, 200, 0.1, strongFilter, weakFilter}, api.TrialRulesBetter},
		{simulatedTrial{3_000, 200, 0.1, weakFilter, strongFilter}, api.TrialIncumbentBetter},
		{simulatedTrial{3_000, 600, 0.1, strict, lenient}, api.TrialRulesStricter},
		{simulatedTrial{3_000, 600, 0.1, lenient, strict}, api.TrialIncumbentStricter},
		{simulatedTrial{3_000, 200, 0.1, weakFilter, weakFilter}, api.TrialNoClearDifference},
		{simulatedTrial{3_000, 3_000, 0.1, weakFilter, weakFilter}, api.TrialNoClearDifference},
		{simulatedTrial{3_000, 15, 0.1, strongFilter, weakFilter}, api.TrialTooLittleData},
		{simulatedTrial{99, 99, 0.5, strongFilter, weakFilter}, api.TrialTooLittleData},
	} {
		t.Run(fmt.Sprint(tc.want, tc.trial.reviews), func(t *testing.T) {
			r, found := rand.New(rand.NewPCG(seed, 0)), map[string]int{}
			for range runs {
				report, _ := tc.trial.run(r)
				found[report.Conclusion]++
			}
			if found[tc.want] < runs*92/100 {
				t.Errorf("seed %d: %v", seed, found)
			}
			t.Log(found)
		})
	}
}

func TestTrialConcludesOnceTheIntervalsAllow(t *testing.T) {
	for _, tc := range []struct {
		rules, incumbent domain.TrialTally
		want             string
	}{
		{domain.TrialTally{Items: 485, Reviewed: 38, Violations: 27}, domain.TrialTally{Items: 20, Reviewed: 2},
			api.TrialRulesStricter},
		{domain.TrialTally{Items: 12, Reviewed: 11}, domain.TrialTally{Items: 12, Reviewed: 11}, api.TrialNoClearDifference},
		// The rules are clearly ahead, but may yet turn out to stop more good items.
		{domain.TrialTally{Items: 485, Reviewed: 12, Violations: 12}, domain.TrialTally{Items: 20, Reviewed: 12},
			api.TrialTooLittleData},
	} {
		groups := [...]domain.TrialTally{{Items: 1_000}, tc.rules, tc.incumbent, {}}
		r := trialReport(&domain.TrialResults{Counts: domain.TrialCounts{Groups: groups}})
		if r.Conclusion != tc.want || (r.ReviewsNeeded > 0) != (tc.want == api.TrialTooLittleData) {
			t.Errorf("%v: %s, and %d reviews are needed", groups, r.Conclusion, r.ReviewsNeeded)
		}
	}
}

// Stopping at the first conclusion must not make one of two equally good filters look better.
func TestEarlyConclusionsAreRarelyWrong(t *testing.T) {
	t.Parallel()
	const seed, runs, items = 1, 300, 200
	r, wrong := rand.New(rand.NewPCG(seed, 0)), 0
	for range runs {
		var results domain.TrialResults
		groups := results.Counts.Groups[domain.StoppedByRules : domain.StoppedByIncumbent+1]
		groups[0].Items, groups[1].Items = items, items
		for n := 0; trialReport(&results).Conclusion == api.TrialTooLittleData; n++ {
			groups[n%2].Reviewed++
			groups[n%2].Violations += r.IntN(2)
		}
		if trialReport(&results).Conclusion != api.TrialNoClearDifference {
			wrong++
		}
	}
	if t.Logf("%d of %d conclusions are wrong", wrong, runs); wrong > runs*6/100 {
		t.Errorf("seed %d: too many", seed)
	}
}
