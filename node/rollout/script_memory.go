package rollout

import (
	"cmp"
	"context"
	"slices"

	"ticketing/domain"
)

// ScriptMemory implements domain.PluginService.
func (m *Controller) ScriptMemory(ctx context.Context) (domain.ScriptMemory, error) {
	const op = "rollout.ScriptMemory"
	set, err := m.control.RuleSet(ctx)
	if err != nil {
		return domain.ScriptMemory{}, domain.Wrap(op, err)
	}

	usage, err := m.scriptMemory(ctx, domain.FirstSpace, set.Rules)
	return usage, domain.Wrap(op, err)
}

// ScriptMemory implements domain.PluginService. It reveals nothing about other spaces.
func (s spaceRules) ScriptMemory(ctx context.Context) (domain.ScriptMemory, error) {
	set, err := s.RuleSet(ctx)
	if err != nil {
		return domain.ScriptMemory{}, err
	}
	return s.scriptMemory(ctx, s.slug, set.Rules)
}

// scriptWarning returns a warning if the draft changes a script, and the scripts would not fit.
func (d *draft) scriptWarning(ctx context.Context) (string, error) {
	changesScript := slices.ContainsFunc(d.after.Rules, func(r domain.Rule) bool {
		return r.Changed > d.before.Generation && d.rules.scriptBytes(r) > 0
	})
	if !changesScript {
		return "", nil
	}

	usage, err := d.rules.scriptMemory(ctx, d.space, d.after.Rules)
	return usage.Warning(), err
}

// scriptMemory counts the given rules of a space or of the server, together with those that run on the same items.
func (m *Controller) scriptMemory(ctx context.Context, space string, own []domain.Rule) (domain.ScriptMemory, error) {
	usage := domain.ScriptMemory{Share: m.console.PoolMemory(), DiskFull: m.console.LacksDiskForImages()}
	if usage.Share == 0 || len(own) == 0 {
		return usage, nil
	}
	others, err := m.rulesBeside(ctx, space)
	if err != nil {
		return usage, err
	}

	all := slices.Concat(own, others)
	usage.Needed = m.scriptBytes(all...)
	usage.Largest = slices.MaxFunc(all, func(a, b domain.Rule) int {
		return cmp.Compare(m.scriptBytes(a), m.scriptBytes(b))
	}).Name
	return usage, nil
}

// rulesBeside returns the server-wide rules for a space. For the server, it returns those of the space with the largest
// scripts, because spaces take turns in the pool.
func (m *Controller) rulesBeside(ctx context.Context, space string) (largest []domain.Rule, _ error) {
	if space != domain.FirstSpace {
		server, err := m.control.RuleSet(ctx)
		return server.Rules, err
	}

	for mark := uint64(0); ; {
		spaces, err := m.control.SpacesSince(ctx, mark)
		if err != nil || len(spaces) == 0 {
			return largest, err
		}

		for _, s := range spaces {
			mark = s.Space.Changed
			if m.scriptBytes(s.Rules...) > m.scriptBytes(largest...) {
				largest = s.Rules
			}
		}
	}
}

// scriptBytes returns what one instance of each active, shadow and canary script takes.
func (m *Controller) scriptBytes(rules ...domain.Rule) (total int64) {
	for _, r := range rules {
		total += m.console.ScriptMemory(r.Active)
		for _, c := range []*domain.Candidate{r.Shadow, r.Canary} {
			if c != nil {
				total += m.console.ScriptMemory(c.Digest)
			}
		}
	}
	return total
}
