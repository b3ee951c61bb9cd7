package presets

import (
	"cmp"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
)

// version returns the version that the space's rule gets. It is based on the space's active version, or else the
// server's.
func (r *ruleState) version() (domain.PluginVersion, bool) {
	v := r.updated(cmp.Or(r.own.Active, r.server.Active))
	return v, v.State.Runnable()
}

// updated returns the newest runnable built-in version in place of an older built-in version or the zero digest. An
// uploaded or retrained version is returned unchanged.
func (r *ruleState) updated(digest domain.Digest) (found domain.PluginVersion) {
	for _, v := range r.Versions { // oldest first
		replaces := v.Builtin && v.State.Runnable() && (found.Builtin || digest.IsZero())
		if v.Name == r.name && (v.Digest == digest || replaces) {
			found = v
		}
	}
	return found
}

// outdated reports whether a rule runs a built-in version that has a successor.
func (r *ruleState) outdated(rule *domain.Rule) bool {
	v := r.updated(rule.Active)
	return on(rule) && v.Builtin && v.Digest != rule.Active
}

// changesFrom lists how the updated version with a configuration differs from a rule.
func (r *ruleState) changesFrom(rule *domain.Rule, config []byte) []ruleconfig.Change {
	changes := diff(rule.Config, config)
	if !r.outdated(rule) {
		return changes
	}

	return slices.Insert(changes, 0, ruleconfig.Change{
		Path:    []string{"Built-in version"},
		Removed: []string{rule.Version},
		Added:   []string{r.updated(rule.Active).Version},
	})
}

// hasUploads reports whether the plugin has a version that is not built in.
func (r *ruleState) hasUploads() bool {
	return slices.ContainsFunc(r.Versions, func(v domain.PluginVersion) bool { return v.Name == r.name && !v.Builtin })
}
