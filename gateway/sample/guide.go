package sample

import (
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/sample/community"
	"ticketing/gateway/web"
)

// An Offer is the home page's panel about the sample.
type Offer struct {
	Loaded bool
	Script string // the name of the sample's script, if it is on
}

// OfferFor returns the panel for a home page with a number of topics, or nil.
func OfferFor(c *edge.Call, topics int) *Offer {
	if c.Caller != nil && c.Caller.Roles.Has(domain.RoleOperator) {
		if _, loaded, _ := currentCopy(c); loaded { // after an error the page is still useful without the offer
			return loadedOffer(c)
		}
	}
	if c.Edge.Config.Dev && topics == 0 {
		return &Offer{}
	}
	return nil
}

func loadedOffer(c *edge.Call) *Offer {
	offer := &Offer{Loaded: true}
	set, _ := c.Edge.Services.Plugins.RuleSet(c.Context()) // as above
	if r := web.FindRule(&set, community.ScriptName); r != nil && !r.Active.IsZero() {
		offer.Script = r.Name
	}
	return offer
}

// A Step says on the page of the sample's script what to try next.
type Step struct {
	Script     string
	Topic      domain.ID // in which to try the script
	Changed    bool      // a changed script is active
	Suggested  bool      // it has the change that the script suggests
	RolledBack bool      // the original script is active again
}

// StepFor returns the step for a rule, which may be nil. The result is nil unless the rule runs the sample's script.
func StepFor(c *edge.Call, r *domain.Rule) *Step {
	if r == nil || r.Name != community.ScriptName || r.Active.IsZero() || c.Space != nil {
		return nil
	}
	number, loaded, _ := currentCopy(c) // after an error the page is still useful without the step
	if !loaded {
		return nil
	}

	source := sourceOf(c, r.Active)
	changed := source != community.Script().Script
	return &Step{
		Script:     r.Name,
		Topic:      number.post(0),
		Changed:    changed,
		Suggested:  strings.Contains(source, `"voucher"`),
		RolledBack: !changed && !r.Previous.IsZero() && r.Previous != r.Active,
	}
}
