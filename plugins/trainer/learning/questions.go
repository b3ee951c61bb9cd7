package learning

import (
	"cmp"
	"math"
	"slices"

	"ticketing/domain"
)

const lessonSize = 5

// Questions returns the examples whose labels would teach the most, among those that are open. With a hint, they are
// the most similar ones. Otherwise likely violations alternate with borderline cases: violations are rare, and the
// borderline shows the model what only resembles them.
func Questions(examples []*Example, open func(*Example) bool, hint string, pause func() error) ([]*Example, error) {
	closed := map[uint64]bool{}
	for _, e := range examples {
		closed[e.hash] = closed[e.hash] || !open(e)
	}
	examples = distinct(examples)
	l, err := rankingModel(examples, hint, pause)
	if l == nil {
		return nil, err
	}
	// The more violations outnumber the harmless examples, the lower the scores that are asked about.
	skew := min(max(float64(count(examples, Violation)+3)/float64(count(examples, Harmless)+3), 0.5), 4)
	scores := map[*Example]float64{}
	examples = slices.DeleteFunc(examples, func(e *Example) bool {
		scores[e] = l.score(e.row())
		return closed[e.hash] || (hint != "" && scores[e] <= 0)
	})
	slices.SortStableFunc(examples, func(a, b *Example) int { return cmp.Compare(scores[b], scores[a]) })
	if hint != "" || len(examples) <= lessonSize {
		return examples[:min(len(examples), lessonSize)], nil
	}
	var questions []*Example
	typical := scores[examples[len(examples)*2/3]]
	highest := scores[examples[0]]
	for _, position := range [lessonSize]float64{1, 0.4, 0.7, 0.25, 0.55} {
		wanted := typical + math.Pow(position, skew)*(highest-typical)
		distance := func(e *Example) float64 { return math.Abs(scores[e] - wanted) }
		next := slices.MinFunc(examples, func(a, b *Example) int { return cmp.Compare(distance(a), distance(b)) })
		questions = append(questions, next)
		examples = slices.DeleteFunc(examples, func(e *Example) bool { return e == next })
	}
	return questions, nil
}

// rankingModel returns nil if there is neither a hint nor a violation.
func rankingModel(examples []*Example, hint string, pause func() error) (*linear, error) {
	const maxBackground = 400 // more would keep the moderator waiting
	if len(examples) == 0 || (hint == "" && count(examples, Violation) == 0) {
		return nil, nil
	}
	v := vocabularyOf(examples)
	if hint == "" {
		return fit(samplesOf(examples[max(count(examples, Unreviewed)-maxBackground, 0):]), 0, v.prior(stiff), pause)
	}
	l := &linear{weights: make([]float64, len(v.frequency))}
	for _, f := range NewExample(domain.ID{}, &domain.Item{Text: hint}).features {
		l.weights[f] = v.rarity[f]
	}
	return l, nil
}
