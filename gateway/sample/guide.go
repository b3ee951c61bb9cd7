package sample

import (
	"context"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/sample/community"
	"ticketing/gateway/web"
)

// productionWait limits how long a page of a production server looks for the sample. Its home page comes from the read
// model, and must not wait for a shard that has no leader.
const productionWait = 250 * time.Millisecond

// loadedCopy is currentCopy for a page, which is still useful after an error.
func loadedCopy(c *edge.Call) (n copyNumber, loaded bool) {
	ctx := c.Context()
	if !c.Edge.Config.Dev {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, productionWait)
		defer cancel()
	}

	n, loaded, _ = currentCopy(ctx, c.Edge.Services.Posts)
	return n, loaded
}

// An Offer is the home page's panel about the sample.
type Offer struct {
	Loaded bool
	Script string // the name of the sample's script, if it is on
}

// OfferFor returns the panel for a home page with a number of topics, or nil.
func OfferFor(c *edge.Call, topics int) *Offer {
	if c.Caller != nil && c.Caller.Roles.Has(domain.RoleOperator) {
		if _, loaded := loadedCopy(c); loaded {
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
	set, _ := c.Edge.Services.Plugins.RuleSet(c.Context()) // after an error, the panel lacks only its link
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
	number, loaded := loadedCopy(c)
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
