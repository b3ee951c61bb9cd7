package rollout

import (
	"cmp"
	"context"
	"slices"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/plugins/rules"
)

// Editor implements [domain.RuleEditor]. It validates and prepares a moderator's change like an operator's, and the
// control service decides whether the moderator may make it.
type Editor struct{ spaces Spaces }

var _ domain.RuleEditor = Editor{}

// NewEditor returns the rule editor of a node.
func NewEditor(s Spaces) Editor { return Editor{s} }

// ruleScope is the server-wide rules or the rules of one space.
type ruleScope interface {
	RuleSet(ctx context.Context) (domain.RuleSet, error)
	// apply validates and prepares a change, commits it with the given function, and distributes the result.
	apply(ctx context.Context, c domain.SetRule, commit commitFunc) (domain.RuleSet, error)
}

type commitFunc func(ctx context.Context, c domain.SetRule) (domain.RuleSet, error)

func (e Editor) scope(space string) ruleScope {
	if space == domain.FirstSpace {
		return e.spaces.rules
	}
	return spaceRules{e.spaces.rules, e.spaces, space}
}

// Conditions implements domain.RuleEditor.
func (e Editor) Conditions(ctx context.Context, space string) (domain.Rule, error) {
	set, err := e.scope(space).RuleSet(ctx)
	return control.ConditionsOf(&set), domain.Wrap("rollout.Conditions", err)
}

// DraftConditions implements domain.RuleEditor.
func (e Editor) DraftConditions(ctx context.Context, space string, config []byte) (domain.Rule, error) {
	const op = "rollout.DraftConditions"
	m := e.spaces.rules

	set, err := e.scope(space).RuleSet(ctx)
	r := control.ConditionsOf(&set)
	if err != nil {
		return r, domain.Wrap(op, err)
	}
	versions, err := m.control.Versions(ctx)
	if err != nil {
		return r, domain.Wrap(op, err)
	}
	v, err := control.ConditionsVersion(&r, versions)
	if err != nil {
		return r, domain.Wrap(op, err)
	}

	draft := domain.Rule{
		Name:      r.Name,
		Active:    v.Digest,
		Version:   v.Version,
		Trusted:   v.Builtin,
		Scope:     r.Scope,
		OnFailure: r.OnFailure,
		Limits:    cmp.Or(r.Limits, rules.LimitsOf(v.Digest)),
		Changed:   r.Changed,
	}
	if config, err = e.withBodyDefaults(ctx, space, &r, config); err != nil {
		return r, domain.Wrap(op, err)
	}
	if ruleconfig.HasUnmarkedWords(config) { // as saving would
		config = ruleconfig.WithStoredWords(config, ruleconfig.InlineWords(r.Config))
	}
	draft.Config, err = m.pinLists(ctx, space, r.Name, config)
	if err == nil {
		err = m.checkConditions(ctx, space, &r, domain.Candidate{Digest: v.Digest, Config: draft.Config})
	}
	if err == nil && space != domain.FirstSpace {
		err = spaceRules{m, e.spaces, space}.affords(ctx, draft)
	}
	if err == nil {
		others := slices.DeleteFunc(slices.Clone(set.Rules), func(other domain.Rule) bool { return other.Name == r.Name })
		err = m.checkListMemory(ctx, space, set.Rules, append(others, draft))
	}
	return draft, domain.Wrap(op, err)
}

// SaveConditions implements domain.RuleEditor.
func (e Editor) SaveConditions(ctx context.Context, c domain.SaveConditions) (domain.Rule, error) {
	const op = "rollout.SaveConditions"
	m := e.spaces.rules

	scope := e.scope(c.Space)
	set, err := scope.RuleSet(ctx)
	if err != nil {
		return domain.Rule{}, domain.Wrap(op, err)
	}
	versions, err := m.control.Versions(ctx)
	if err != nil {
		return domain.Rule{}, domain.Wrap(op, err)
	}

	r := control.ConditionsOf(&set)
	cmd := control.SaveConditions{SaveConditions: c}
	if v, err := control.ConditionsVersion(&r, versions); err == nil { // Change reports the error
		cmd.Limits = rules.LimitsOf(v.Digest)
	}
	change, err := cmd.Change(&set, versions)
	if err != nil || (r.Changed == 0 && ruleconfig.NoConditions(c.Config)) {
		return r, domain.Wrap(op, err)
	}
	if cmd.Config, err = e.withBodyDefaults(ctx, c.Space, &r, c.Config); err != nil {
		return r, domain.Wrap(op, err)
	}
	if cmd.Config, err = m.pinLists(ctx, c.Space, r.Name, cmd.Config); err == nil {
		change, err = cmd.Change(&set, versions)
	}
	if err != nil {
		return r, domain.Wrap(op, err)
	}
	set, err = scope.apply(ctx, change, func(ctx context.Context, prepared domain.SetRule) (domain.RuleSet, error) {
		cmd.Prepared = prepared.Prepared
		return m.control.SaveConditions(ctx, cmd)
	})
	return control.ConditionsOf(&set), domain.Wrap(op, err)
}

// withBodyDefaults applies [conditions.Config.SetBodyDefaults] to a new configuration of a rule. It returns a malformed
// configuration as it is, for validation to report.
func (e Editor) withBodyDefaults(ctx context.Context, space string, rule *domain.Rule, text []byte) ([]byte, error) {
	config, err := conditions.Decode(text)
	if err != nil {
		return text, nil
	}
	if !slices.ContainsFunc(config.Rules, func(r conditions.Rule) bool { return r.BodyOnly == nil && r.DependsOnBody() }) {
		return text, nil
	}

	revisions, err := e.Revisions(ctx, space, rule.Name)
	if err != nil {
		return nil, err
	}
	var earlier [][]byte
	for _, candidate := range running(rule) {
		earlier = append(earlier, candidate.Config)
	}
	for _, r := range revisions {
		earlier = append(earlier, r.Config)
	}

	if !config.SetBodyDefaults(decodeConditions(rule.Name, rule.Config), decodeAll(rule.Name, earlier)...) {
		return text, nil
	}
	return config.Marshal()
}

// Revisions implements domain.RuleEditor.
func (e Editor) Revisions(ctx context.Context, space, rule string) ([]domain.RuleRevision, error) {
	return e.spaces.rules.control.Revisions(ctx, space, rule)
}
