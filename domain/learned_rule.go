package domain

import (
	"path"
	"slices"
	"strings"
)

// LearnedRule is the built-in plugin that runs a space's learned models. Its configuration holds their weights. In the
// server's rule set it belongs to the default space, and runs nowhere else.
const LearnedRule = "learned-policies"

// CodeWantsEmbedding is the reason code with which [LearnedRule] asks for the local model's embedding.
const CodeWantsEmbedding = 1

// RunsInSpaces reports whether a rule of the server also applies outside the default space.
func RunsInSpaces(rule string) bool { return rule != LearnedRule }

// Learned reports whether the outcome is from a space's learned models.
func (o *RuleOutcome) Learned() bool { return path.Base(o.Rule) == LearnedRule }

// ScoringRule returns the built-in rule whose score a policy's learned model builds on, or "" if there is none.
func (s *PolicySet) ScoringRule(policy string) string {
	for _, name := range []string{"spam", "toxicity"} {
		if s.ForOutcome(&RuleOutcome{Rule: name}).ID == policy {
			return name
		}
	}
	return ""
}

// Releasable reports whether the outcome is a hold that a learned model may release: an estimate of the spam or
// toxicity rule, and not a flood, a threat or a member in crisis.
func (o *RuleOutcome) Releasable() bool {
	if name := path.Base(o.Rule); (name != "spam" && name != "toxicity") || o.Action != ActionHold || o.Failure != "" {
		return false
	}
	return !slices.ContainsFunc(o.Sure(), func(label string) bool {
		return label == "rate" || label == "threat" || label == "threat_phrase" || label == LabelSelfHarmIntent
	})
}

// ExemptsFrom reports whether this outcome keeps another from counting. A rule can name only rules of its own rule set,
// so a space cannot switch off the server's. Learned models release holds of both, as the space's moderators could.
func (o *RuleOutcome) ExemptsFrom(other *RuleOutcome) bool {
	switch {
	case o.Exempt || o.Abstain || o.Failure != "" || o.Rule == other.Rule,
		!slices.Contains(o.Exempts, path.Base(other.Rule)):
		return false
	case o.Learned():
		return other.Releasable()
	}
	return path.Dir(o.Rule) == path.Dir(other.Rule)
}

// EvLearningChanged is the type of [LearningChanged].
const EvLearningChanged EventType = 480

// LearningChanged tells a space's operators about a model, in a ticket.
type LearningChanged struct {
	LearningKey `cbor:"1,keyasint"`
	Text        string `cbor:"2,keyasint,omitempty"` // empty closes the ticket
}

// Header implements [EventData].
func (LearningChanged) Header() (EventType, ID, ID, uint32) { return EvLearningChanged, ID{}, ID{}, 0 }

// TicketRule returns the Rule of the tickets about the model.
func (k LearningKey) TicketRule() string { return SpaceRuleName(k.Space, LearnedRule+":"+k.Policy) }

// LearnedPolicy returns the ID of the policy whose model the ticket is about, or "".
func (t Ticket) LearnedPolicy() string {
	_, policy, _ := strings.Cut(t.Rule, LearnedRule+":")
	return policy
}
