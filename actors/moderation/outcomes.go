package moderation

import (
	"slices"
	"strings"

	"ticketing/domain"
)

// applyExemptions marks the plugins' outcomes from which another rule exempts the item. Shadows without an active
// version are compared with the strictest action of all rules, so it also updates that action.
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

// ownerOf returns the space in a rule name of the form "space/plugin". It returns "" for one of the server's rules.
func ownerOf(rule string) string { return rule[:max(strings.IndexByte(rule, '/'), 0)] }

// nameIn returns the plugin name of an outcome, and whether the outcome is from a plugin in a space's own rule set.
func nameIn(space string, o *domain.RuleOutcome) (name string, own bool) {
	return o.Rule[strings.IndexByte(o.Rule, '/')+1:], ownerOf(o.Rule) == space && !o.Digest.IsZero()
}

// wantsReview reports whether a rule asks for a review after publication, or has found that the author may be at risk
// of self-harm. Neither counts if the rule abstained or the item is exempt from it.
func wantsReview(outcomes []domain.RuleOutcome) bool {
	for i := range outcomes {
		if o := &outcomes[i]; (o.Review && !o.Abstain && !o.Exempt) || o.Crisis() {
			return true
		}
	}
	return false
}

// ruleMicros returns the wall time that the rules took for a decision, in microseconds.
func ruleMicros(d *domain.Decision) (micros int) {
	for i := range d.Rules {
		micros += int(d.Rules[i].Micros)
	}
	return micros
}

// readsOf returns what the rule with an outcome's index read from its state, or nil if nothing was recorded.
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
