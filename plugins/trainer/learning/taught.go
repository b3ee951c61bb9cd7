package learning

import (
	"cmp"
	"slices"

	"ticketing/domain"
)

const propagationRounds = 5

func countAnswers(examples []*Example, label Label) (n int) {
	for _, e := range examples {
		if e.Answered && e.Label == label {
			n++
		}
	}
	return n
}

// isTaught reports whether there are enough answers of both kinds for a [calibration].
func isTaught(examples []*Example) bool {
	const enough = 5
	return countAnswers(examples, Violation) >= enough && countAnswers(examples, Harmless) >= enough
}

// onlyTaught reports whether the answers are the main evidence: no built-in rule scores the policy, and the answers
// have found more violations than the queue.
func onlyTaught(examples []*Example) bool {
	return 2*countAnswers(examples, Violation) > count(examples, Violation) && !hasBuiltinScores(examples)
}

func hasBuiltinScores(examples []*Example) bool {
	return slices.ContainsFunc(examples, func(e *Example) bool { return e.Score > 0 })
}

// trainPropagation trains the first stage of a taught policy.
func (r *run) trainPropagation() (*linear, []float64, error) {
	p := newPropagation(r.examples, r.words, r.Pause)
	if _, err := p.run(propagationRounds); err != nil {
		return nil, nil, err
	}
	l := p.prune(r.words)
	scores := p.scores()
	if err := r.crossValidateLabels(scores); err != nil {
		return nil, nil, err
	}

	toLogOdds := calibrate(r.examples, scores).slope()
	for f := range l.weights {
		l.weights[f] *= toLogOdds
	}
	l.slope = steepness // the built-in rule's full score lifts ordinary content to even odds
	for i, e := range r.examples {
		scores[i] = scores[i]*toLogOdds + l.slope*e.row().earlier
	}

	r.rankByRisk(scores)
	subtract(r.threshold(scores, r.Share), l, scores)
	return l, scores, nil
}

// crossValidateLabels replaces the scores of the labeled examples. Leaving out an example's vote is not enough, because
// its label returns through the unreviewed examples that it has convinced. So each fold propagates without its labels.
// The folds' scales differ, and an example gets the score that has the same rank.
func (r *run) crossValidateLabels(scores []float64) error {
	scale := slices.Sorted(slices.Values(scores))
	p := newPropagation(slices.Clone(r.examples), r.words, r.Pause)
	for fold := range folds {
		copy(p.examples, r.examples)
		for i := fold; i < len(scores); i += folds {
			p.examples[i] = &Example{features: r.examples[i].features}
		}
		blind, err := p.run(propagationRounds)
		if err != nil {
			return err
		}

		sorted := slices.Sorted(slices.Values(blind))
		for i := fold; i < len(scores); i += folds {
			if r.examples[i].Label != Unreviewed {
				rank, _ := slices.BinarySearch(sorted, blind[i])
				scores[i] = scale[rank]
			}
		}
	}
	return nil
}

// A risk describes holding one recent item.
type risk struct {
	score     float64
	violation float64 // the probability at its score
	mistake   float64 // the probability that this item is harmless, given its label
}

// rankByRisk sets r.risks, and keeps a second stage from learning that probable violations are harmless.
func (r *run) rankByRisk(scores []float64) {
	c := calibrate(r.examples, scores)
	for i, e := range r.examples {
		p := c.probability(scores[i])
		if e.Recent {
			mistake := [...]float64{Unreviewed: 1 - p, Harmless: 1, Violation: 0}[e.Label]
			r.risks = append(r.risks, risk{scores[i], p, mistake})
		}
		if e.Label == Unreviewed {
			r.samples[i].target = p
		}
	}
	slices.SortFunc(r.risks, func(a, b risk) int { return cmp.Compare(b.score, a.score) })
}

// affordableHolds returns how many of the recent items can be held before the expected mistakes exceed a share of the
// harmless ones. It stops earlier where violations become unlikely: at one in ten, with the default share.
func (r *run) affordableHolds(share float64) int {
	const evenShare = 0.002 // at which a hold must be right as often as wrong

	// Above the default, the limit falls faster, so that an operator can also widen a policy whose topic stands apart.
	unlikely := evenShare / (evenShare + share) * min(1, domain.DefaultLearningShare/share)

	allowance := 0.0
	for _, item := range r.risks {
		allowance += share * item.mistake
	}
	for held, item := range r.risks {
		allowance -= item.mistake
		if allowance < 0 || item.violation < unlikely {
			return held
		}
	}
	return len(r.risks)
}

// calibratedThreshold is [run.threshold] for a taught policy. A second stage holds as many items as the first.
func (r *run) calibratedThreshold(scores []float64, share float64) float64 {
	recent := sortedScores(r.examples, scores, func(e *Example) bool { return e.Recent })
	passed := len(recent) - r.affordableHolds(share)
	t := (recent[max(passed-1, 0)] + recent[min(passed, len(recent)-1)]) / 2

	approved := sortedScores(r.examples, scores, func(e *Example) bool { return e.Label == Harmless && !e.Answered })
	return skipApproved(t, scoresOf(r.examples, scores, Violation), approved)
}
