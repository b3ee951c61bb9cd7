package moderation

import (
	"path"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// neutralHoldMessage replaces a finding for an author who may be at risk of self-harm.
const neutralHoldMessage = "A moderator will check it first."

// setHoldReason gives a hold by a rule or a model its reason. An author who mentions their own death is not accused of
// anything. Moderators read the finding in the outcome.
func setHoldReason(d *domain.Decision, code domain.ReasonCode, text string) {
	if code != domain.ReasonImageReview && d.MentionsSelfHarm() {
		code = domain.ReasonOther
		text = neutralHoldMessage
	}
	d.SetReason(code, text)
}

// excusedByCrisis reports whether a moderator's rejection d is no strike, because its author is in crisis. last is the
// previous decision about the revision. An attack or spam that the rules have stopped is not excused.
func excusedByCrisis(tx *shard.Tx, d, last *domain.Decision, t *domain.Ticket) bool {
	var first domain.Decision
	tx.Get(decisionKey(d.Author, d.Subject, d.Rev, 0), &first)
	if !t.Crisis() && !first.Crisis() {
		return false
	}

	return !slices.ContainsFunc(slices.Concat(first.Rules, last.Rules), harmsOthers)
}

// harmsOthers reports whether an outcome stops content as an attack or as spam. A flood is neither.
func harmsOthers(o domain.RuleOutcome) bool {
	if !o.Catches() {
		return false
	}
	if path.Base(o.Rule) == "spam" {
		return o.Failure == "" && !slices.Contains(o.Labels, "rate")
	}

	return slices.ContainsFunc(o.Sure(), func(label string) bool {
		return label == "threat" || label == "identity_attack" || label == "insult" || label == "spam"
	})
}
