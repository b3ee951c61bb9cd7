package domain

import "slices"

// Pre-moderation holds content because of a choice under "Hold for approval", a guest policy or a sanction. It says
// nothing about the text. Code that takes a hold as a sign of a violation must use the predicates in this file.

func (c ReasonCode) premoderates() bool { return c == ReasonPremoderation || c == ReasonGuest }

// Premoderated reports whether the decision holds a revision that would be published without pre-moderation.
func (d *Decision) Premoderated() bool {
	return d.Status == Held && d.ReasonCode().premoderates() && !d.Raid &&
		!slices.ContainsFunc(d.Rules, func(o RuleOutcome) bool { return o.Catches() })
}

// OnlyWaits reports whether the decision is [Decision.Premoderated], and no rule asks for a review either.
func (d *Decision) OnlyWaits() bool {
	return d.Premoderated() && !slices.ContainsFunc(d.Rules, asksForReview)
}

func asksForReview(o RuleOutcome) bool { return o.Review && !o.Exempt }

// StatusByRules returns the status by which the rules' accuracy is measured. Pre-moderated content has passed them.
func (d *Decision) StatusByRules() Status {
	if d.Premoderated() {
		return Approved
	}
	return d.Status
}

// Premoderated reports whether the latest revision awaits approval, and its reason names no objection.
func (c Content) Premoderated() bool {
	return c.Status == Held && (&Decision{Status: Held, Reason: c.Reason, StoredCode: c.StoredCode}).Premoderated()
}

// OnlyWaited reports whether an item's decisions include pre-moderation, but no objection and no moderator's edit.
func OnlyWaited(all []Decision) (waited bool) {
	for i := range all {
		switch d := &all[i]; {
		case d.Editor != nil:
			return false
		case d.OnlyWaits():
			waited = true
		case d.Status != Approved && d.ReasonCode() != ReasonModelWait:
			return false
		}
	}
	return waited
}

// ByStaffInWidget returns [Signals.StaffInWidget].
func (it *Item) ByStaffInWidget() bool { return it.Signals != nil && it.Signals.StaffInWidget }
