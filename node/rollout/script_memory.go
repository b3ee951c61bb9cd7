package rollout

import (
	"context"

	"ticketing/domain"
)

// ScriptMemory implements domain.PluginService. Spaces take turns in the pool, so only the largest one counts.
func (m *Controller) ScriptMemory(ctx context.Context) (domain.ScriptMemory, error) {
	const op = "rollout.ScriptMemory"
	var largest []domain.Rule
	for mark := uint64(0); m.console.PoolMemory() > 0; {
		spaces, err := m.control.SpacesSince(ctx, mark)
		if err != nil {
			return domain.ScriptMemory{}, domain.Wrap(op, err)
		}
		if len(spaces) == 0 {
			break
		}

		for _, s := range spaces {
			mark = s.Space.Changed
			if m.scriptBytes(s.Rules) > m.scriptBytes(largest) {
				largest = s.Rules
			}
		}
	}

	usage, err := m.scriptMemoryWith(ctx, largest)
	return usage, domain.Wrap(op, err)
}

// ScriptMemory implements domain.PluginService. It reveals nothing about other spaces.
func (s spaceRules) ScriptMemory(ctx context.Context) (domain.ScriptMemory, error) {
	set, err := s.RuleSet(ctx)
	if err != nil {
		return domain.ScriptMemory{}, err
	}
	return s.scriptMemoryWith(ctx, set.Rules)
}

// scriptMemoryWith counts the server-wide scripts together with those of a space.
func (m *Controller) scriptMemoryWith(ctx context.Context, inSpace []domain.Rule) (domain.ScriptMemory, error) {
	server, err := m.control.RuleSet(ctx)
	if err != nil {
		return domain.ScriptMemory{}, err
	}
	return domain.ScriptMemory{
		Needed: m.scriptBytes(server.Rules) + m.scriptBytes(inSpace),
		Share:  m.console.PoolMemory(),
	}, nil
}

// scriptBytes returns what one instance of each active, shadow and canary script takes.
func (m *Controller) scriptBytes(rules []domain.Rule) (total int64) {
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
