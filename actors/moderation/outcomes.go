package moderation

import (
	"slices"
	"strings"

	"ticketing/domain"
)

// applyExemptions marks the outcomes from which another rule exempts the item.
func applyExemptions(j *domain.Judgement) {
	changed := false
	for i := range j.Outcomes {
		by := &j.Outcomes[i]
		if len(by.Exempts) == 0 {
			continue
		}
		for k := range j.Outcomes {
			if o := &j.Outcomes[k]; !o.Digest.IsZero() && by.ExemptsFrom(o) {
				o.Exempt = true
				changed = true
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

// ownerOf returns the space that a rule belongs to, by the name that decisions use.
func ownerOf(rule string) string { return rule[:max(strings.IndexByte(rule, '/'), 0)] }

// nameIn returns the plugin name of an outcome, and whether the outcome is from a plugin in a space's own rule set.
func nameIn(space string, o *domain.RuleOutcome) (name string, own bool) {
	return o.Rule[strings.IndexByte(o.Rule, '/')+1:], ownerOf(o.Rule) == space && !o.Digest.IsZero()
}

// wantsReview reports whether a rule that counts asks for a review of the published content, or found a crisis.
func wantsReview(outcomes []domain.RuleOutcome) bool {
	for i := range outcomes {
		if o := &outcomes[i]; (o.Review && !o.Abstain && !o.Exempt) || o.Crisis() {
			return true
		}
	}
	return false
}

// ruleMicros returns the wall time that the rules took for a decision.
func ruleMicros(d *domain.Decision) (micros int) {
	for i := range d.Rules {
		micros += int(d.Rules[i].Micros)
	}
	return micros
}

func readsOf(reads [][]byte, outcome int) []byte {
	if outcome < len(reads) {
		return reads[outcome]
	}
	return nil
}

// outOfFuel reports whether a space's rules did not run because the space has used up its quota.
func outOfFuel(outcomes []domain.RuleOutcome) bool {
	return slices.ContainsFunc(outcomes, func(o domain.RuleOutcome) bool { return o.Failure == domain.FailedShare })
}
