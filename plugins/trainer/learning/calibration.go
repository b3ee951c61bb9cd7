package learning

import (
	"math"
	"slices"
)

// A calibration estimates from moderators' answers how likely an unreviewed item with a given score is to be a
// violation. It is a weighted mean of logistic curves.
//
// Decisions from the queue cannot serve: members report violations more often than harmless content with the same
// score, whereas questions are chosen by their scores alone.
type calibration []curve

// steepness is the difference in log-odds between ordinary content and a curve's midpoint.
const steepness = 5

type curve struct {
	midpoint, slope, weight float64
}

func (c curve) at(score float64) float64 {
	return 1 / (1 + math.Exp(c.slope*(c.midpoint-score)))
}

// calibrate weights each plausible curve by the likelihood of the answers. The curves assume that at least half of the
// content is harmless. Each score must come from a model that has not learned from its example.
func calibrate(examples []*Example, scores []float64) calibration {
	const midpoints = 32
	const slips = 0.07 // the share of answers that are assumed to be wrong

	all := slices.Sorted(slices.Values(scores))
	ordinary := quantile(all, 0.3)
	nearest := max(quantile(all, 0.55)-ordinary, 1e-9)
	farthest := max(quantile(all, 1)-ordinary, 2e-9)

	curves := make(calibration, midpoints)
	best := math.Inf(-1)
	for i := range curves {
		distance := nearest * math.Pow(farthest/nearest, float64(i)/(midpoints-1))
		c := curve{midpoint: ordinary + distance, slope: steepness / distance}
		for j, e := range examples {
			if !e.Answered {
				continue
			}
			p := slips + (1-2*slips)*c.at(scores[j])
			if e.Label == Harmless {
				p = 1 - p
			}
			c.weight += math.Log(p)
		}
		c.weight += math.Log(distance) // the prior is uniform, but the midpoints are spaced geometrically
		curves[i] = c
		best = max(best, c.weight)
	}

	total := 0.0
	for i := range curves {
		curves[i].weight = math.Exp(curves[i].weight - best)
		total += curves[i].weight
	}
	for i := range curves {
		curves[i].weight /= total
	}
	return slices.DeleteFunc(curves, func(c curve) bool { return c.weight < 0.003 })
}

// slope returns the log-odds per unit of the score.
func (c calibration) slope() (mean float64) {
	for _, curve := range c {
		mean += curve.weight * curve.slope
	}
	return mean
}

func (c calibration) probability(score float64) (p float64) {
	for _, curve := range c {
		p += curve.weight * curve.at(score)
	}
	return p
}
