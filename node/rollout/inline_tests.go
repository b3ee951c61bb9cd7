package rollout

import (
	"bytes"
	"context"
	"encoding/json"
	"slices"

	"ticketing/domain"
)

// runInlineTests runs the tests of the configurations that a change brings into a rule set. Those that a rule already
// has are skipped, so a test that a later release breaks blocks neither rollbacks nor changes to other rules.
func (m *Controller) runInlineTests(ctx context.Context, before, next *domain.RuleSet) error {
	for _, r := range next.Rules {
		var known []domain.Candidate
		if i := slices.IndexFunc(before.Rules, func(old domain.Rule) bool { return old.Name == r.Name }); i >= 0 {
			old := &before.Rules[i]
			known = append(running(old), domain.Candidate{Digest: old.Previous, Config: old.PrevConf})
		}
		for _, c := range running(&r) {
			same := func(old domain.Candidate) bool { return old.Digest == c.Digest && bytes.Equal(old.Config, c.Config) }
			if slices.ContainsFunc(known, same) || !hasInlineTests(c.Config) {
				continue
			}
			j, err := m.console.Consult(ctx, domain.Rule{
				Name:   r.Name,
				Active: c.Digest,
				Config: c.Config,
				Limits: r.Limits,
			})
			if err != nil {
				return err
			}
			j.Close()
		}
	}
	return nil
}

// running returns the active version of a rule, its shadow and its canary, as far as it has them.
func running(r *domain.Rule) (all []domain.Candidate) {
	for _, c := range []*domain.Candidate{{Digest: r.Active, Config: r.Config}, r.Shadow, r.Canary} {
		if c != nil && !c.Digest.IsZero() {
			all = append(all, *c)
		}
	}
	return all
}

// hasInlineTests reports whether a configuration has rules with tests. It ignores members that belong to other plugins.
func hasInlineTests(config []byte) bool {
	var c struct{ Rules []struct{ Tests []any } }
	_ = json.Unmarshal(config, &c) // loading reports a malformed configuration
	return slices.ContainsFunc(c.Rules, func(r struct{ Tests []any }) bool { return len(r.Tests) > 0 })
}
