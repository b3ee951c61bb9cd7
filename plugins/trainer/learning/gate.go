package learning

import "math"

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

// benefit is the weight of the violations that a model holds, less the approved items that it holds.
func benefit(examples []*Example, margins []float64) (sum float64) {
	for i, e := range examples {
		if margins[i] > 0 && e.Label == Harmless {
			sum--
		} else if margins[i] > 0 {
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
		ours := margins[i] > 0
		theirs := builtin[i] > equal
		if ours {
			held[e.Label]++
		}
		w := weightOf(e)
		if ours != theirs {
			sum += math.Copysign(w, margins[i])
			squares += w * w
		}
	}
	consistent := held[Violation] >= 8+4*held[Harmless] || rankSum(examples, margins) > 2
	if isTaught(examples) {
		// Even a random Yes leads to questions about similar items, whose answers then raise its score.
		consistent = rankSum(examples, margins) > 3
	}
	return sum > math.Sqrt(squares) && held[Violation] >= 5 && consistent
}

// rankSum returns the z-score of a Mann-Whitney test that violations score higher than approved content. A model can
// learn from random decisions what the queue looks like, but not that.
func rankSum(examples []*Example, scores []float64) float64 {
	violations := scoresOf(examples, scores, Violation)
	approved := scoresOf(examples, scores, Harmless)
	m := float64(len(violations))
	n := float64(len(approved))
	u := 0.0
	for _, score := range approved {
		u += float64(len(above(violations, score)))
	}
	return (u - m*n/2) / math.Sqrt(max(m*n*(m+n+1)/12, 1))
}
