package domain

import "slices"

// VersionState is the lifecycle state of a plugin version. The values are stored and appear in the API, so they must
// never change.
type VersionState string

// The states of a plugin version. A version is uploaded, admitted, compiled and probed before a rule can use it as its
// shadow, canary or active version. A replaced version drains, and then stays on standby until there is a newer
// rollback target.
const (
	VersionUploaded VersionState = "uploaded" // the module is stored
	VersionAdmitted VersionState = "admitted" // passed the static checks
	VersionCompiled VersionState = "compiled" // compiled within the limits
	VersionProbed   VersionState = "probed"   // passed its golden tests on this server
	VersionShadow   VersionState = "shadow"   // evaluates content for statistics only
	VersionCanary   VersionState = "canary"   // moderates the content of a share of the authors
	VersionActive   VersionState = "active"   // moderates content
	VersionDraining VersionState = "draining" // replaced, but some shards may still use it
	// VersionStandby is a replaced version that is kept for rollback. The rule's next change retires it, unless it is
	// still the rollback target.
	VersionStandby     VersionState = "standby"
	VersionRetired     VersionState = "retired"     // no longer used; can be probed again
	VersionRejected    VersionState = "rejected"    // failed a check; uploading it again starts over
	VersionQuarantined VersionState = "quarantined" // temporarily disabled for repeated failures or a missing signature
)

// versionTransitions lists the states that can follow each state.
var versionTransitions = map[VersionState][]VersionState{
	"":                 {VersionUploaded},
	VersionUploaded:    {VersionAdmitted, VersionRejected},
	VersionAdmitted:    {VersionCompiled, VersionRejected},
	VersionCompiled:    {VersionProbed, VersionRejected},
	VersionProbed:      {VersionShadow, VersionCanary, VersionActive, VersionRetired, VersionCompiled},
	VersionShadow:      {VersionCanary, VersionActive, VersionStandby, VersionRetired, VersionQuarantined},
	VersionCanary:      {VersionShadow, VersionActive, VersionStandby, VersionRetired, VersionQuarantined},
	VersionActive:      {VersionDraining, VersionQuarantined, VersionRetired},
	VersionDraining:    {VersionStandby, VersionActive, VersionQuarantined, VersionRetired, VersionShadow, VersionCanary},
	VersionStandby:     {VersionShadow, VersionCanary, VersionActive, VersionRetired, VersionQuarantined},
	VersionRetired:     {VersionCompiled, VersionProbed, VersionRejected, VersionShadow, VersionCanary, VersionActive},
	VersionRejected:    {VersionUploaded},
	VersionQuarantined: {VersionStandby, VersionActive, VersionRetired},
}

// CanBecome reports whether the transition from s to next is allowed. The empty state precedes the upload.
func (s VersionState) CanBecome(next VersionState) bool {
	return slices.Contains(versionTransitions[s], next)
}

// Known reports whether this release supports the state.
func (s VersionState) Known() bool {
	_, ok := versionTransitions[s]
	return ok && s != ""
}

// Runnable reports whether a rule may use a version in this state: it has passed its golden tests and is not
// quarantined.
func (s VersionState) Runnable() bool {
	return (s.CanBecome(VersionActive) && s != VersionQuarantined) || s == VersionActive
}
