package learning

import (
	"fmt"

	"ticketing/domain"
)

const (
	folds       = 4
	maxExamples = 5 // of each kind of change

	// The prior variances of the score of an average text.
	stiff, flexible = 4, 30
)

// Options are the settings of a training run.
type Options struct {
	Share float64 // see [domain.LearningSettings]
	// Embed returns the local model's embedding of an item. It is nil without that model.
	Embed func(*domain.Item) ([]byte, error)
	// Pause is called every few milliseconds. Its error ends the run.
	Pause func() error
}

// Train returns a model and its evaluation. The model has only its stages and its version, and is nil if there are too
// few examples. Of examples with the same text, the first labeled one counts.
func Train(examples []*Example, o Options) (*Model, domain.LearningResult, error) {
	examples = distinct(examples)
	var r domain.LearningResult
	r.Violations.Total, r.Approved.Total = count(examples, Violation), count(examples, Harmless)
	r.Unreviewed.Total = count(examples, Unreviewed)
	switch {
	case r.Violations.Total < domain.MinLearningViolations:
		r.Outcome = domain.LearningTooFewViolations
		return nil, r, nil
	case len(trafficOf(examples, make([]float64, len(examples)))) < domain.MinLearningHarmless:
		r.Outcome = domain.LearningTooFewHarmless
		return nil, r, nil
	}
	training := &run{Options: o, examples: examples, samples: samplesOf(examples), words: vocabularyOf(examples)}
	m, margins, err := training.trainStages()
	if err != nil {
		return nil, r, err
	}
	m.Version = fmt.Sprintf("%012x", domain.Hash64(fmt.Append(nil, m.Ngrams, m.Embedding))>>16)
	r.Version = m.Version
	r.LocalModel = m.Embedding != nil
	r.Outcome = domain.LearningNoGain
	compare(&r, examples, margins)
	if passesGate(examples, margins) {
		r.Better = true
		r.Outcome = domain.LearningBetter
	}
	r.Fewer, r.More = training.alternatives(margins)
	r.Groups, err = heldGroups(m, o)
	return m, r, err
}

// A run is the training of one model. Each example has a sample with the same index.
type run struct {
	Options
	examples []*Example
	samples  []sample
	words    *vocabulary
	hidden   float64 // see hiddenViolations
	risks    []risk  // highest score first; nil unless the first stage is a propagation
}

// trainStages also returns the margin of each example, from a model that has not seen it.
func (r *run) trainStages() (*Model, []float64, error) {
	first, margins, err := r.trainFirstStage()
	if err != nil {
		return nil, nil, err
	}
	m := &Model{Ngrams: first.encode()}
	if r.Embed == nil {
		return m, margins, nil
	}

	second, refined, err := r.trainEmbedding(margins)
	if err == nil && benefit(r.examples, refined) > benefit(r.examples, margins) {
		m.Embedding = second
		margins = refined
	}
	return m, margins, err
}

// trainFirstStage uses a propagation for answers and a regression for decisions. With both kinds of evidence, or with a
// built-in rule, the two compete.
func (r *run) trainFirstStage() (*linear, []float64, error) {
	if !isTaught(r.examples) {
		return r.trainRegression()
	}
	rival := *r
	l, margins, err := r.trainPropagation()
	if err != nil || onlyTaught(r.examples) {
		return l, margins, err
	}

	rival.samples = samplesOf(r.examples)
	other, theirs, err := rival.trainRegression()
	if err != nil {
		return nil, nil, err
	}
	if benefit(r.examples, theirs) > benefit(r.examples, margins) {
		*r = rival
		return other, theirs, nil
	}
	return l, margins, nil
}

// trainRegression starts with a stiff model, which finds the unreviewed violations that must not count as harmless.
// Another then competes with a flexible one, which learns finer distinctions, but also more from wrong decisions.
func (r *run) trainRegression() (*linear, []float64, error) {
	probe := r.words.prior(stiff)
	probe.question = 0 // it would spread ordinary scores, by which hiddenViolations measures
	_, margins, err := r.trainNgrams(probe)
	if err != nil {
		return nil, nil, err
	}
	r.dropHidden(margins)
	first, margins, err := r.trainNgrams(r.words.prior(stiff))
	if err != nil {
		return nil, nil, err
	}
	other, theirs, err := r.trainNgrams(r.words.prior(flexible))
	if err != nil {
		return nil, nil, err
	}
	if benefit(r.examples, theirs) > benefit(r.examples, margins) {
		return other, theirs, nil
	}
	return first, margins, nil
}

func (r *run) trainNgrams(prior *linear) (*linear, []float64, error) {
	const builtinSlope = 2 // the prior trusts the built-in rule somewhat
	weights := make([]float64, len(prior.weights))
	l, margins, err := crossValidate(r.samples, func(part []sample) (*linear, error) {
		l, err := fitInto(weights, part, builtinSlope, prior, r.Pause)
		if err == nil {
			r.words.prune(l)
		}
		return l, err
	})
	if err == nil {
		subtract(r.threshold(margins, r.Share), l, margins)
	}
	return l, margins, err
}

// dropHidden stops learning from the unreviewed items that are probably violations.
func (r *run) dropHidden(scores []float64) {
	if r.hidden = hiddenViolations(r.examples, scores); r.hidden < 1 {
		return
	}
	unreviewed := scoresOf(r.examples, scores, Unreviewed)
	for i, e := range r.examples {
		if e.Label == Unreviewed && float64(len(above(unreviewed, scores[i]))) < r.hidden {
			r.samples[i].weight = 0
		}
	}
}

// crossValidate returns a model of all samples, and each sample's score from a model without its fold. Each call
// of train may overwrite the previous model, and must not retain the samples.
func crossValidate(samples []sample, train func([]sample) (*linear, error)) (*linear, []float64, error) {
	scores := make([]float64, len(samples))
	part := make([]sample, 0, len(samples))
	for fold := 0; ; fold++ {
		part = part[:0]
		for i, s := range samples {
			if i%folds != fold && s.weight > 0 {
				part = append(part, s)
			}
		}
		l, err := train(part)
		if err != nil || fold == folds {
			return l, scores, err
		}
		for i := fold; i < len(samples); i += folds {
			scores[i] = l.score(samples[i].row)
		}
	}
}

// subtract turns scores into margins.
func subtract(threshold float64, l *linear, scores []float64) {
	l.bias -= threshold
	for i := range scores {
		scores[i] -= threshold
	}
}

// compare counts what the model would change, and keeps a pseudorandom sample of it.
func compare(r *domain.LearningResult, examples []*Example, margins []float64) {
	changes := [...]*domain.LearningChange{Unreviewed: &r.Unreviewed, Harmless: &r.Approved, Violation: &r.Violations}
	for i, e := range examples {
		c := changes[e.Label]
		n := &c.Held
		items := &c.HeldItems
		if e.Stopped {
			n = &c.Released
			items = &c.ReleasedItems
		}
		if e.stoppedWith(margins[i]) != e.Stopped {
			*n++
			if *n <= maxExamples {
				*items = append(*items, domain.LearningItem{Decision: e.ID})
			}
		}
	}
}
