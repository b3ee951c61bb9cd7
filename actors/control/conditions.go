package control

import (
	"bytes"
	"context"

	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

func (s *service) editorHandlers() []shard.Handler {
	return []shard.Handler{
		shard.Command(opSaveConditions, s.saveConditions),
		shard.Query(opRevisions, s.revisions),
		shard.Query(opNamedLists, s.namedLists),
		shard.Query(opNamedList, s.namedList),
		shard.Command(opSaveNamedList, s.saveNamedList),
		shard.Command(opDeleteNamedList, s.deleteNamedList),
	}
}

// SaveConditions is a moderator's change together with what the node adds to it.
type SaveConditions struct {
	domain.SaveConditions `cbor:"1,keyasint"`
	// Limits are the built-in version's defaults. They apply only to an inactive server-wide rule without limits.
	Limits   domain.RuleLimits `cbor:"2,keyasint,omitzero"`
	Prepared uint64            `cbor:"3,keyasint"` // as in domain.SetRule
}

// saveConditions derives the rule change from the stored rule, so a moderator's command cannot express any other.
func (s *service) saveConditions(tx *shard.Tx, c *SaveConditions) (domain.RuleSet, error) {
	set := rulesIn(&tx.View, c.Space)
	versions, _ := s.versions(&tx.View, nil)
	change, err := c.Change(&set, versions)
	switch {
	case err != nil:
		return set, err
	case c.Space == domain.FirstSpace:
		return s.changeRule(tx, &change)
	}
	return s.changeSpaceRule(tx, c.Space, &change)
}

// rulesIn returns a space's own rules, or the server-wide rules for the first space.
func rulesIn(v *shard.View, space string) (set domain.RuleSet) {
	if space == domain.FirstSpace {
		return currentRuleSet(v)
	}
	v.Get(at(tableSpaceRules, []byte(space)), &set)
	return set
}

// ConditionsOf returns the conditions rule of a set. Only its name is set if the set has none.
func ConditionsOf(set *domain.RuleSet) domain.Rule {
	if r := findRule(set, domain.ConditionsRule); r != nil {
		return *r
	}
	return domain.Rule{Name: domain.ConditionsRule}
}

// ConditionsVersion returns the version that a moderator's configuration runs on: the active one if an operator
// uploaded it, and otherwise the newest built-in one.
func ConditionsVersion(r *domain.Rule, versions []domain.PluginVersion) (newest domain.PluginVersion, err error) {
	for _, v := range versions {
		switch {
		case v.Name != domain.ConditionsRule:
		case !v.Builtin && v.Digest == r.Active:
			return v, nil
		case v.Builtin && (v.State.Runnable() || v.State == domain.VersionQuarantined):
			newest = v
		}
	}
	if newest.Digest.IsZero() {
		return newest, domain.Errorf(domain.Unavailable, "The conditions rule is still being installed. Try again.")
	}
	return newest, nil
}

// Change returns the rule change that the command stands for. It is a pure function, so that a node can prepare the
// change before the service commits it.
func (c *SaveConditions) Change(set *domain.RuleSet, versions []domain.PluginVersion) (domain.SetRule, error) {
	r := ConditionsOf(set)
	next := domain.SetRule{
		Meta:      c.Meta,
		By:        c.By,
		Name:      r.Name,
		Active:    r.Active,
		Config:    r.Config,
		Scope:     r.Scope,
		OnFailure: r.OnFailure,
		Shadow:    r.Shadow,
		Limits:    r.Limits,
		Signed:    r.Signed,
		IfMatch:   c.IfMatch,
		Why:       c.Why,
		Prepared:  c.Prepared,
		Older:     true,
	}
	if !c.By.Moderates(c.Space) {
		return next, domain.Errorf(domain.Forbidden, "Only a moderator can change these rules.")
	}

	v, err := ConditionsVersion(&r, versions)
	if err != nil {
		return next, err
	}
	if r.Canary != nil || (c.Shadow && r.Shadow != nil && r.Shadow.Digest != v.Digest && !builtin(versions, r.Shadow)) {
		return next, domain.Errorf(domain.Conflict,
			"An operator is testing another version of this rule. Ask them to finish or stop the test first.")
	}
	if c.Space == domain.FirstSpace && r.Active.IsZero() && r.Limits == (domain.RuleLimits{}) {
		next.Limits = c.Limits
	}
	switch empty := ruleconfig.NoConditions(c.Config); {
	case c.Shadow && empty:
		next.Shadow = nil
	case c.Shadow:
		next.Shadow = &domain.Candidate{Digest: v.Digest, Config: c.Config}
	case empty:
		next.Active = domain.Digest{}
		next.Config = c.Config
	default:
		next.Active = v.Digest
		next.Config = c.Config
		if s := r.Shadow; s != nil && bytes.Equal(s.Config, c.Config) && (s.Digest == v.Digest || builtin(versions, s)) {
			next.Shadow = nil // promoted
		}
	}
	return next, nil
}

func builtin(versions []domain.PluginVersion, c *domain.Candidate) bool {
	for i := range versions {
		if v := &versions[i]; v.Name == domain.ConditionsRule && v.Digest == c.Digest {
			return v.Builtin
		}
	}
	return false
}

// SaveConditions commits a moderator's change, which the caller has prepared, and returns the new rule set.
func (c Client) SaveConditions(ctx context.Context, cmd SaveConditions) (domain.RuleSet, error) {
	set, _, err := system.Command[domain.RuleSet](ctx, c.sys, Name, 0, opSaveConditions, &cmd)
	return set, err
}
