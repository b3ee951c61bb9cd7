package rollout

import (
	"context"
	"slices"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/plugins/preset"
)

// setAttempts bounds how often a change is prepared again after a concurrent change to another rule.
const setAttempts = 5

// Plugins implements domain.PluginService.
func (m *Controller) Plugins(ctx context.Context) ([]domain.PluginVersion, error) {
	all, err := m.control.Versions(ctx)
	for i := range all {
		m.explain(&all[i])
	}
	return all, err
}

// RuleSet implements domain.PluginService.
func (m *Controller) RuleSet(ctx context.Context) (domain.RuleSet, error) {
	return m.control.RuleSet(ctx)
}

// History implements domain.PluginService.
func (m *Controller) History(ctx context.Context, name string, limit int) ([]domain.VersionChange, error) {
	return m.control.History(ctx, name, limit)
}

// SetRule implements domain.PluginService.
func (m *Controller) SetRule(ctx context.Context, c domain.SetRule) (domain.RuleSet, error) {
	set, err := m.apply(ctx, c, m.control.SetRule)
	return set, domain.Wrap("node.SetRule", err)
}

func (m *Controller) apply(ctx context.Context, c domain.SetRule, commit commitFunc) (domain.RuleSet, error) {
	return m.commitChange(ctx, func() (domain.RuleSet, bool, error) { return m.trySet(ctx, c, commit) })
}

// commitChange repeats an attempt while it loses races, and distributes the server-wide rule set that it committed.
func (m *Controller) commitChange(ctx context.Context,
	attempt func() (next domain.RuleSet, raced bool, err error)) (domain.RuleSet, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for n := 1; ; n++ {
		next, raced, err := attempt()
		if raced && n < setAttempts {
			continue
		}
		if err != nil || next.Generation == 0 {
			return next, err
		}
		if err := m.distribute(ctx, next); err != nil { // the change is committed, so Reconcile retries
			m.log.Warn("rule set committed, but not yet distributed to all shards", "generation", next.Generation, "error", err)
		}
		return next, nil
	}
}

// trySet prepares a change and commits it. raced reports that the rule set has changed since the preparation.
func (m *Controller) trySet(ctx context.Context, c domain.SetRule,
	commit commitFunc) (next domain.RuleSet, raced bool, err error) {
	set, err := m.control.RuleSet(ctx)
	if err != nil {
		return set, false, err
	}
	presetLimits(&set, &c)
	if err := m.pinChange(ctx, domain.FirstSpace, &c); err != nil {
		return set, false, err
	}
	next, err = m.changed(ctx, set, &c)
	if err != nil {
		return set, false, err
	}
	if err := m.checkLimits(&set, &c); err != nil {
		return set, false, err
	}
	if err := m.prepareChanged(ctx, set, next); err != nil {
		return set, false, err
	}
	c.Prepared = set.Generation
	next, err = commit(ctx, c)
	return next, domain.KindOf(err) == domain.Conflict, err // other conflicts were ruled out above
}

// changed returns the rule set that control would commit for a change.
func (m *Controller) changed(ctx context.Context, set domain.RuleSet, c *domain.SetRule) (domain.RuleSet,
	error) {
	versions, err := m.registry.Versions(ctx)
	if err != nil {
		return set, err
	}
	return m.policy.Change(set, c, m.now(), func(name string, d domain.Digest) (domain.PluginVersion, bool) {
		i := slices.IndexFunc(versions, func(v domain.PluginVersion) bool { return v.Name == name && v.Digest == d })
		if i < 0 {
			return domain.PluginVersion{}, false
		}
		return versions[i], true
	})
}

// checkLimits refuses limits that the engine would lower. A rule may keep the limits that it already has.
func (m *Controller) checkLimits(set *domain.RuleSet, c *domain.SetRule) error {
	if slices.ContainsFunc(set.Rules, func(r domain.Rule) bool { return r.Name == c.Name && r.Limits == c.Limits }) {
		return nil
	}
	_, most := m.console.Limits()
	return c.Limits.Within(most)
}

// KeepList implements domain.PluginService.
func (m *Controller) KeepList(ctx context.Context, c domain.KeepList) (domain.Digest, error) {
	m.listMu.Lock()
	defer m.listMu.Unlock()
	return m.control.KeepList(ctx, c)
}

// List implements domain.PluginService.
func (m *Controller) List(ctx context.Context, d domain.Digest) ([]byte, error) {
	return m.registry.Module(ctx, d)
}

