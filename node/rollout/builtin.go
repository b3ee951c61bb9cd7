package rollout

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"ticketing/domain"
	"ticketing/plugins/rules"
)

// seed registers the built-in rules. In a cluster that has never had rules, it also activates those that are on by
// default.
func (m *Controller) seed(ctx context.Context) error {
	if m.seeded.Load() {
		return nil
	}
	builtin := rules.Builtin()
	for _, b := range builtin {
		if err := m.RegisterBuiltin(ctx, b); err != nil {
			return fmt.Errorf("built-in rule %s: %w", b.Name, err)
		}
	}
	builtin = slices.DeleteFunc(builtin, func(b rules.Rule) bool { return !b.Active })
	err := m.control.Once(ctx, "rules", func(ctx context.Context) error {
		set, err := m.control.RuleSet(ctx)
		if err != nil {
			return err
		}
		for _, b := range builtin[min(int(set.Generation), len(builtin)):] { // resumes after a crash
			c := domain.SetRule{By: System, Name: b.Name, Active: b.Digest, Config: b.Config, IfMatch: domain.AnyMatch}
			if _, err := m.SetRule(ctx, c); err != nil {
				return fmt.Errorf("built-in rule %s: %w", b.Name, err)
			}
		}
		return nil
	})
	if err == nil {
		m.seeded.Store(true)
	}
	return err
}

// RegisterBuiltin uploads a built-in rule. If the rule runs the built-in module of an earlier release, the new module
// replaces it, so that every server gets the fixes. This happens once per module and cluster, and preserves the
// operators' choices: a custom module or configuration, a retired rule, and a later rollback.
func (m *Controller) RegisterBuiltin(ctx context.Context, b rules.Rule) error {
	versions, err := m.control.Versions(ctx)
	if err != nil {
		return err
	}
	if b.Name == rules.PersonalInfo && hasOnlyUploads(versions, b.Name) {
		m.log.Warn("built-in rule is not installed, because an uploaded plugin has its name", "rule", b.Name)
		return nil
	}

	v, err := m.uploadBuiltin(ctx, b, versions)
	if err != nil {
		return err
	}
	return m.control.Once(ctx, "builtin "+b.Name+" "+v.Digest.String(), func(ctx context.Context) error {
		set, err := m.control.RuleSet(ctx)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(set.Rules, func(r domain.Rule) bool { return r.Name == b.Name })
		if i < 0 || !set.Rules[i].Trusted || set.Rules[i].Active == v.Digest {
			return nil
		}
		return m.renew(ctx, &set.Rules[i], b, v)
	})
}

// hasOnlyUploads reports whether a plugin exists, and has no built-in version.
func hasOnlyUploads(versions []domain.PluginVersion, name string) bool {
	named := func(v domain.PluginVersion) bool { return v.Name == name }
	builtin := func(v domain.PluginVersion) bool { return named(v) && v.Builtin }
	return slices.ContainsFunc(versions, named) && !slices.ContainsFunc(versions, builtin)
}

// uploadBuiltin returns the stored version of a built-in rule. It uploads the module only if no runnable version has
// it, which saves sending several megabytes through Raft at every start.
func (m *Controller) uploadBuiltin(ctx context.Context, b rules.Rule,
	versions []domain.PluginVersion) (domain.PluginVersion, error) {
	for _, v := range versions {
		if v.Name == b.Name && v.Digest == b.Digest && v.State.Runnable() {
			return v, nil
		}
	}
	v, _, err := m.Upload(ctx, domain.UploadPlugin{By: System, Name: b.Name, Module: b.Module, Builtin: true})
	return v, err
}

// renew switches a rule to a built-in version.
func (m *Controller) renew(ctx context.Context, r *domain.Rule, b rules.Rule, v domain.PluginVersion) error {
	c := domain.SetRule{
		By:        System,
		Name:      r.Name,
		Active:    v.Digest,
		Config:    r.Config,
		OnFailure: r.OnFailure,
		Scope:     r.Scope,
		IfMatch:   r.Changed,
		Shadow:    r.Shadow,
		Canary:    r.Canary,
		Limits:    r.Limits,
		Signed:    r.Signed,
		Older:     true,
		Why:       "updated with the server's release",
	}
	if b.CameWith(r.Config) {
		c.Config = b.Config
	} else if b.Calibrated && !bytes.Equal(r.Config, b.Config) {
		m.log.Info("built-in rule keeps its version, because it has a custom configuration", "rule", r.Name,
			"version", r.Version, "available", v.Version)
		return nil
	}
	_, err := m.SetRule(ctx, c)
	switch domain.KindOf(err) {
	case domain.OK:
		m.log.Info("built-in rule switched to the version bundled with this release", "rule", r.Name, "version", v.Version, "before", r.Version)
	case domain.Invalid: // an operator must fix the configuration
		m.log.Warn("built-in rule keeps its current version; the version bundled with this release cannot be used", "rule", r.Name, "version", v.Version, "error", err)
		return nil
	}
	return err
}

// presetLimits gives a built-in rule its default limits when it is activated, unless the change sets limits.
func presetLimits(set *domain.RuleSet, c *domain.SetRule) {
	judges := func(r domain.Rule) bool { return r.Name == c.Name && !r.Active.IsZero() }
	if c.Limits == (domain.RuleLimits{}) && !slices.ContainsFunc(set.Rules, judges) {
		c.Limits = rules.LimitsOf(c.Active)
	}
}
