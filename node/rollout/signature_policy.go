package rollout

import (
	"context"
	"errors"
	"slices"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
)

// Why a version is given up that the server or its rule does not take, and what one waits for.
const (
	serverAsks      = "it has no signature of a known key, and this server takes only signed versions"
	ruleAsks        = "it has no signature of a known key, and the rule takes only signed versions"
	AwaitsSignature = "It waits for the signature of a known key, as this server takes only signed versions."
)

// waits reports whether a version stays as it is until it is signed. Its manifest, which is signed too, is known by then.
func (m *Controller) waits(v *domain.PluginVersion) bool {
	return v.State == domain.VersionAdmitted && m.policy.Lacks(v)
}

// explain makes a version say what is not in the registry: what it waits for, and which limits it does not get as it asks.
func (m *Controller) explain(v *domain.PluginVersion) {
	if m.waits(v) {
		v.Reason = AwaitsSignature
	}
	v.Gaps = v.Manifest.Limits.Beyond(m.console.Effective(domain.Rule{}, v.Manifest))
}

// withdraw takes versions without a signature from the rules that the server or the rule itself lets use only signed ones: they may have come
// there before it did, or their key may have been removed. What becomes of a rule is as if they failed too often, but that they stay in quarantine
// until they are signed.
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
			if e := m.platform(); e != nil { // there are no signatures before
				return e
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

// A use is a version that a rule uses, and as what.
type use struct {
	digest domain.Digest
	as     domain.VersionState
}

// uses lists the versions that may judge by a rule, with what the active one is replaced by before it: an unsigned one is no good.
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
