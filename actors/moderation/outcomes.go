package moderation

import (
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// adjust decides how much each outcome of a first evaluation counts. What the rules returned stays as it is, so the
// decision still replays.
func (s *service) adjust(tx *shard.Tx, _ *domain.Item, j *domain.Judgement) {
	if tx.Format() >= domain.Format6 {
		applyExemptions(j)
	}
}

// applyExemptions marks the outcomes from which another rule exempts the item. A rule can only name rules of its own
// rule set, so a space cannot switch off the server's rules. An exempted rule exempts from nothing.
func applyExemptions(j *domain.Judgement) {
	changed := false
	for i := range j.Outcomes {
		by := &j.Outcomes[i]
		if len(by.Exempts) == 0 || by.Exempt || by.Abstain || by.Failure != "" {
			continue
		}
		space := by.Rule[:strings.IndexByte(by.Rule, '/')+1] // with the slash; empty for the server
		for k := range j.Outcomes {
			o := &j.Outcomes[k]
			name, same := strings.CutPrefix(o.Rule, space)
			if k != i && same && !strings.Contains(name, "/") && !o.Digest.IsZero() && slices.Contains(by.Exempts, name) {
				o.Exempt, changed = true, true
			}
		}
	}
	if !changed {
		return
	}
	all := domain.ActionNone
	for i := range j.Outcomes {
		all = max(all, j.Outcomes[i].Effect())
	}
	for i := range j.Shadows {
		if j.Shadows[i].Alone {
			j.Shadows[i].Actual = all
		}
	}
}

// wantsReview reports whether a rule that counts asks for a review of the published content.
func wantsReview(outcomes []domain.RuleOutcome) bool {
	for i := range outcomes {
		if o := &outcomes[i]; o.Review && !o.Abstain && !o.Exempt {
			return true
		}
	}
	return false
}
