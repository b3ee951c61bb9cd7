package rollout

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/rulefield"
)

// fieldsReadBy is fieldsRead for a stored version.
func (m *Controller) fieldsReadBy(ctx context.Context, rule string, c domain.Candidate) (rulefield.Set, error) {
	versions, err := m.control.Versions(ctx)
	return fieldsRead(rule, c, versions), err
}

// fieldsRead returns the on-demand fields that a candidate's conditions test or its manifest declares.
func fieldsRead(rule string, c domain.Candidate, versions []domain.PluginVersion) rulefield.Set {
	tested := decodeConditions(rule, c.Config).DeclaredFields()
	i := slices.IndexFunc(versions, func(v domain.PluginVersion) bool { return v.Digest == c.Digest })
	if i < 0 {
		return tested
	}

	declared := versions[i].Manifest.Fields
	return rulefield.Select(func(f *rulefield.Field) bool {
		return slices.Contains(tested, f) || slices.Contains(declared, f.Name)
	})
}
