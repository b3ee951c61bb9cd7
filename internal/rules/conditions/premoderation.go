package conditions

import (
	"slices"
	"time"

	"ticketing/domain"
)

// PremoderationLabel is the label of an outcome in which a rule with the action [Premoderate] has matched. The outcome
// itself does not object, so it is neither a finding nor a false positive. The moderation service holds the content if
// nothing else does.
const PremoderationLabel = "hold:premoderation"

// Premoderates reports whether an outcome asks for a moderator's approval before publication.
func Premoderates(o domain.RuleOutcome) bool {
	return slices.Contains(o.Labels, PremoderationLabel) && PluginOf(&o) == Plugin && Answered(&o) && !o.Exempt
}

// The names of the rules behind the hold modes. They are stored, so they must not change.
const (
	holdFirstRule = "Pre-moderation of first comments"
	holdAllRule   = "Pre-moderation of all comments"
)

// SetsHoldMode reports whether the rule is one that [Config.SetHoldMode] manages.
func (r *Rule) SetsHoldMode() bool {
	return r.Action == Premoderate && (r.Name == holdFirstRule || r.Name == holdAllRule)
}

// InForce reports whether the rule is enabled, and has not expired at a time.
func (r *Rule) InForce(at time.Time) bool {
	return !r.Disabled && (r.Expires.IsZero() || at.Before(r.Expires))
}

// HoldMode returns the mode that the rules put into effect at a time.
func (c *Config) HoldMode(at time.Time) domain.HoldMode {
	mode := domain.HoldSuspicious
	for _, r := range c.Rules {
		if !r.SetsHoldMode() || !r.InForce(at) {
			continue
		}
		if r.Name == holdAllRule {
			return domain.HoldAll
		}
		mode = domain.HoldFirst
	}
	return mode
}

// SetHoldMode replaces the rule behind the hold mode in the configuration of a space. The server's rules also run in
// other spaces and on external content, so the rule names its origin.
func (c *Config) SetHoldMode(space string, mode domain.HoldMode) {
	c.Rules = slices.DeleteFunc(c.Rules, func(r Rule) bool { return r.SetsHoldMode() })
	r := Rule{
		Name:   holdAllRule,
		Action: Premoderate,
		When: Node{All: []Node{
			{Field: FieldRole, Op: OpIs, Value: "member"},
			{Field: FieldOrigin, Op: OpIs, Value: OriginOf(&domain.Item{Space: space})},
		}},
	}
	if mode == domain.HoldFirst {
		r.Name = holdFirstRule
		r.When.All = slices.Insert(r.When.All, 0, Node{Field: FieldApproved, Op: OpEq, Value: 0})
	}

	// Exemptions follow the rule. Without a mode, a disabled rule remains for them, because an exemption that lost its
	// only name would cover all rules.
	r.Disabled = mode == domain.HoldSuspicious
	if named := c.renameHoldExemptions(r.Name); named || !r.Disabled {
		c.Rules = append(c.Rules, r)
	}
}

// renameHoldExemptions makes all exemptions from a hold mode's rule refer to name, and reports whether there are any.
func (c *Config) renameHoldExemptions(name string) (found bool) {
	for _, r := range c.Rules {
		for i, exempt := range r.Exempt {
			if exempt == holdFirstRule || exempt == holdAllRule {
				r.Exempt[i] = name
				found = true
			}
		}
	}
	return found
}
