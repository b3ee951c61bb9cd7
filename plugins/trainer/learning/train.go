package learning

import (
	"fmt"
	"math"
	"slices"

	"ticketing/domain"
)

const (
	folds       = 4
	maxExamples = 5 // of each kind of change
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
	switch r.Unreviewed.Total = count(examples, Unreviewed); {
	case r.Violations.Total < domain.MinLearningViolations:
		r.Outcome = domain.LearningTooFewViolations
		return nil, r, nil
	case len(trafficOf(examples, make([]float64, len(examples)))) < domain.MinLearningHarmless:
		r.Outcome = domain.LearningTooFewHarmless
		return nil, r, nil
	}
	m, margins, err := o.trainStages(examples)
	if err != nil {
		return nil, r, err
	}
	m.Version = fmt.Sprintf("%012x", domain.Hash64(fmt.Append(nil, m.Ngrams, m.Embedding))>>16)
	r.Version, r.LocalModel, r.Outcome = m.Version, m.Embedding != nil, domain.LearningNoGain
	if compare(&r, examples, margins); passesGate(examples, margins) {
		r.Better, r.Outcome = true, domain.LearningBetter
	}
	r.Groups, err = heldGroups(m, o)
	return m, r, err
}

// trainStages also returns the margin of each example, from a model that has not seen it.
func (o Options) trainStages(examples []*Example) (*Model, []float64, error) {
	const builtinSlope = 2 // the prior trusts the built-in rule somewhat
	v := vocabularyOf(examples)
	first, margins, err := crossValidate(samplesOf(examples), func(part []sample) (*linear, error) {
		l, err := fit(part, builtinSlope, &v.variance, o.Pause)
		if err == nil {
			v.prune(l)
		}
		return l, err
	})
	if err != nil {
		return nil, nil, err
	}
	v.prune(first)
	subtract(threshold(examples, margins, o.Share), first, margins)
	m := &Model{Ngrams: first.encode()}
	if o.Embed == nil {
		return m, margins, nil
	}
	second, refined, err := o.trainEmbedding(examples, margins)
	if err == nil && found(examples, refined) > found(examples, margins) {
		m.Embedding, margins = second, refined
	}
	return m, margins, err
}

// crossValidate trains one model without each fold. It returns their mean, and each sample's score from the model that
// has not seen it.
func crossValidate(samples []sample, train func([]sample) (*linear, error)) (mean *linear, scores []float64, _ error) {
	scores = make([]float64, len(samples))
	for fold := range folds {
		var part []sample
		for i, s := range samples {
			if i%folds != fold && s.weight > 0 {
				part = append(part, s)
			}
		}
		l, err := train(part)
		if err != nil {
			return nil, nil, err
		}
		for i := fold; i < len(samples); i += folds {
			scores[i] = l.score(samples[i].row)
		}
		if mean == nil {
			mean = &linear{weights: make([]float64, len(l.weights))}
		}
		mean.add(l, 1.0/folds)
	}
	return mean, scores, nil
}

// subtract turns scores into margins.
func subtract(threshold float64, l *linear, scores []float64) {
	l.bias -= threshold
	for i := range scores {
		scores[i] -= threshold
	}
}

func (o Options) embeddingRow(e *Example, margin float64) (row, error) {
	vector, err := o.Embed(e.Item)
	r := row{earlier: margin, dense: make([]float64, embeddingSize)}
	for i, b := range vector {
		r.dense[i] = float64(int8(b)) / embeddingOne
	}
	return r, err
}

// trainEmbedding trains a second stage for the quarter of the traffic with the highest margins. The local model is
// thousands of times more expensive than the first stage, so the rest is spared.
func (o Options) trainEmbedding(examples []*Example, margins []float64) (_ *Stage, refined []float64, err error) {
	from := min(quantile(trafficOf(examples, margins), 0.75), 0)
	var samples []sample
	for i, s := range samplesOf(examples) {
		if margins[i] >= from {
			if s.row, err = o.embeddingRow(examples[i], margins[i]); err != nil {
				return nil, nil, err
			}
			samples = append(samples, s)
		}
	}
	means, variance := standardize(samples)
	l, scores, err := crossValidate(samples, func(part []sample) (*linear, error) { return fit(part, 1, variance, o.Pause) })
	if err != nil {
		return nil, nil, err
	}
	refined, lowest := make([]float64, len(margins)), slices.Min(scores)
	for i := range margins {
		if refined[i] = lowest + margins[i] - from; margins[i] >= from { // the rest ranks below
			refined[i], scores = scores[0], scores[1:]
		}
	}
	subtract(threshold(examples, refined, o.Share), l, refined)
	for i, mean := range means {
		l.bias -= l.weights[i] * mean
	}
	stage := l.encode()
	stage.From = millionths(from)
	return &stage, refined, nil
}

// standardize centers the samples' vectors. It returns the means, and a prior under which all dimensions matter alike.
func standardize(samples []sample) (means []float64, prior *linear) {
	const textVariance = 6
	means, prior = make([]float64, embeddingSize), &linear{4, 0.1, make([]float64, embeddingSize)}
	n := float64(len(samples))
	for i := range means {
		for _, s := range samples {
			means[i] += s.dense[i] / n
		}
		variance := 1e-4
		for _, s := range samples {
			s.dense[i] -= means[i]
			variance += math.Pow(s.dense[i], 2) / n
		}
		prior.weights[i] = textVariance / variance / embeddingSize
	}
	return means, prior
}

// compare counts what the model would change, and keeps a pseudorandom sample of it.
func compare(r *domain.LearningResult, examples []*Example, margins []float64) {
	for i, e := range examples {
		c := [...]*domain.LearningChange{Unreviewed: &r.Unreviewed, Harmless: &r.Approved, Violation: &r.Violations}[e.Label]
		n, items := &c.Held, &c.HeldItems
		if e.Stopped {
			n, items = &c.Released, &c.ReleasedItems
		}
		if e.stoppedWith(margins[i]) != e.Stopped {
			if *n++; *n <= maxExamples {
				*items = append(*items, domain.LearningItem{Decision: e.ID})
			}
		}
	}
}
