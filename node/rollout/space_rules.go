package rollout

import (
	"context"
	"slices"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
)

// spaceRules is the plugin service for one space: it has the server's plugin versions, and the space's own rule set.
type spaceRules struct {
	*Controller
	spaces Spaces
	slug   string
}

// RuleSet implements domain.PluginService.
func (s spaceRules) RuleSet(ctx context.Context) (domain.RuleSet, error) {
	return s.control.SpaceRules(ctx, s.slug)
}

// Plugins implements domain.PluginService. It returns the versions that the space uses or may use, each with its state
// in that space.
func (s spaceRules) Plugins(ctx context.Context) (all []domain.PluginVersion, err error) {
	set, err := s.RuleSet(ctx)
	if err != nil {
		return nil, err
	}
	versions, err := s.Controller.Plugins(ctx)
	for _, v := range versions {
		used := slices.ContainsFunc(set.Rules,
			func(r domain.Rule) bool { return r.Name == v.Name && r.Active == v.Digest })
		shadow := slices.ContainsFunc(set.Rules,
			func(r domain.Rule) bool { return r.Name == v.Name && r.Shadow != nil && r.Shadow.Digest == v.Digest })
		switch runs := v.State.Runnable(); {
		case runs && used:
			v.State = domain.VersionActive
		case runs && shadow:
			v.State = domain.VersionShadow
		case runs:
			v.State = domain.VersionProbed
		case !used && !shadow:
			continue
		}
		all = append(all, v)
	}
	return all, err
}

// SetRule implements domain.PluginService.
func (s spaceRules) SetRule(ctx context.Context, c domain.SetRule) (domain.RuleSet, error) {
	set, err := s.apply(ctx, c, func(ctx context.Context, c domain.SetRule) (domain.RuleSet, error) {
		return s.control.SetSpaceRule(ctx, s.slug, c)
	})
	return set, domain.Wrap("node.SetSpaceRule", err)
}

func (s spaceRules) apply(ctx context.Context, c domain.SetRule, commit commitFunc) (domain.RuleSet, error) {
	before, err := s.RuleSet(ctx)
	if err == nil {
		err = s.pinChange(ctx, s.slug, &c)
	}
	var set domain.RuleSet
	if err == nil {
		set, err = s.changed(ctx, before, &c)
	}
	if err == nil {
		err = s.checkChange(ctx, s.slug, &before, &set)
	}
	if err != nil {
		return domain.RuleSet{}, err
	}

	if len(usedLists(set.Rules...)) > 0 {
		s.listMu.Lock()
		defer s.listMu.Unlock()
	}
	if err := s.starts(ctx, &before, &set, c.Name); err != nil {
		return domain.RuleSet{}, err
	}
	if set, err = commit(ctx, c); err == nil {
		s.spaces.spreadNow(ctx)
	}
	return set, err
}

// starts checks that a space can load a rule set in which one rule has changed.
func (s spaceRules) starts(ctx context.Context, before, set *domain.RuleSet, name string) error {
	var active, shadows []domain.Rule
	var trial domain.RuleSet
	for _, r := range set.Rules {
		if !r.Active.IsZero() {
			active = append(active, r)
		}
		if r.Shadow != nil {
			shadows = append(shadows, domain.Rule{Config: r.Shadow.Config})
		}
		if r.Name == name {
			trial.Rules = []domain.Rule{{
				Name:    domain.SpaceRuleName(s.slug, name),
				Active:  r.Active,
				Version: r.Version,
				Config:  r.Config,
				Shadow:  r.Shadow,
				Limits:  spaceLimits(&r),
			}}
		}
	}

	if err := control.FitsSpace(set); err != nil {
		return err
	}
	if err := s.affords(ctx, active...); err != nil {
		return err
	}
	if err := s.affords(ctx, shadows...); err != nil {
		return err
	}
	if err := s.checkSpaceLists(ctx, before, set); err != nil {
		return err
	}
	if err := s.engine.Prove(ctx, trial); err != nil {
		return err
	}

	j, err := s.engine.Open(ctx, trial)
	if err != nil {
		return err
	}
	defer j.Close()
	for _, r := range trial.Rules {
		r.Name = name // without the space's prefix
		err = s.runInlineTests(ctx, before, &domain.RuleSet{Rules: []domain.Rule{r}})
	}
	return err
}

