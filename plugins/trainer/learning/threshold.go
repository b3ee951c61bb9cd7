package learning

import (
	"slices"
	"sort"
)

// scoresOf returns the sorted scores of the examples with a label.
func scoresOf(examples []*Example, scores []float64, label Label) []float64 {
	return sortedScores(examples, scores, func(e *Example) bool { return e.Label == label })
}

// sortedScores returns the scores of some examples, in ascending order.
func sortedScores(examples []*Example, scores []float64, keep func(*Example) bool) (out []float64) {
	for i, e := range examples {
		if keep(e) {
			out = append(out, scores[i])
		}
	}
	slices.Sort(out)
	return out
}

// trafficOf returns the sorted scores of the recent content that is not known to be a violation. Of the content that
// waits for review, it has the lowest scores, in the proportion in which moderators approve holds. Otherwise a backlog
// of correct holds would push the threshold above them.
func trafficOf(examples []*Example, scores []float64) []float64 {
	waits := func(e *Example) bool { return e.Waiting && e.Label == Unreviewed }
	var decided [Violation + 1]int
	for _, e := range examples {
		if !e.Published && !e.Premoderated {
			decided[e.Label]++
		}
	}
	waiting := sortedScores(examples, scores, func(e *Example) bool { return e.Recent && waits(e) })
	waiting = waiting[:len(waiting)*decided[Harmless]/(decided[Harmless]+decided[Violation]+1)]
	others := sortedScores(examples, scores, func(e *Example) bool { return e.Recent && e.Label != Violation && !waits(e) })
	return slices.Sorted(slices.Values(append(others, waiting...)))
}

func quantile(sorted []float64, q float64) float64 {
	return sorted[min(int(q*float64(len(sorted))), len(sorted)-1)]
}

// above returns the scores that exceed a threshold.
func above(sorted []float64, t float64) []float64 {
	return sorted[sort.Search(len(sorted), func(i int) bool { return sorted[i] > t }):]
}

// threshold returns the score above which at most a share of the harmless traffic is expected.
func (r *run) threshold(scores []float64, share float64) float64 {
	if r.risks != nil {
		return r.calibratedThreshold(scores, share)
	}

	traffic := trafficOf(r.examples, scores)
	violations := scoresOf(r.examples, scores, Violation)
	budget := share * (float64(len(traffic)) - r.hidden)
	dismissed := sortedScores(r.examples, scores, func(e *Example) bool { return e.Label == Harmless && e.Published })
	t := traffic[len(traffic)-1]
	for i, score := range slices.Backward(traffic) {
		found := float64(len(above(violations, score)))
		// Many dismissed reports get the same share, with room for violations that were approved by mistake.
		fair := len(dismissed) < 50 || float64(len(above(dismissed, score))) <= share*float64(len(dismissed))+found/5
		if fair && float64(len(traffic)-1-i)-r.hidden*found/float64(len(violations)) <= budget {
			t = score
		}
	}
	t = skipApproved(t, violations, scoresOf(r.examples, scores, Harmless))
	// Move a third of the way toward the violations. A distinct topic gives up its faintest ones for that, so that
	// related but harmless content passes. Spam and abuse, which have a built-in rule, give up none.
	found := above(violations, t)
	faintest := 0.1
	if hasBuiltinScores(r.examples) {
		faintest = 0
	}
	if len(found) > len(violations)/2 {
		t += (quantile(found, faintest) - t) / 3
	}
	return t
}

// skipApproved raises a threshold past the scores at which moderators approve more than three items in four. Otherwise
// the whole budget would go to a topic that is reported often, because a few of those reports are upheld by mistake.
func skipApproved(t float64, violations, approved []float64) float64 {
	worth := func(t float64) int { return 3*len(above(violations, t)) - len(above(approved, t)) }
	for _, score := range above(approved, t) {
		if worth(score) > worth(t) {
			t = score
		}
	}
	return t
}

// hiddenViolations estimates how many unreviewed items are violations. Before a policy is enforced, they can exceed the
// whole budget, and would push the threshold into their midst. Half of them should score above the median of the known
// violations. That estimate counts only as far as nothing harmless scores so high: the median must be far from ordinary
// traffic, and moderators must have approved little above it.
func hiddenViolations(examples []*Example, scores []float64) float64 {
	traffic := trafficOf(examples, scores)
	violations := scoresOf(examples, scores, Violation)
	median := quantile(violations, 0.5)
	ordinary := quantile(traffic, 0.5)
	var high [Violation + 1]float64
	for i, e := range examples {
		if scores[i] >= median && ((e.Recent && !e.Waiting) || e.Label != Unreviewed) {
			high[e.Label]++
		}
	}
	ramp := func(x, from, to float64) float64 { return min(max((x-from)/(to-from), 0), 1) }
	deviations := (median - ordinary) / max(ordinary-quantile(traffic, 0.16), 0.01)
	upheld := high[Violation] / (high[Violation] + high[Harmless])
	return min(2*high[Unreviewed], float64(len(traffic))/3) * ramp(deviations, 2, 5) * ramp(upheld, 0.5, 0.75)
}
