package rules

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// visibleRuleName returns the name of the rule in the path. For a moderator, only the conditions rule exists.
func visibleRuleName(c *edge.Call) (string, error) {
	name, err := c.PathName()
	if err == nil && !c.IsOperator() && name != domain.ConditionsRule {
		return "", edge.NotFound()
	}
	return name, err
}

// revisions returns the history of the rule in the path.
func (g *Handlers) revisions(c *edge.Call) (name string, all []domain.RuleRevision, err error) {
	if name, err = visibleRuleName(c); err != nil {
		return "", nil, err
	}
	all, err = g.Services.RuleEditor.Revisions(c.Context(), c.Slug(), name)
	return name, all, domain.Wrap("gateway.revisions", err)
}

// ListRevisions returns the history of a rule, newest first.
func (g *Handlers) ListRevisions(c *edge.Call) error {
	name, all, err := g.revisions(c)
	if err != nil {
		return err
	}
	if len(all) == 0 && name != domain.ConditionsRule {
		return edge.NotFound()
	}
	out := make([]api.RuleRevision, len(all))
	called := g.NameLookup(c)
	for i, r := range all {
		out[i] = api.RuleRevision{
			Generation: r.Generation,
			At:         r.At,
			By:         r.By,
			ByName:     called(r.By),
			Why:        r.Why,
			Active:     r.Digest,
			Version:    r.Version,
			Config:     typedConfig(r.Config),
			OnFailure:  r.OnFailure.String(),
			Scope:      kindNames(r.Scope),
			Shadow:     candidateOf(r.Shadow),
			Canary:     candidateOf(r.Canary),

			BeforeSending: r.BeforeSending,
		}
	}
	return c.Reply(http.StatusOK, api.List[api.RuleRevision]{Items: out})
}

// RestoreRule returns a rule to one of its revisions. If-Match is optional, as it is for a rollback.
func (g *Handlers) RestoreRule(c *edge.Call) error {
	var in api.RuleRestore
	name, err := c.NamedJSON(&in)
	if err != nil {
		return err
	}
	match, err := c.IfMatchOrAny()
	if err != nil {
		return err
	}
	if err := g.restore(c, in, match); err != nil {
		return err
	}
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return domain.Wrap("gateway.RestoreRule", err)
	}
	return g.sendRule(c, http.StatusOK, &set, name)
}

// restore saves a revision as a new generation. An operator restores the version, the configuration, the scope, the
// failure policy and whether the rule is shown before sending, and a moderator only the configuration. Named lists keep
// their current entries.
func (g *Handlers) restore(c *edge.Call, in api.RuleRestore, match uint64) error {
	name, all, err := g.revisions(c)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(all, func(r domain.RuleRevision) bool { return r.Generation == in.Generation })
	if i < 0 {
		return domain.Errorf(domain.NotFound, "The rule's history does not contain this generation.")
	}
	rev := &all[i]
	why := cmp.Or(in.Why, fmt.Sprintf("rolled back to generation %d", in.Generation))
	if !c.IsOperator() {
		if rev.Digest.IsZero() {
			rev.Config = []byte("{}") // a moderator disables the rule by removing its conditions
		}
		_, err = g.saveConditions(c, domain.SaveConditions{Config: rev.Config, IfMatch: match, Why: why})
		return err
	}
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return domain.Wrap("gateway.restore", err)
	}
	r := web.FindRule(&set, name) // a rule with a history is never removed from its set
	cmd := domain.SetRule{
		Name:      name,
		Active:    rev.Digest,
		Config:    rev.Config,
		OnFailure: rev.OnFailure,
		Scope:     rev.Scope,
		IfMatch:   match,
		Why:       why,
		Older:     true,

		BeforeSending: &rev.BeforeSending,
	}
	preserveOtherSettings(r, &cmd)
	cmd.Canary = nil // like a rollback, because it was compared with a configuration that is no longer active
	_, err = g.changeBack(c, cmd)
	return err
}
