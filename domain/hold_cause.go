package domain

import (
	"path"
	"slices"
	"strings"
)

// A HoldCause groups the tickets that were held for the same reason. It is one of the constants, "rule:PLUGIN", or
// "rule:PLUGIN:NAME" for a named rule of a plugin. It is stored. It reveals the rules, so only staff may see it.
type HoldCause string

// The causes that name no rule.
const (
	HeldForApproval HoldCause = "approval" // see [Decision.OnlyWaits]
	HeldForSwearing HoldCause = "swearing"
	HeldForImages   HoldCause = "images"
	HeldInLockdown  HoldCause = "lockdown"
	HeldInRaid      HoldCause = "raid"
	HeldSignUp      HoldCause = "signup"
	HeldOtherwise   HoldCause = "other"
)

const ruleCausePrefix = "rule:"

// Rule returns the plugin that the cause names, if any, and the name of its deciding rule, if it has one.
func (c HoldCause) Rule() (plugin, name string) {
	if rule, ok := strings.CutPrefix(string(c), ruleCausePrefix); ok {
		plugin, name, _ = strings.Cut(rule, ":")
	}
	return plugin, name
}

// HoldCause returns the cause of a decision that holds a revision.
func (d *Decision) HoldCause() HoldCause {
	if o := d.Deciding(); o != nil && o.Catches() {
		return o.holdCause()
	}
	if i := slices.IndexFunc(d.Rules, asksForReview); i >= 0 {
		return d.Rules[i].holdCause()
	}

	switch code := d.ReasonCode(); {
	case code.premoderates():
		return HeldForApproval
	case code == ReasonImageReview:
		return HeldForImages
	case code == ReasonLockdown:
		return HeldInLockdown
	case reportsSwearing(d.Reason): // the decision has no outcomes
		return HeldForSwearing
	}
	return HeldOtherwise
}

func (o *RuleOutcome) holdCause() HoldCause {
	plugin := path.Base(o.Rule)
	switch {
	case plugin == "toxicity" && reportsSwearing(o.Detail):
		return HeldForSwearing
	case len(o.Matches) > 0:
		return HoldCause(ruleCausePrefix + plugin + ":" + o.Matches[0].Name)
	}
	return HoldCause(ruleCausePrefix + plugin)
}

// HoldCause returns the cause of a held ticket, and "" for other kinds. For a ticket from before format 10, the cause
// follows from the reason, which identifies no rule.
func (t *Ticket) HoldCause() HoldCause {
	switch {
	case t.Kind != TicketHeld:
		return ""
	case t.StoredCause != "":
		return t.StoredCause
	case t.Raid != nil:
		return HeldInRaid
	case t.Item == KindSignUp:
		return HeldSignUp
	case t.Item == KindBio: // its text is the bio
		return HeldOtherwise
	}
	return (&Decision{Status: Held, Reason: t.Text}).HoldCause()
}
