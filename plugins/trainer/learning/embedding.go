package learning

import "slices"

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
func (r *run) trainEmbedding(margins []float64) (_ *Stage, refined []float64, err error) {
	const slope = 0.6 // of the first margin, in the prior: the embedding repeats some of its evidence
	from := min(quantile(trafficOf(r.examples, margins), 0.75), 0)
	var samples []sample
	for i, s := range r.samples {
		if margins[i] >= from {
			if s.row, err = r.embeddingRow(r.examples[i], margins[i]); err != nil {
				return nil, nil, err
			}
			samples = append(samples, s)
		}
	}
	means, variance := standardize(samples)
	l, scores, err := crossValidate(samples, func(part []sample) (*linear, error) {
		return fit(part, slope, variance, r.Pause)
	})
	if err != nil {
		return nil, nil, err
	}
	refined, lowest := make([]float64, len(margins)), slices.Min(scores)
	for i := range margins {
		refined[i] = lowest + margins[i] - from
		if margins[i] >= from { // the rest ranks below
			refined[i], scores = scores[0], scores[1:]
		}
	}
	subtract(r.threshold(refined, r.Share), l, refined)
	for i, mean := range means {
		l.bias -= l.weights[i] * mean
	}
	stage := l.encode()
	stage.From = millionths(from)
	return &stage, refined, nil
}

// standardize centers the samples' vectors. It returns the means, and a prior under which all dimensions matter alike.
func standardize(samples []sample) (means []float64, prior *linear) {
	const textVariance = 1.5
	means = make([]float64, embeddingSize)
	prior = &linear{bias: 4, slope: 0.1, weights: make([]float64, embeddingSize)}
	n := float64(len(samples))
	for i := range means {
		for _, s := range samples {
			means[i] += s.dense[i] / n
		}
		variance := 1e-4
		for _, s := range samples {
			s.dense[i] -= means[i]
			variance += s.dense[i] * s.dense[i] / n
		}
		prior.weights[i] = textVariance / variance / embeddingSize
	}
	return means, prior
}
