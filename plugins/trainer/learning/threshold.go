package learning

import (
	"math"
	"slices"
	"sort"
)

// scoresOf returns the scores of some examples, in ascending order.
func scoresOf(examples []*Example, scores []float64, keep func(*Example) bool) (out []float64) {
	for i, e := range examples {
		if keep(e) {
			out = append(out, scores[i])
		}
	}
	slices.Sort(out)
	return out
}

// trafficOf returns the sorted scores of the recent content that is not known to be a violation.
func trafficOf(examples []*Example, scores []float64) []float64 {
	return scoresOf(examples, scores, func(e *Example) bool { return e.Recent && e.Label != Violation })
}

func quantile(sorted []float64, q float64) float64 {
	return sorted[min(int(q*float64(len(sorted))), len(sorted)-1)]
}

// above returns the scores that exceed a threshold.
func above(sorted []float64, t float64) []float64 {
	return sorted[sort.Search(len(sorted), func(i int) bool { return sorted[i] > t }):]
}

// threshold returns the score above which at most a share of the harmless traffic is expected.
func threshold(examples []*Example, scores []float64, share float64) float64 {
	traffic := trafficOf(examples, scores)
	violations := scoresOf(examples, scores, func(e *Example) bool { return e.Label == Violation })
	hidden := hiddenViolations(examples, scores, violations, traffic)
	budget := share * (float64(len(traffic)) - hidden)
	t := traffic[len(traffic)-1]
	for i, score := range slices.Backward(traffic) {
		recall := float64(len(above(violations, score))) / float64(len(violations))
		if float64(len(traffic)-1-i)-hidden*recall <= budget {
			t = score
		}
	}
	// Spend less of the budget where that loses almost nothing, so that related but harmless topics pass.
	if found := above(violations, t); len(found) > 0 {
		t += (quantile(found, 0.1) - t) * 0.33
	}
	return t
}

// hiddenViolations estimates how many unreviewed items are violations. Before a policy is enforced, they can exceed the
// whole budget, and would push the threshold into their midst. Half of them should score above the median of the known
// violations. That estimate counts only as far as nothing harmless scores so high: the median must be far from ordinary
// traffic, and moderators must have approved little above it.
func hiddenViolations(examples []*Example, scores, violations, traffic []float64) float64 {
	median, ordinary := quantile(violations, 0.5), quantile(traffic, 0.5)
	var high [Violation + 1]float64
	for i, e := range examples {
		if scores[i] >= median && (e.Recent || e.Label != Unreviewed) {
			high[e.Label]++
		}
	}
	ramp := func(x, from, to float64) float64 { return min(max((x-from)/(to-from), 0), 1) }
	deviations := (median - ordinary) / max(ordinary-quantile(traffic, 0.16), 0.1)
	upheld := high[Violation] / (high[Violation] + high[Harmless])
	return min(2*high[Unreviewed], float64(len(traffic))/3) * ramp(deviations, 2, 5) * ramp(upheld, 0.5, 0.75)
}

// weightOf returns how many violations a known one stands for. Moderators see everything that the rules hold, but only
// about a third of the violations that they publish, so the queue flatters the rules that filled it.
func weightOf(e *Example) float64 {
	switch {
	case e.Label != Violation:
		return 0
	case e.Published:
		return 3
	}
	return 1
}

func found(examples []*Example, margins []float64) (sum float64) {
	for i, e := range examples {
		if margins[i] > 0 {
			sum += weightOf(e)
		}
	}
	return sum
}

// passesGate reports whether the model finds more violations than the built-in rule would with as many holds, by more
// than the standard error, and whether it tells moderators' rejections from their approvals better than chance.
func passesGate(examples []*Example, margins []float64) bool {
	builtin := make([]float64, len(examples))
	for i, e := range examples {
		builtin[i] = float64(e.Score) + float64(e.hash>>40)/(1<<24) // breaks ties at random
	}
	traffic := trafficOf(examples, builtin)
	equal := traffic[max(len(traffic)-1-len(above(trafficOf(examples, margins), 0)), 0)]
	var sum, squares float64
	var held [Violation + 1]float64
	for i, e := range examples {
		ours, theirs := margins[i] > 0, builtin[i] > equal
		if ours {
			held[e.Label]++
		}
		if w := weightOf(e); ours != theirs {
			sum, squares = sum+math.Copysign(w, margins[i]), squares+w*w
		}
	}
	consistent := held[Violation] >= 8+4*held[Harmless] || rankSum(examples, margins) > 2
	return sum > math.Sqrt(squares) && held[Violation] >= 5 && consistent
}

// rankSum returns the z-score of a Mann-Whitney test that violations score higher than approved content. A model can
// learn from random decisions what the queue looks like, but not that.
func rankSum(examples []*Example, scores []float64) float64 {
	violations := scoresOf(examples, scores, func(e *Example) bool { return e.Label == Violation })
	approved := scoresOf(examples, scores, func(e *Example) bool { return e.Label == Harmless })
	m, n, u := float64(len(violations)), float64(len(approved)), 0.0
	for _, score := range approved {
		u += float64(len(above(violations, score)))
	}
	return (u - m*n/2) / math.Sqrt(max(m*n*(m+n+1)/12, 1))
}
