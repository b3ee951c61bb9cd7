package learning

import (
	"slices"

	"ticketing/domain"
)

// alternatives returns the next settings that would hold fewer and more of the examples.
func (r *run) alternatives(margins []float64) (fewer, more *domain.LearningAlternative) {
	steps := []float64{domain.MinLearningShare, 0.004, 0.01, domain.DefaultLearningShare, 0.04, 0.07,
		domain.MaxLearningShare}
	for _, share := range slices.Backward(steps) {
		if fewer == nil && share < r.Share {
			fewer = r.alternative(margins, share)
		}
	}
	for _, share := range steps {
		if more == nil && share > r.Share {
			more = r.alternative(margins, share)
		}
	}
	return fewer, more
}

// alternative returns nil if a share would not move the threshold past any example, or would fail the gate.
func (r *run) alternative(margins []float64, share float64) *domain.LearningAlternative {
	shift := r.threshold(margins, share)
	if (shift < 0) != (share > r.Share) {
		return nil
	}

	a := &domain.LearningAlternative{Share: share}
	shifted := make([]float64, len(margins))
	for i, e := range r.examples {
		shifted[i] = margins[i] - shift
		if e.stoppedWith(shifted[i]) == e.stoppedWith(margins[i]) {
			continue
		}
		a.Changed++
		if a.Changed <= maxExamples {
			a.Items = append(a.Items, domain.LearningItem{Decision: e.ID})
		}
	}
	if a.Changed == 0 || !passesGate(r.examples, shifted) {
		return nil
	}
	return a
}
