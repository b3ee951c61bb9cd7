package rules

import (
	"net/http"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// ReplayDecision recomputes an automatic decision from its evidence.
func (g *Handlers) ReplayDecision(c *edge.Call) error {
	r, err := g.replay(c)
	if err != nil {
		return err
	}
	edge.NameDecision(&r.Decision, g.NameLookup(c))
	return c.Reply(http.StatusOK, &r)
}

func (g *Handlers) replay(c *edge.Call) (domain.Replay, error) {
	id, err := c.ID("id")
	if err != nil {
		return domain.Replay{}, err
	}
	allowed, err := readsEvidence(c)
	if err != nil {
		return domain.Replay{}, err
	}
	r, err := g.Services.Moderation.Replay(c.Context(), id)
	if err != nil {
		return r, domain.Wrap("gateway.replay", err)
	}

	for i := range r.Rules {
		o := &r.Rules[i]
		fellBack := o.Stored.FellBack != ""
		switch {
		case !allowed:
			r.LogsWithheld = r.LogsWithheld || fellBack || len(o.Logs) > 0
			o.Logs = nil
		case fellBack:
			failed, _ := g.Services.RuleDebugger.FailureLog(c.Context(), id, o.Rule) // the replay stands without it
			o.Logs = append(failed, o.Logs...)
		}
	}
	return r, nil
}

// readsEvidence reports whether the caller of an operator's route may see a decision's input, and logs that can quote
// it. The rules scope is meant for deployments, so it is not enough.
func readsEvidence(c *edge.Call) (bool, error) {
	scopes, err := c.KeyScopes()
	return err == nil && (scopes == 0 || scopes.Has(domain.ScopeModerate)), err
}

// DecisionTest responds with a golden test that has the input of one rule in a decision.
func (g *Handlers) DecisionTest(c *edge.Call) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	allowed, err := readsEvidence(c)
	if err != nil {
		return err
	}
	if !allowed {
		return domain.ScopeModerate.Lacking().Errorf(
			"A test contains a member's text, so the API key also needs the moderate scope.")
	}

	rule, err := c.Query("rule")
	if err != nil {
		return err
	}
	identifiers, err := c.Query("identifiers")
	switch {
	case err != nil:
		return err
	case identifiers != "" && identifiers != "replace" && identifiers != "keep":
		return domain.InvalidField("identifiers", "The value must be replace or keep.")
	}

	test, err := g.Services.RuleDebugger.Test(c.Context(), id, rule, identifiers == "keep")
	return c.Respond(&test, domain.Wrap("gateway.decisionTest", err))
}
