package domain

import "slices"

// An Origin says who or what made a decision. It is derived from the decision's fields, and is never stored.
type Origin uint8

// The origins. The first four name no person.
const (
	OriginRules    Origin = iota // also a hold on top of their outcomes, such as a lockdown's or a raid's
	OriginModel                  // the rules, with a model's answer or failure
	OriginRecall                 // the rules, in a recall
	OriginSanction               // a mute or a ban rejected new content in place of the rules

	// The other origins have a person in [Decision.By].

	OriginModerator // a moderator decided a ticket or removed the content, or a person imported it
	OriginCaller    // a moderator of the caller's own system decided
	OriginRaid      // the server applied a moderator's decision about a raid to a copy that arrived later
	OriginBan       // a ban removed the author's existing content
	OriginBulk      // a bulk action applied to all results of a search
)

// Origin returns who or what made the decision. It does not apply to the result of [Decision.ForAuthor].
func (d *Decision) Origin() Origin {
	switch {
	case d.By.IsZero():
		return d.automaticOrigin()
	case !d.Sanction.IsZero():
		return OriginBan
	case d.Basis.Bulk:
		return OriginBulk
	case d.Basis.Unseen:
		return OriginRaid
	case d.Caller:
		return OriginCaller
	}
	return OriginModerator
}

func (d *Decision) automaticOrigin() Origin {
	switch {
	case !d.Sanction.IsZero():
		return OriginSanction
	case !d.Recall.IsZero():
		return OriginRecall
	case d.Model != nil:
		return OriginModel
	}
	return OriginRules
}

func (d *Decision) originIn(origins ...Origin) bool { return slices.Contains(origins, d.Origin()) }

// ByPerson reports whether a person is responsible for the decision, even if they have not read the revision. Rules do
// not overrule such a decision, and it cannot be replayed.
func (d *Decision) ByPerson() bool {
	return d.originIn(OriginModerator, OriginCaller, OriginRaid, OriginBan, OriginBulk)
}

// Automated reports whether no moderator has looked at the revision for this decision. By may be set nevertheless: it
// then names the moderator whose ban, bulk action or decision about a raid the server has applied.
func (d *Decision) Automated() bool { return !d.originIn(OriginModerator, OriginCaller) }

// Ordered reports whether a person acted on content that existed at the time, with or without reading it. Webhooks
// attribute such a decision to a moderator, because receivers take published content down only for those.
func (d *Decision) Ordered() bool {
	return d.originIn(OriginModerator, OriginCaller, OriginBan, OriginBulk)
}

// HumanLabel reports whether a person has judged the text, in this revision or in another copy of a raid. Backtests,
// recalls and model trials compare the rules with such decisions.
func (d *Decision) HumanLabel() bool { return d.originIn(OriginModerator, OriginCaller, OriginRaid) }

// AboutAuthor reports whether the decision follows from a sanction, and therefore says nothing about the text.
func (d *Decision) AboutAuthor() bool { return d.originIn(OriginSanction, OriginBan) }

// Sweeping reports whether the decision applies to everything that an author wrote or that a search found.
func (d *Decision) Sweeping() bool { return d.originIn(OriginSanction, OriginBan, OriginBulk) }

// Prevails reports whether the decision stands if a person's earlier decision is delivered after it. That of a bulk
// action does not, because the action may have overtaken the event of the earlier one.
func (d *Decision) Prevails() bool {
	return d.originIn(OriginModerator, OriginCaller, OriginRaid, OriginBan)
}
