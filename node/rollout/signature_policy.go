package rollout

import (
	"context"
	"errors"
	"slices"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
)

// The reasons for which an unsigned version is quarantined or waits.
const (
	serverAsks      = "it has no signature of a known key, and this server takes only signed versions"
	ruleAsks        = "it has no signature of a known key, and the rule takes only signed versions"
	AwaitsSignature = "It waits for the signature of a known key, as this server takes only signed versions."
)

// waits reports whether a version's upload is paused until it is signed. It pauses after admission, because the
// signature also covers the manifest.
func (m *Controller) waits(v *domain.PluginVersion) bool {
	return v.State == domain.VersionAdmitted && m.policy.Lacks(v)
}

// explain adds the derived fields to a version: what it is waiting for, and which requested limits it does not get.
func (m *Controller) explain(v *domain.PluginVersion) {
	if m.waits(v) {
		v.Reason = AwaitsSignature
	}
	v.Gaps = v.Manifest.Limits.Beyond(m.console.Effective(domain.Rule{}, v.Manifest))
}

// withdraw quarantines the unsigned versions in rules that require signatures. Such a version may predate the
// requirement, or its key may have been removed. The rule falls back as it does when a circuit breaker opens, but the
// version stays quarantined until it is signed.
func (m *Controller) withdraw(ctx context.Context) error {
	set, err := m.control.RuleSet(ctx)
	if err != nil || !slices.ContainsFunc(set.Rules, func(r domain.Rule) bool { return m.policy.Asks(&r) }) {
		return err
	}
	versions, err := m.control.Versions(ctx)
	if err != nil {
		return err
	}
	for _, r := range set.Rules {
		for _, used := range uses(&r) {
			i := slices.IndexFunc(versions, func(v domain.PluginVersion) bool { return v.Name == r.Name && v.Digest == used.digest })
			if i < 0 || m.policy.Trusts(&r, &versions[i]) {
				continue
			}
			trip := domain.RuleTrip{Rule: r.Name, Digest: used.digest, Role: string(used.as), Cause: ruleAsks}
			if m.policy.Signed {
				trip.Cause = serverAsks
			}
			err = errors.Join(err, m.Quarantine(ctx, control.Quarantine{Meta: domain.Meta{At: m.now().UTC().Truncate(time.Millisecond)}, Trip: trip}))
		}
	}
	return err
}

// A use is a version and its role in a rule.
type use struct {
	digest domain.Digest
	as     domain.VersionState
}

// uses lists the versions that a rule may run. The standby comes first, so that an unsigned standby is withdrawn before
// it could replace the active version.
func uses(r *domain.Rule) (all []use) {
	if !r.Active.IsZero() && !r.Previous.IsZero() && !r.Barred {
		all = append(all, use{r.Previous, domain.VersionStandby})
	}
	if !r.Active.IsZero() && r.SuspendedUntil.IsZero() {
		all = append(all, use{r.Active, domain.VersionActive})
	}
	if r.Canary != nil {
		all = append(all, use{r.Canary.Digest, domain.VersionCanary})
	}
	if r.Shadow != nil {
		all = append(all, use{r.Shadow.Digest, domain.VersionShadow})
	}
	return all
}
