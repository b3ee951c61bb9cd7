package estimate

import (
	"math"
	"sort"
)

// tail is the probability that a 95% confidence interval leaves on each side.
const tail = 0.025

// zOfTwo is the 98.75th percentile of the standard normal distribution. With it, two comparisons together find a
// difference that does not exist in at most 5% of cases.
const zOfTwo = 2.241403

// A Stratum is a population of known size, of which a simple random sample was examined.
type Stratum struct{ Size, Sampled, Hits int }

// Total estimates the hits in the whole stratum. It reports false if the stratum has members and none was sampled.
//
// The interval inverts the hypergeometric distribution. Unlike a normal approximation, it holds for samples with few or
// no hits, and it shrinks to a point when the sample is the whole stratum.
func (s Stratum) Total() (Interval, bool) {
	if s.Sampled == 0 {
		return Interval{High: float64(s.Size)}, s.Size == 0
	}
	value := float64(s.Hits) * float64(s.Size) / float64(s.Sampled)
	misses := Stratum{s.Size, s.Sampled, s.Sampled - s.Hits}
	return Interval{value, min(float64(s.fewestHits()), value), max(float64(s.Size-misses.fewestHits()), value)}, true
}

// fewestHits returns the lowest total with which a sample of this many hits, or more, is not too unlikely.
func (s Stratum) fewestHits() int {
	return s.Hits + sort.Search(s.Size-s.Sampled, func(unseen int) bool {
		total := s.Hits + unseen
		p := 0.0
		for hits := s.Hits; hits <= min(s.Sampled, total) && p <= tail; hits++ {
			p += math.Exp(logChoose(total, hits) + logChoose(s.Size-total, s.Sampled-hits) - logChoose(s.Size, s.Sampled))
		}
		return p > tail
	})
}

func logChoose(n, k int) float64 {
	logFactorial := func(n int) float64 {
		v, _ := math.Lgamma(float64(n + 1))
		return v
	}
	return logFactorial(n) - logFactorial(k) - logFactorial(n-k)
}

// Exactly returns the interval of a known count.
func Exactly(n int) Interval { return Interval{float64(n), float64(n), float64(n)} }

// Plus adds an independent estimate. The distances to each bound add in quadrature (the method of variance estimates
// recovery), which keeps the asymmetry of intervals near zero.
func (a Interval) Plus(b Interval) Interval {
	value := a.Value + b.Value
	return Interval{value, value - math.Hypot(a.Value-a.Low, b.Value-b.Low),
		value + math.Hypot(a.High-a.Value, b.High-b.Value)}
}

// Minus subtracts an independent estimate.
func (a Interval) Minus(b Interval) Interval { return a.Plus(Interval{-b.Value, -b.High, -b.Low}) }

// Compare returns 1 if the events that a estimates are clearly more frequent than those of b, -1 for the opposite, and
// otherwise 0. Besides the sampling error, it allows for the chance in the events themselves, as McNemar's test does: 3
// events against 1 prove nothing about the future, even if both counts are exact.
func Compare(a, b Interval) int {
	chance := zOfTwo * math.Sqrt(a.Value+b.Value)
	switch difference := a.Minus(b).Plus(Interval{0, -chance, chance}); {
	case difference.Low > 0:
		return 1
	case difference.High < 0:
		return -1
	}
	return 0
}
