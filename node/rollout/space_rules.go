package rollout

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/plugins/host"
)

// spaceRules is the server's plugins, with the rule set of one space in the place of the server's.
type spaceRules struct {
	*Controller
	spaces Spaces
	slug   string
}

// RuleSet implements domain.PluginService.
func (s spaceRules) RuleSet(ctx context.Context) (domain.RuleSet, error) {
	return s.control.SpaceRules(ctx, s.slug)
}

// Plugins implements domain.PluginService: the versions that a space may use or does, with what they are to it.
func (s spaceRules) Plugins(ctx context.Context) (all []domain.PluginVersion, err error) {
	set, err := s.RuleSet(ctx)
	if err != nil {
		return nil, err
	}
	versions, err := s.Controller.Plugins(ctx)
	for _, v := range versions {
		used := slices.ContainsFunc(set.Rules,
			func(r domain.Rule) bool { return r.Name == v.Name && r.Active == v.Digest })
		switch runs := v.State.Runnable(); {
		case runs && used:
			v.State = domain.VersionActive
		case runs:
			v.State = domain.VersionProbed
		case !used:
			continue
		}
		all = append(all, v)
	}
	return all, err
}

// SetRule implements domain.PluginService.
func (s spaceRules) SetRule(ctx context.Context, c domain.SetRule) (domain.RuleSet, error) {
	const op = "node.SetSpaceRule"
	if err := s.starts(ctx, &c); err != nil {
		return domain.RuleSet{}, domain.Wrap(op, err)
	}
	set, err := s.control.SetSpaceRule(ctx, s.slug, c)
	if err == nil {
		s.spaces.spreadNow(ctx)
	}
	return set, domain.Wrap(op, err)
}

// starts reports why a rule would not judge after a change.
func (s spaceRules) starts(ctx context.Context, c *domain.SetRule) error {
	set, err := s.RuleSet(ctx)
	if err == nil {
		set, err = s.changed(ctx, set, c)
	}
	if err == nil {
		err = s.affords(ctx, slices.DeleteFunc(slices.Clone(set.Rules), domain.Rule.Idle)...)
	}
	if err != nil {
		return err
	}
	r := set.Rules[slices.IndexFunc(set.Rules, func(r domain.Rule) bool { return r.Name == c.Name })]
	trial := domain.RuleSet{Rules: []domain.Rule{
		{Name: domain.SpaceRuleName(s.slug, r.Name), Active: r.Active, Version: r.Version, Config: r.Config}}}
	if err := s.engine.Prove(ctx, trial); err != nil {
		return err
	}
	j, err := s.engine.Open(ctx, trial)
	if err == nil {
		j.Close()
	}
	return err
}

var errSpaceLists = domain.Errorf(domain.Invalid,
	"The stored lists of a space must total at most %d bytes. Remove some entries.", domain.MaxSpaceLists)

// affords refuses rules whose long lists are more than a space's share: they take the memory of every node, and a shard
// waits while they are made ready.
func (s spaceRules) affords(ctx context.Context, rules ...domain.Rule) error {
	size := 0
	for i := range rules {
		for _, d := range host.LongLists(rules[i].Config) {
			text, err := s.List(ctx, d)
			if err != nil && domain.KindOf(err) != domain.NotFound { // that is said when the rule is loaded
				return err
			}
			if size += len(text); size > domain.MaxSpaceLists {
				return errSpaceLists
			}
		}
	}
	return nil
}

// KeepList implements domain.PluginService.
func (s spaceRules) KeepList(ctx context.Context, c domain.KeepList) (domain.Digest, error) {
	if len(c.Text) > domain.MaxSpaceLists {
		return domain.Digest{}, errSpaceLists
	}
	return s.Controller.KeepList(ctx, c)
}

// Try implements domain.PluginService.
func (s spaceRules) Try(ctx context.Context, rule domain.Rule, item *domain.Item) (domain.RuleOutcome,
	[]domain.RuleLog, error) {
	if err := s.affords(ctx, rule); err != nil {
		return domain.RuleOutcome{}, nil, err
	}
	return s.Controller.Try(ctx, rule, item)
}

// Stats implements domain.PluginService.
func (s spaceRules) Stats(ctx context.Context, rule string) ([]domain.VersionStats, error) {
	all, err := s.Controller.Stats(ctx, domain.SpaceRuleName(s.slug, rule))
	for i := range all {
		all[i].Rule = rule
	}
	return all, err
}

// Logs implements domain.PluginService.
func (s spaceRules) Logs(ctx context.Context, rule string, limit int) ([]domain.RuleLog, error) {
	return s.Controller.Logs(ctx, domain.SpaceRuleName(s.slug, rule), limit)
}