// Resume implements domain.PluginService.
func (m *Controller) Resume(ctx context.Context, c domain.ResumeVersion) (domain.RuleSet, error) {
	const op = "node.Resume"
	m.mu.Lock()
	defer m.mu.Unlock()
	set, err := m.control.RuleSet(ctx)
	if err != nil {
		return set, domain.Wrap(op, err)
	}
	if err := m.prepareChanged(ctx, set, control.Released(set, c.Name, c.Digest, m.now())); err != nil {
		return set, domain.Wrap(op, err)
	}
	if set, err = m.control.Resume(ctx, c); err != nil {
		return set, domain.Wrap(op, err)
	}
	return set, domain.Wrap(op, m.distribute(ctx, set))
}

// Sign implements domain.PluginService. The upload of a version that was waiting for a signature continues.
func (m *Controller) Sign(ctx context.Context, c domain.SignVersion) (domain.PluginVersion, error) {
	m.uploads.begin(c.Digest)
	defer m.uploads.end(c.Digest)
	v, err := m.control.Sign(ctx, c)
	if err == nil {
		v, err = m.advance(ctx, v)
	}
	m.explain(&v)
	return v, err
}

// Signers implements domain.PluginService.
func (m *Controller) Signers(ctx context.Context) ([]domain.SignerKey, error) {
	return m.control.Signers(ctx)
}

// SetSigner implements domain.PluginService. When it returns, no rule that requires signatures runs a version that only
// a removed key had signed.
func (m *Controller) SetSigner(ctx context.Context, c domain.SetSigner) ([]domain.SignerKey, error) {
	keys, err := m.control.SetSigner(ctx, c)
	if err != nil || !c.Remove {
		return keys, err
	}
	if err := m.withdraw(ctx); err != nil { // the key is removed, and the leader of control retries
		m.log.Warn("signing key removed, but versions signed only by that key are not yet removed from rules", "key", c.Key.ID(), "error", err)
	}
	return keys, nil
}

// Stats implements domain.PluginService.
func (m *Controller) Stats(ctx context.Context, rule string) ([]domain.VersionStats, error) {
	return m.statsIn(ctx, domain.FirstSpace, rule)
}

// statsIn returns the statistics of a rule, with the samples that the operators of its space may read.
func (m *Controller) statsIn(ctx context.Context, space, rule string) ([]domain.VersionStats, error) {
	stats, err := m.moderation.Stats(ctx, rule)
	if err == nil {
		err = m.moderation.LoadShadowExcerpts(ctx, space, stats)
	}
	return stats, err
}

// Usage implements domain.PluginService.
func (m *Controller) Usage(ctx context.Context) ([]domain.RuleUsage, error) {
	return m.usage(ctx), nil
}

// Preset implements domain.PluginService.
func (m *Controller) Preset(v domain.PluginVersion, present ...domain.Preset) (domain.Preset, error) {
	return preset.Choose(&v, present...)
}

// Limits implements domain.PluginService.
func (m *Controller) Limits() (usual, most domain.RuleLimits) { return m.console.Limits() }

// Effective implements domain.PluginService.
func (m *Controller) Effective(rule domain.Rule, manifest domain.Manifest) domain.RuleLimits {
	return m.console.Effective(rule, manifest)
}

// Try implements domain.PluginService.
func (m *Controller) Try(ctx context.Context, rule domain.Rule, item *domain.Item) (domain.RuleOutcome, []domain.RuleLog, error) {
	config, err := m.pinLists(ctx, domain.FirstSpace, rule.Name, rule.Config)
	rule.Config = config
	if err != nil {
		return domain.RuleOutcome{}, nil, domain.Wrap("node.Try", err)
	}
	return m.try(ctx, rule, item)
}

// try is Try for a rule whose lists are pinned.
func (m *Controller) try(ctx context.Context, rule domain.Rule, item *domain.Item) (domain.RuleOutcome,
	[]domain.RuleLog, error) {
	const op = "node.Try"
	versions, err := m.control.Versions(ctx)
	if err != nil {
		return domain.RuleOutcome{}, nil, domain.Wrap(op, err)
	}
	for i := range versions {
		if v := &versions[i]; v.Name == rule.Name && v.Digest == rule.Active {
			if err := m.policy.Testable(v); err != nil {
				return domain.RuleOutcome{}, nil, domain.Wrap(op, err)
			}
		}
	}
	return m.console.Try(ctx, rule, item)
}