// checkSpaceLists applies checkListMemory to a change of the space's rules.
func (s spaceRules) checkSpaceLists(ctx context.Context, before, next *domain.RuleSet) error {
	current := slices.Clone(before.Rules)
	for i := range current {
		current[i].PrevConf = nil // a space has no fallbacks, so these lists are not in memory
	}
	return s.checkListMemory(ctx, s.slug, current, next.Rules)
}

// spaceLimits returns the limits of a space's rule. A space sets none, but built-in versions come with theirs.
func spaceLimits(r *domain.Rule) domain.RuleLimits {
	if r.Active.IsZero() && r.Shadow != nil {
		return rules.LimitsOf(r.Shadow.Digest)
	}
	return rules.LimitsOf(r.Active)
}

// overSpaceQuota returns the error for a list of size bytes, with which the lists of a space exceed their quota.
func overSpaceQuota(name string, size int) error {
	return domain.Errorf(domain.Invalid, "The stored lists of a space must total at most %d bytes, and %s has %d. "+
		"Remove some entries.", domain.MaxSpaceLists, name, size)
}

// affords refuses rules whose stored lists exceed a space's quota. Lists take memory on every node, and a shard blocks
// while they are compiled.
func (s spaceRules) affords(ctx context.Context, rules ...domain.Rule) error {
	size := 0
	for i := range rules {
		for _, d := range host.LongLists(rules[i].Config) {
			text, err := s.List(ctx, d)
			if err != nil && domain.KindOf(err) != domain.NotFound { // loading reports a missing list
				return err
			}
			size += len(text)
			if size > domain.MaxSpaceLists {
				return overSpaceQuota(nameOfList(&rules[i], d), len(text))
			}
		}
	}
	return nil
}

// KeepList implements domain.PluginService.
func (s spaceRules) KeepList(ctx context.Context, c domain.KeepList) (domain.Digest, error) {
	if len(c.Text) > domain.MaxSpaceLists {
		return domain.Digest{}, overSpaceQuota("this list", len(c.Text))
	}
	return s.Controller.KeepList(ctx, c)
}

// Try implements domain.PluginService.
func (s spaceRules) Try(ctx context.Context, rule domain.Rule, item *domain.Item) (domain.RuleOutcome,
	[]domain.RuleLog, error) {
	config, err := s.pinLists(ctx, s.slug, rule.Name, rule.Config)
	rule.Config, rule.Limits = config, spaceLimits(&rule)
	if err == nil {
		err = s.affords(ctx, rule)
	}
	if err != nil {
		return domain.RuleOutcome{}, nil, err
	}
	return s.try(ctx, rule, item)
}

// History implements domain.PluginService. The states of versions are the server's, so a space gets the changes of its
// own rule in the same form.
func (s spaceRules) History(ctx context.Context, name string, limit int) (all []domain.VersionChange, err error) {
	revisions, err := NewEditor(s.spaces).Revisions(ctx, s.slug, name)
	for i, r := range revisions {
		c := domain.VersionChange{
			Name:       name,
			Version:    r.Version,
			Digest:     r.Digest,
			To:         domain.VersionActive,
			By:         r.By,
			Why:        r.Why,
			Generation: r.Generation,
			At:         r.At,
		}
		var before domain.RuleRevision
		if i+1 < len(revisions) {
			before = revisions[i+1]
		}
		switch {
		case r.Shadow != nil && !r.Shadow.Same(before.Shadow):
			c.Version = r.Shadow.Version
			c.Digest = r.Shadow.Digest
			c.To = domain.VersionShadow
		case r.Digest.IsZero():
			c.Version = before.Version
			c.Digest = before.Digest
			c.To = domain.VersionRetired
		}
		all = append(all, c)
	}
	return all[:min(len(all), limit)], err
}

// Stats implements domain.PluginService.
func (s spaceRules) Stats(ctx context.Context, rule string) ([]domain.VersionStats, error) {
	all, err := s.statsIn(ctx, s.slug, domain.SpaceRuleName(s.slug, rule))
	for i := range all {
		all[i].Rule = rule
	}
	return all, err
}

// Logs implements domain.PluginService.
func (s spaceRules) Logs(ctx context.Context, rule string, limit int) ([]domain.RuleLog, error) {
	return s.Controller.Logs(ctx, domain.SpaceRuleName(s.slug, rule), limit)
}
