package learning

import (
	"slices"

	"ticketing/plugins/trainer/spam"
)

// A propagation spreads labels to unreviewed content through the features that they share. Fifty answers contain few of
// a topic's words, and the unreviewed violations contain the rest.
//
// A feature's weight is the smoothed mean of the votes of the examples that have it. Unlike a regression, a mean is not
// misled by violations that count as harmless, and an example's own vote can be left out of its score exactly.
type propagation struct {
	examples []*Example
	votes    []float32 // by example
	tallies  []tally   // by feature
	pause    func() error
}

// A tally has the weight sum × scale.
type tally struct{ sum, scale float32 }

func newPropagation(examples []*Example, words *vocabulary, pause func() error) *propagation {
	const priorVotes = 6

	p := &propagation{
		examples: examples,
		votes:    make([]float32, len(examples)),
		tallies:  make([]tally, spam.NumFeatures),
		pause:    pause,
	}
	for f, n := range words.frequency {
		if n > 1 {
			p.tallies[f].scale = float32(1 / (n + priorVotes))
		}
	}
	return p
}

// run returns the examples' scores. In the first round, only labels vote for the policy. In each later one, so do the
// unreviewed examples that are probably violations.
func (p *propagation) run(rounds int) (scores []float64, _ error) {
	guesses := make([]float64, len(p.examples))
	for round := range rounds {
		if err := p.pause(); err != nil {
			return nil, err
		}
		if round > 0 {
			guesses = guessLabels(p.examples, scores)
		}
		p.vote(guesses)
		scores = p.scores()
	}
	return scores, nil
}

// guessLabels returns a number between 0 (harmless) and 1 (a violation) for each example. Small probabilities become 0,
// because ordinary content would otherwise outvote a rare topic.
func guessLabels(examples []*Example, scores []float64) []float64 {
	const doubt = 0.2

	c := calibrate(examples, scores)
	median := quantile(slices.Sorted(slices.Values(scores)), 0.5)
	guesses := make([]float64, len(scores))
	for i, score := range scores {
		if score > median {
			guesses[i] = min(max((c.probability(score)-doubt)/(1-2*doubt), 0), 1)
		}
	}
	return guesses
}

// vote replaces the tallies. The votes are centered, so that a feature that is equally common everywhere weighs 0.
func (p *propagation) vote(guesses []float64) {
	// A No says little against its words, because it was asked for resembling the violations.
	const yes, no = 2, -0.15

	var sum, total float64
	for i, e := range p.examples {
		vote := [...]float64{Unreviewed: guesses[i], Harmless: no, Violation: yes}[e.Label]
		size := float64(len(e.features)) * e.row().value
		p.votes[i] = float32(vote)
		sum += vote * size
		total += size
	}

	for f := range p.tallies {
		p.tallies[f].sum = 0
	}
	for i, e := range p.examples {
		vote := (p.votes[i] - float32(sum/total)) * float32(e.row().value)
		p.votes[i] = vote
		for _, f := range e.features {
			p.tallies[f].sum += vote
		}
	}
}

// scores scores each example without its own vote.
func (p *propagation) scores() []float64 {
	scores := make([]float64, len(p.examples))
	for i, e := range p.examples {
		own := p.votes[i]
		var sum float32
		for _, f := range e.features {
			t := p.tallies[f]
			sum += (t.sum - own) * t.scale
		}
		scores[i] = float64(sum) * e.row().value
	}
	return scores
}

// prune returns the weights that fit into a model, and drops the other features from later scores.
func (p *propagation) prune(words *vocabulary) *linear {
	l := &linear{weights: make([]float64, len(p.tallies))}
	for f, t := range p.tallies {
		l.weights[f] = float64(t.sum * t.scale)
	}
	words.prune(l)

	for f, weight := range l.weights {
		if weight == 0 {
			p.tallies[f].scale = 0
		}
	}
	return l
}
