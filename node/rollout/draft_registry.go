package rollout

import (
	"context"
	"slices"

	"ticketing/domain"
)

// A registry has the plugin versions and the lists that rule changes are validated against.
type registry interface {
	domain.ModuleSource
	Versions(ctx context.Context) ([]domain.PluginVersion, error)
	NamedLists(ctx context.Context, space string) ([]domain.NamedList, error)
}

// A draftRegistry shows a registry as it would be after a dry run's uploads and list changes.
type draftRegistry struct {
	registry
	blobs    map[domain.Digest][]byte // modules, and the texts of lists
	versions []domain.PluginVersion
	lists    []domain.NamedList // a zero digest marks a deleted list
}

// add makes a module or a list's text available under its digest.
func (r *draftRegistry) add(blob []byte) domain.Digest {
	d := domain.DigestOf(blob)
	r.blobs[d] = blob
	return d
}

func (r *draftRegistry) Module(ctx context.Context, d domain.Digest) ([]byte, error) {
	if blob, ok := r.blobs[d]; ok {
		return blob, nil
	}
	return r.registry.Module(ctx, d)
}

// Versions puts the draft's versions first, so that they hide an earlier upload that was rejected.
func (r *draftRegistry) Versions(ctx context.Context) ([]domain.PluginVersion, error) {
	stored, err := r.registry.Versions(ctx)
	return slices.Concat(r.versions, stored), err
}

func (r *draftRegistry) NamedLists(ctx context.Context, space string) ([]domain.NamedList, error) {
	all, err := r.registry.NamedLists(ctx, space)
	for _, l := range r.lists {
		all = slices.DeleteFunc(all, func(old domain.NamedList) bool { return old.Name == l.Name && old.Space == l.Space })
		if !l.Digest.IsZero() {
			all = append(all, l) // after a space's own list of the same name, which takes precedence
		}
	}
	return all, err
}
