package rollout

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/rulefield"
)

// needsFormat9Evidence reports whether a candidate reads a field that is unknown for content from before
// [domain.Format9].
func (m *Controller) needsFormat9Evidence(ctx context.Context, rule string, c domain.Candidate) (bool, error) {
	if decodeConditions(rule, c.Config).NeedsFormat9Evidence() {
		return true, nil
	}

	versions, err := m.control.Versions(ctx)
	i := slices.IndexFunc(versions, func(v domain.PluginVersion) bool { return v.Digest == c.Digest })
	if i < 0 {
		return false, err
	}
	return slices.ContainsFunc(rulefield.All(), func(f rulefield.Field) bool {
		return f.NeedsFormat9Evidence() && slices.Contains(versions[i].Manifest.Fields, f.Name)
	}), nil
}
