package rules

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// defaultCanaryShare is the default share of authors for a canary: 10%.
const defaultCanaryShare = domain.CanaryShares / 10

// PromoteRule advances a rule's candidate: by default, a shadow becomes the canary, and a canary becomes active.
func (g *Handlers) PromoteRule(c *edge.Call) error {
	var in api.Promotion
	name, err := c.NamedJSON(&in)
	if err != nil {
		return err
	}
	match, given, err := c.OptionalIfMatch()
	if err != nil {
		return err
	}
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return domain.Wrap("gateway.promoteRule", err)
	}
	r := web.FindRule(&set, name)
	if r == nil {
		return edge.NotFound()
	}
	if in.To == "" && c.Space != nil { // spaces have no canaries
		in.To = string(domain.VersionActive)
	}
	cmd, err := promotionCommand(r, &in)
	if err != nil {
		return err
	}
	if given {
		cmd.IfMatch = match
	}
	return g.setRule(c, 200, cmd)
}

// promotionCommand returns the rule change that carries out a promotion.
func promotionCommand(r *domain.Rule, in *api.Promotion) (domain.SetRule, error) {
	cmd := baseCommand(r)
	cmd.Why = in.Why
	cmd.Older = in.AllowOlder
	if in.Limits != nil {
		cmd.Limits = *in.Limits
	}
	from := r.Canary
	if from == nil {
		from = r.Shadow
	}
	to := in.To
	if to == "" {
		to = "active"
		if r.Canary == nil && !r.Active.IsZero() {
			to = "canary"
		}
	}
	switch {
	case from == nil:
		return cmd, domain.Errorf(domain.Conflict, "Rule %s has no shadow or canary to promote.", r.Name)
	case to == "active":
		cmd.Active = from.Digest
		cmd.Config = from.Config
		cmd.Canary = nil
		cmd.Shadow = remainingCandidate(r.Shadow, r, &cmd)
	case to == "canary" && r.Shadow != nil:
		next := *r.Shadow
		if next.Share = in.Share; next.Share == 0 {
			next.Share = defaultCanaryShare
		}
		next.Auto = in.Auto
		next.MinJudged = in.MinJudged
		next.MinSeconds = in.MinSeconds
		cmd.Canary = &next
	case to == "canary":
		return cmd, domain.Errorf(domain.Conflict, "Rule %s has no shadow to promote to canary.", r.Name)
	default:
		return cmd, domain.InvalidField("to", "The promotion target must be canary or active.")
	}
	if r.Shadow == from || to == "canary" {
		cmd.Shadow = nil
	}
	return cmd, nil
}
