package node

import (
	"context"
	"slices"

	"ticketing"
	"ticketing/plugins/host"
)

// spaceRules is the server's plugins, with the rule set of one space in the place of the server's.
type spaceRules struct {
	*ruleManager
	spaces spaces
	slug   string
}

// RuleSet implements ticketing.PluginService.
func (s spaceRules) RuleSet(ctx context.Context) (ticketing.RuleSet, error) {
	return s.control.SpaceRules(ctx, s.slug)
}

// Plugins implements ticketing.PluginService: the versions that a space may use or does, with what they are to it.
func (s spaceRules) Plugins(ctx context.Context) (all []ticketing.PluginVersion, err error) {
	set, err := s.RuleSet(ctx)
	if err != nil {
		return nil, err
	}
	versions, err := s.ruleManager.Plugins(ctx)
	for _, v := range versions {
		used := slices.ContainsFunc(set.Rules,
			func(r ticketing.Rule) bool { return r.Name == v.Name && r.Active == v.Digest })
		switch runs := v.State.Runnable(); {
		case runs && used:
			v.State = ticketing.VersionActive
		case runs:
			v.State = ticketing.VersionProbed
		case !used:
			continue
		}
		all = append(all, v)
	}
	return all, err
}

// SetRule implements ticketing.PluginService.
func (s spaceRules) SetRule(ctx context.Context, c ticketing.SetRule) (ticketing.RuleSet, error) {
	const op = "node.SetSpaceRule"
	if err := s.starts(ctx, &c); err != nil {
		return ticketing.RuleSet{}, ticketing.Wrap(op, err)
	}
	set, err := s.control.SetSpaceRule(ctx, s.slug, c)
	if err == nil {
		s.spaces.spreadNow(ctx)
	}
	return set, ticketing.Wrap(op, err)
}

// starts reports why a rule would not judge after a change.
func (s spaceRules) starts(ctx context.Context, c *ticketing.SetRule) error {
	set, err := s.RuleSet(ctx)
	if err == nil {
		set, err = s.changed(ctx, set, c)
	}
	if err == nil {
		err = s.affords(ctx, slices.DeleteFunc(slices.Clone(set.Rules), ticketing.Rule.Idle)...)
	}
	if err != nil {
		return err
	}
	r := set.Rules[slices.IndexFunc(set.Rules, func(r ticketing.Rule) bool { return r.Name == c.Name })]
	trial := ticketing.RuleSet{Rules: []ticketing.Rule{
		{Name: ticketing.SpaceRuleName(s.slug, r.Name), Active: r.Active, Version: r.Version, Config: r.Config}}}
	if err := s.engine.Prove(ctx, trial); err != nil {
		return err
	}
	j, err := s.engine.Open(ctx, trial)
	if err == nil {
		j.Close()
	}
	return err
}

var errSpaceLists = ticketing.Errorf(ticketing.Invalid,
	"The long lists of a space have at most %d bytes together. Take some entries out.", ticketing.MaxSpaceLists)

// affords refuses rules whose long lists are more than a space's share: they take the memory of every node, and a shard
// waits while they are made ready.
func (s spaceRules) affords(ctx context.Context, rules ...ticketing.Rule) error {
	size := 0
	for i := range rules {
		for _, d := range host.LongLists(rules[i].Config) {
			text, err := s.List(ctx, d)
			if err != nil && ticketing.KindOf(err) != ticketing.NotFound { // that is said when the rule is loaded
				return err
			}
			if size += len(text); size > ticketing.MaxSpaceLists {
				return errSpaceLists
			}
		}
	}
	return nil
}

// KeepList implements ticketing.PluginService.
func (s spaceRules) KeepList(ctx context.Context, c ticketing.KeepList) (ticketing.Digest, error) {
	if len(c.Text) > ticketing.MaxSpaceLists {
		return ticketing.Digest{}, errSpaceLists
	}
	return s.ruleManager.KeepList(ctx, c)
}

// Try implements ticketing.PluginService.
func (s spaceRules) Try(ctx context.Context, rule ticketing.Rule, item *ticketing.Item) (ticketing.RuleOutcome,
	[]ticketing.RuleLog, error) {
	if err := s.affords(ctx, rule); err != nil {
		return ticketing.RuleOutcome{}, nil, err
	}
	return s.ruleManager.Try(ctx, rule, item)
}

// Stats implements ticketing.PluginService.
func (s spaceRules) Stats(ctx context.Context, rule string) ([]ticketing.VersionStats, error) {
	all, err := s.ruleManager.Stats(ctx, ticketing.SpaceRuleName(s.slug, rule))
	for i := range all {
		all[i].Rule = rule
	}
	return all, err
}

// Logs implements ticketing.PluginService.
func (s spaceRules) Logs(ctx context.Context, rule string, limit int) ([]ticketing.RuleLog, error) {
	return s.ruleManager.Logs(ctx, ticketing.SpaceRuleName(s.slug, rule), limit)
}
