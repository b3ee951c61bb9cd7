// Package estimate computes proportions and agreement from samples, with 95% confidence intervals.
package estimate

import "math"

// z is the 97.5th percentile of the standard normal distribution.
const z = 1.959964

// An Interval is an estimate with the bounds of its 95% confidence interval.
type Interval struct{ Value, Low, High float64 }

// Events are the sampled events of one kind. An event's weight is the number of events that it stands for, which is the
// inverse of its sampling probability.
type Events struct {
	Count        int
	sum, squares float64 // of the weights
	heaviest     float64
}

// Add records n events of one weight.
func (e *Events) Add(n int, weight float64) {
	e.Count += n
	e.sum += float64(n) * weight
	e.squares += float64(n) * weight * weight
	e.Allow(weight)
}

// Allow records that an event of this weight was possible, whether or not the sample has one.
func (e *Events) Allow(weight float64) { e.heaviest = max(e.heaviest, weight) }

// scale is the weight that equally weighted events would need for the same ratio of variance to sum, after some more
// of the heaviest possible events are added.
func (e *Events) scale(added float64) float64 {
	return (e.squares + added*e.heaviest*e.heaviest) / (e.sum + added*e.heaviest)
}

// Proportion estimates the share of hits among hits and misses. It reports false if there are no events.
//
// With equal weights, the interval is Wilson's. Otherwise, each side's sum is converted to an effective count, and the
// Wilson bound of those counts is converted back. The side that a bound assumes to be underrepresented is scaled toward
// its heaviest possible weight. Without that step, a sample that happens to contain none of the rare, heavy misses
// would give a narrow interval around a value that is far too high.
func Proportion(hits, misses Events) (Interval, bool) {
	if hits.Count+misses.Count == 0 {
		return Interval{}, false
	}
	value := hits.sum / (hits.sum + misses.sum)
	return Interval{value, min(lowerBound(hits, misses), value), max(1-lowerBound(misses, hits), value)}, true
}

func lowerBound(hits, misses Events) float64 {
	if hits.Count == 0 {
		return 0
	}
	if misses.heaviest == 0 {
		misses.Allow(hits.heaviest)
	}
	hitScale := hits.scale(0)
	missScale := misses.scale(z * z)
	a := hits.sum / hitScale
	b := misses.sum / missScale
	low := (a + z*z/2 - z*math.Sqrt(a*b/(a+b)+z*z/4)) / (a + b + z*z)
	return low * hitScale / (low*hitScale + (1-low)*missScale)
}

// A Table counts pairs of binary judgments, indexed by the first rater's and then the second rater's.
type Table [2][2]int

// Pairs returns the number of pairs.
func (t Table) Pairs() int { return t[0][0] + t[0][1] + t[1][0] + t[1][1] }

// Agreement estimates the share of pairs that agree. It reports false if there are no pairs.
func (t Table) Agreement() (Interval, bool) {
	var same, different Events
	same.Add(t[0][0]+t[1][1], 1)
	different.Add(t[0][1]+t[1][0], 1)
	return Proportion(same, different)
}

// Kappa estimates Cohen's kappa. It reports false if a rater always gave the same judgment, because kappa is then 0 or
// undefined however well the raters agree. The bounds are those of [Table.Agreement], with the agreement that is
// expected by chance taken as known.
func (t Table) Kappa() (Interval, bool) {
	n := t.Pairs()
	first := t[1][0] + t[1][1]
	second := t[0][1] + t[1][1]
	if first == 0 || first == n || second == 0 || second == n {
		return Interval{}, false
	}
	chance := float64(first*second+(n-first)*(n-second)) / float64(n*n)
	kappa := func(agreement float64) float64 { return max((agreement-chance)/(1-chance), -1) }
	a, _ := t.Agreement()
	return Interval{kappa(a.Value), kappa(a.Low), kappa(a.High)}, true
}
