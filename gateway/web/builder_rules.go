package web

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/ruleconfig"
)

// saveAttempts bounds how often a change is applied again because another moderator saved first.
const saveAttempts = 5

// BuilderRules are a space's configuration of the conditions plugin.
type BuilderRules struct {
	*conditions.Config
	Stored domain.Rule
}

// Paused reports whether there are rules, but an operator has turned their plugin off.
func (s *BuilderRules) Paused() bool { return len(s.Rules) > 0 && s.Stored.Active.IsZero() }

// CheckResume returns Conflict if saving would turn paused rules on again, other than those that the user means.
func (s *BuilderRules) CheckResume(meant func(*conditions.Rule) bool) error {
	if s.Paused() && slices.ContainsFunc(s.Rules, func(r conditions.Rule) bool { return !r.Disabled && !meant(&r) }) {
		return domain.Errorf(domain.Conflict, "This needs the rule builder, which is turned off. Turn it on first.")
	}
	return nil
}

// BuilderRules reads a space's rules. Conditions in the format of the plugin's first version appear as rules.
func (g *Web) BuilderRules(ctx context.Context, space string) (*BuilderRules, error) {
	stored, err := g.Services.RuleEditor.Conditions(ctx, space)
	if err != nil {
		return nil, domain.Wrap("web.BuilderRules", err)
	}
	config, err := conditions.Decode(stored.Config)
	if err != nil {
		return nil, domain.Errorf(domain.Conflict, "The rule builder cannot read the current configuration: %v.", err)
	}

	config.Upgrade()
	if stored.Changed == 0 { // a space's first rules
		config.FoldLetters = true
	}
	return &BuilderRules{config, stored}, nil
}

// BuilderChange describes saving a space's rules, under a name.
func (g *Web) BuilderChange(c *edge.Call, space, name string, set *BuilderRules) RuleChange {
	return RuleChange{
		Space: space,
		Name:  name,
		Lists: set.addedLists(),
		Draft: func() (domain.DryRun, error) { return g.builderDraft(c, space, set) },
	}
}

// addedLists returns the named lists that the rules use, and the stored ones do not.
func (s *BuilderRules) addedLists() (names []string) {
	pinned := ruleconfig.Pins(s.Stored.Config)
	for _, use := range s.ListUses() {
		if _, used := pinned[use.Name]; !used && !slices.Contains(names, use.Name) {
			names = append(names, use.Name)
		}
	}
	return names
}

// encode returns the configuration to save.
func (s *BuilderRules) encode() ([]byte, error) {
	config, err := s.Marshal()
	if err != nil || !ruleconfig.HasUnmarkedWords(config) {
		return config, err
	}
	return ruleconfig.WithStoredWords(config, ruleconfig.InlineWords(s.Stored.Config)), nil
}

// builderDraft returns the change that saving a space's rules would make.
func (g *Web) builderDraft(c *edge.Call, space string, set *BuilderRules) (domain.DryRun, error) {
	const op = "web.builderDraft"
	config, err := set.Marshal()
	if err != nil {
		return domain.DryRun{}, domain.Wrap(op, err)
	}
	r, err := g.Services.RuleEditor.DraftConditions(c.Context(), space, config)
	if err != nil {
		return domain.DryRun{}, domain.Wrap(op, err)
	}

	draft := domain.DraftRule{
		Name:      r.Name,
		Config:    r.Config,
		OnFailure: r.OnFailure,
		Scope:     r.Scope,
		Signed:    set.Stored.Signed,
	}
	if space == domain.FirstSpace { // a space cannot set limits
		draft.Limits = r.Limits
	}
	if !ruleconfig.NoConditions(config) {
		draft.Active = r.Active
	}
	return domain.DryRun{Rules: []domain.DraftRule{draft}}, nil
}

// UpdateBuilderRules applies a change to a space's rules and saves them. If another moderator saves in between, it
// applies the change to their version, so that edits of different rules never conflict. change must be idempotent.
func (g *Web) UpdateBuilderRules(c *edge.Call, space string, change func(*BuilderRules) error) error {
	if _, err := c.Meta(); err != nil { // refuses a form that was only restored after signing in
		return err
	}

	for attempt := 1; ; attempt++ {
		set, err := g.BuilderRules(c.Context(), space)
		if err != nil {
			return err
		}
		if err := change(set); err != nil {
			return err
		}

		config, err := set.encode()
		if err == nil {
			_, err = g.Services.RuleEditor.SaveConditions(c.Context(), domain.SaveConditions{
				Meta:    c.FreshMeta(),
				By:      principalIn(c, space),
				Space:   space,
				Config:  config,
				IfMatch: set.Stored.Changed,
			})
		}
		if domain.KindOf(err) != domain.Precondition || attempt == saveAttempts {
			return domain.Wrap("web.UpdateBuilderRules", err)
		}
	}
}
