package tickets

import (
	"slices"

	"ticketing/domain"
)

// ModelAnswer returns the latest answer of an external model about the revision that the page shows, or nil.
func (v *reviewView) ModelAnswer() *domain.ModelAnswer {
	if v.Item == nil {
		return nil
	}
	for _, d := range slices.Backward(v.Decisions) {
		if d.Model != nil && d.Rev == v.Item.Content.Rev {
			return d.Model
		}
	}
	return nil
}

// HasModelReason reports whether a language model has found a violation and said why. The ticket then shows the answer
// without a click, because its summary says only that a model flagged the content.
func (v *reviewView) HasModelReason() bool {
	answer := v.ModelAnswer()
	return answer != nil && answer.Verdict == domain.ModelViolation && answer.Rationale != ""
}
