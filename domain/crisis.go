package domain

import "slices"

// LabelSelfHarmIntent is the label with which a rule reports that the author intends to harm themselves. Stored content
// with it gets an urgent ticket, and never counts as a strike.
const LabelSelfHarmIntent = "self_harm_intent"

// Crisis reports whether the outcome counts and has [LabelSelfHarmIntent] with a score of at least 70%.
func (o *RuleOutcome) Crisis() bool {
	return !o.Abstain && !o.Exempt && o.Failure == "" && slices.Contains(o.Sure(), LabelSelfHarmIntent)
}

// Crisis reports whether a rule found that the author intends to harm themselves.
func (d *Decision) Crisis() bool {
	for i := range d.Rules {
		if d.Rules[i].Crisis() {
			return true
		}
	}
	return false
}

// Crisis reports whether the ticket is about an author who may harm themselves. It is false in a member's view.
func (t Ticket) Crisis() bool { return t.Ranked.Cause == CauseCrisis }
