package learning

import (
	"cmp"
	"slices"

	"ticketing/domain"
)

const lessonSize = 5

// Questions returns the examples whose labels would teach the most, among those that are open. With a hint, they are
// the most similar ones. Otherwise they are the likeliest violations until there are enough to train on, and then cases
// on both sides of the borderline, whose answers place the threshold.
func Questions(examples []*Example, open func(*Example) bool, hint string, pause func() error) ([]*Example, error) {
	closed := map[uint64]bool{}
	for _, e := range examples {
		closed[e.hash] = closed[e.hash] || !open(e)
	}
	examples = distinct(examples)
	violations := count(examples, Violation)
	if len(examples) == 0 || (hint == "" && violations == 0) {
		return nil, nil
	}

	searching := hint != "" || violations < domain.MinLearningViolations+2
	rounds := 2
	if searching {
		rounds = 1
	}
	scores, err := questionScores(examples, hint, rounds, pause)
	if err != nil {
		return nil, err
	}

	var ranked []int
	for i, e := range examples {
		if !closed[e.hash] && (hint == "" || scores[i] > 0) {
			ranked = append(ranked, i)
		}
	}
	slices.SortStableFunc(ranked, func(a, b int) int { return cmp.Compare(scores[b], scores[a]) })

	c := calibrate(examples, scores)
	probabilities := [lessonSize]float64{0.9, 0.2, 0.6, 0.02, 0.4}
	var questions []*Example
	for _, wanted := range probabilities[:min(lessonSize, len(ranked))] {
		at := 0
		for !searching && at < len(ranked)-1 && c.probability(scores[ranked[at]]) > wanted {
			at++
		}
		questions = append(questions, examples[ranked[at]])
		ranked = slices.Delete(ranked, at, at+1)
	}
	return questions, nil
}

// questionScores scores the examples by their similarity to the hint or, without one, to the known violations.
func questionScores(examples []*Example, hint string, rounds int, pause func() error) ([]float64, error) {
	words := vocabularyOf(examples)
	if hint == "" {
		return newPropagation(examples, words, pause).run(rounds)
	}

	l := &linear{weights: make([]float64, len(words.rarity))}
	for _, f := range NewExample(domain.ID{}, &domain.Item{Text: hint}).features {
		l.weights[f] = words.rarity[f]
	}
	scores := make([]float64, len(examples))
	for i, e := range examples {
		scores[i] = l.score(e.row())
	}
	return scores, nil
}
