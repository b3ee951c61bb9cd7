package control

import (
	"bytes"
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Quarantine uses exponential backoff: its duration starts at firstQuarantine and doubles up to maxQuarantine. The
// backoff resets after quarantineResetAfter without a quarantine.
const (
	firstQuarantine      = 30 * time.Second
	maxQuarantine        = time.Hour
	quarantineResetAfter = 24 * time.Hour
)

// A Step advances a version through its admission checks. It takes effect only if the version is still in state From.
type Step struct {
	domain.Meta `cbor:"1,keyasint"`
	Name        string               `cbor:"2,keyasint"`
	Digest      domain.Digest        `cbor:"3,keyasint"`
	From        domain.VersionState  `cbor:"4,keyasint"`
	To          domain.VersionState  `cbor:"5,keyasint"`
	Reason      string               `cbor:"6,keyasint,omitempty"` // set on rejection
	Manifest    domain.Manifest      `cbor:"7,keyasint,omitzero"`  // set on admission
	Golden      []domain.GoldenFault `cbor:"8,keyasint,omitempty"` // set on rejection
}

// step advances a version through its admission checks. It does nothing if the version is no longer in state c.From.
func (s *service) step(tx *shard.Tx, c *Step) (domain.PluginVersion, error) {
	set := currentRuleSet(&tx.View)
	p, n, ok := findVersion(&tx.View, &set, c.Name, c.Digest)
	if !ok {
		return p, domain.Errorf(domain.NotFound, "Plugin %s has no version with this digest.", c.Name)
	}
	if p.State != c.From {
		return p, nil
	}

	switch c.To {
	case domain.VersionAdmitted:
		p.Manifest = c.Manifest
	case domain.VersionRejected:
		p.Reason = c.Reason
		p.Golden = c.Golden
	case domain.VersionCompiled, domain.VersionProbed:
	default:
		return p, domain.Errorf(domain.Conflict, "This operation cannot change a version's state to %s.", c.To)
	}

	err := transitionVersion(tx, &p, n, c.To, changeCause{why: c.Reason})
	return p, err
}

// Step advances a version through its admission checks, and returns the resulting version.
func (c Client) Step(ctx context.Context, cmd Step) (domain.PluginVersion, error) {
	v, _, err := system.Command[domain.PluginVersion](ctx, c.sys, Name, 0, opStep, &cmd)
	return v, err
}

// A Quarantine removes a version from one of its roles, for example because it failed too often or lacks a signature.
// The command's time is when the circuit breaker tripped.
type Quarantine struct {
	domain.Meta `cbor:"1,keyasint"`
	Trip        domain.RuleTrip `cbor:"2,keyasint"`
}

// clockSkew is the tolerated difference between node clocks when deciding whether a failure predates a state change.
const clockSkew = 10 * time.Second

// quarantine removes a failing version from its role, and falls back to the last good version if it was active. Every
// node that saw the failures reports them, and the first report wins. Reports that predate the version's current state
// are ignored.
func (s *service) quarantine(tx *shard.Tx, c *Quarantine) (domain.RuleSet, error) {
	set := currentRuleSet(&tx.View)

	r := findRule(&set, c.Trip.Rule)
	if r == nil || !usesFailedVersion(r, &c.Trip) {
		return set, nil
	}

	p, n, ok := findVersion(&tx.View, &set, r.Name, c.Trip.Digest)
	outdated := tx.At().Add(clockSkew).Before(p.ChangedAt) && !domain.FutureDated(p.ChangedAt, tx.Now())
	if !ok || outdated {
		return set, nil
	}

	next, err := s.withoutFailedVersion(tx, &set, r, &p, &c.Trip)
	if err != nil {
		return set, err
	}

	by := changeCause{why: truncateReason(c.Trip.Cause), generation: set.Generation + 1, trip: &c.Trip}
	judged := c.Trip.Role != string(domain.VersionStandby)
	// The version is not quarantined if it keeps running in another role or with another configuration.
	if (judged && roles(&next)[p.Digest] == "") || !next.SuspendedUntil.IsZero() {
		startQuarantine(tx, &p, by.why)
		if !next.SuspendedUntil.IsZero() {
			next.SuspendedUntil = p.Until
		}
		if err := transitionVersion(tx, &p, n, domain.VersionQuarantined, by); err != nil {
			return set, err
		}
		by.why = "instead of " + p.Version + ": " + by.why
	} else {
		by.why = "without the configuration that it had as " + c.Trip.Role + ": " + by.why
	}
	return s.commit(tx, set, next, by)
}

// usesFailedVersion reports whether the rule still uses the version in the role and with the configuration in which it
// failed, and has not already been suspended or barred from using it.
func usesFailedVersion(r *domain.Rule, t *domain.RuleTrip) bool {
	failed := func(d domain.Digest, config []byte) bool {
		return d == t.Digest && (t.Config.IsZero() || t.Config == domain.DigestOf(config))
	}
	switch t.Role {
	case string(domain.VersionActive):
		return failed(r.Active, r.Config) && r.SuspendedUntil.IsZero()
	case string(domain.VersionCanary):
		return r.Canary != nil && failed(r.Canary.Digest, r.Canary.Config)
	case string(domain.VersionShadow):
		return r.Shadow != nil && failed(r.Shadow.Digest, r.Shadow.Config)
	case string(domain.VersionStandby):
		return failed(r.Previous, r.PrevConf) && !r.Barred
	}
	return false
}

// withoutFailedVersion returns the rule without the failed version in its role. A canary or shadow is removed. A
// standby version remains as the rollback target. An active version is replaced by the last good one, which may be the
// same version with its previous configuration. If there is none, the rule is suspended, and the caller must set the
// end of the suspension.
func (s *service) withoutFailedVersion(tx *shard.Tx, set *domain.RuleSet, r *domain.Rule, p *domain.PluginVersion,
	t *domain.RuleTrip) (domain.Rule, error) {
	next := *r
	switch t.Role {
	case string(domain.VersionCanary):
		next.Canary = nil
		return next, nil
	case string(domain.VersionShadow):
		next.Shadow = nil
		return next, nil
	case string(domain.VersionStandby):
		return next, nil // commit disables the fallback
	}

	good, _, ok := findVersion(&tx.View, set, r.Name, r.Previous)
	same := good.Digest == p.Digest
	if !ok || (same && bytes.Equal(r.PrevConf, r.Config)) || !good.State.Runnable() || !s.policy.Trusts(r, &good) {
		next.SuspendedUntil = tx.At()
		return next, nil
	}

	next.Active = good.Digest
	next.Version = good.Version
	next.Trusted = good.Builtin
	next.Config = r.PrevConf

	// No earlier good version is known.
	next.Previous = domain.Digest{}
	next.PrevVersion = ""
	next.PrevConf = nil

	for _, c := range []**domain.Candidate{&next.Canary, &next.Shadow} {
		*c = unlessActive(*c, &next)
		if *c != nil && (*c).Digest == p.Digest && !same {
			*c = nil
		}
	}
	return next, nil
}

// startQuarantine sets the end time and the reason of a version's quarantine, and advances its backoff.
func startQuarantine(tx *shard.Tx, p *domain.PluginVersion, why string) {
	if tx.At().Sub(p.Until) > quarantineResetAfter {
		p.Trips = 0
	}
	d := maxQuarantine
	if p.Trips < 7 { // 30 s · 2⁷ is over an hour
		d = min(d, firstQuarantine<<p.Trips)
	}
	p.Trips++
	p.Until = tx.At().Add(d)
	p.Reason = why
}

// truncateReason shortens a reason to at most [domain.MaxWhy] bytes, at a UTF-8 boundary.
func truncateReason(why string) string {
	if len(why) <= domain.MaxWhy {
		return why
	}
	n := domain.MaxWhy
	for n > 0 && why[n]&0xc0 == 0x80 {
		n--
	}
	return why[:n]
}

// Quarantine removes a version from a role, unless another node has already done so. It returns the resulting rule set.
func (c Client) Quarantine(ctx context.Context, cmd Quarantine) (domain.RuleSet, error) {
	set, _, err := system.Command[domain.RuleSet](ctx, c.sys, Name, 0, opQuarantine, &cmd)
	return set, err
}

// A Settle completes pending state changes. A version finishes draining once every shard uses the generation that
// replaced it, and leaves quarantine once the quarantine has expired.
type Settle struct {
	domain.Meta `cbor:"1,keyasint"`
	Generation  uint64 `cbor:"2,keyasint"` // the generation that all moderation shards have reached
}

// Settled returns the rule set that [Client.Settle] will produce once every shard has the current generation, so that
// nodes can prepare it in advance. due reports whether any version is ready to settle, even if the set does not change.
func (p Policy) Settled(versions []domain.PluginVersion, set domain.RuleSet,
	now time.Time) (next domain.RuleSet, due bool) {
	next = set
	for i := range versions {
		if v := &versions[i]; p.readyToSettle(v, findRule(&set, v.Name), set.Generation, now) {
			next = Released(next, v.Name, v.Digest, now)
			due = true
		}
	}
	return next, due
}

// Released returns the generation that follows a version's release from quarantine, in which its rule is no longer
// suspended or can fall back to it again. If no rule is affected, it returns set unchanged.
func Released(set domain.RuleSet, name string, d domain.Digest, at time.Time) domain.RuleSet {
	r := findRule(&set, name)
	if r == nil {
		return set
	}
	next := *r
	switch {
	case r.Active == d && !r.SuspendedUntil.IsZero():
		next.SuspendedUntil = time.Time{}
	case r.Previous == d && r.Barred:
		next.Barred = false
	default:
		return set
	}
	return withRule(set, next, at)
}

// readyToSettle reports whether a version has finished draining or can leave quarantine. A version stays in quarantine
// while it lacks a signature that the server or its rule requires.
func (p Policy) readyToSettle(v *domain.PluginVersion, r *domain.Rule, generation uint64, now time.Time) bool {
	switch v.State {
	case domain.VersionDraining:
		return v.Generation <= generation
	case domain.VersionQuarantined:
		return !now.Before(v.Until) && p.checkSignature(r, v) == nil
	}
	return false
}

// settle completes drains and expired quarantines, resumes the affected rules, and returns the resulting rule set.
func (s *service) settle(tx *shard.Tx, c *Settle) (domain.RuleSet, error) {
	set := currentRuleSet(&tx.View)

	all, err := s.versions(&tx.View, nil)
	if err != nil {
		return set, err
	}

	for i := range all {
		p := &all[i]
		r := findRule(&set, p.Name)
		if !s.policy.readyToSettle(p, r, c.Generation, tx.At()) {
			continue
		}
		if p.State == domain.VersionQuarantined && r != nil && r.Active == p.Digest && !r.SuspendedUntil.IsZero() {
			if set, err = s.unsuspend(tx, set, *r, changeCause{why: "its time in quarantine is over"}); err != nil {
				return set, err
			}
			continue
		}
		to := domain.VersionStandby
		why := "all shards use the new rules"
		if p.State == domain.VersionQuarantined {
			why = "its time in quarantine is over"
		} else if r != nil && r.Active.IsZero() {
			to = domain.VersionRetired
		} else if r != nil && r.Previous != p.Digest {
			to = domain.VersionRetired
			why = "nothing goes back to it any more"
		}
		var n uint32
		tx.Get(digestKey(p.Name, p.Digest), &n)
		if err := transitionVersion(tx, p, n, to, changeCause{why: why, generation: p.Generation}); err != nil {
			return set, err
		}
		if set, err = s.restoreFallback(tx, set, p, changeCause{why: why}); err != nil {
			return set, err
		}
	}
	return set, nil
}

// unsuspend resumes a suspended rule with the same version. This is the circuit breaker's half-open state: the next
// quarantine lasts twice as long.
func (s *service) unsuspend(tx *shard.Tx, set domain.RuleSet, next domain.Rule,
	why changeCause) (domain.RuleSet, error) {
	next.SuspendedUntil = time.Time{}
	why.generation = set.Generation + 1
	return s.commit(tx, set, next, why)
}

// resume ends a quarantine at an operator's request.
func (s *service) resume(tx *shard.Tx, c *domain.ResumeVersion) (domain.RuleSet, error) {
	set := currentRuleSet(&tx.View)
	if !c.By.Operates(domain.FirstSpace) {
		return set, domain.Errorf(domain.Forbidden, "Only an operator can release a version from quarantine.")
	}
	if len(c.Why) > domain.MaxWhy {
		return set, domain.InvalidField("why", "The reason must be at most %d bytes.", domain.MaxWhy)
	}

	p, n, ok := findVersion(&tx.View, &set, c.Name, c.Digest)
	switch {
	case !ok:
		return set, domain.Errorf(domain.NotFound, "Plugin %s has no version with this digest.", c.Name)
	case p.State != domain.VersionQuarantined:
		return set, domain.Errorf(domain.Conflict, "Version %s of %s is not quarantined.", p.Version, p.Name)
	}

	r := findRule(&set, p.Name)
	if err := s.policy.checkSignature(r, &p); err != nil {
		return set, err
	}

	by := changeCause{by: c.By.ID, why: c.Why, generation: p.Generation}
	if by.why == "" {
		by.why = "let out of quarantine"
	}
	if r != nil && r.Active == p.Digest && !r.SuspendedUntil.IsZero() {
		return s.unsuspend(tx, set, *r, by)
	}
	if err := transitionVersion(tx, &p, n, domain.VersionStandby, by); err != nil {
		return set, err
	}
	return s.restoreFallback(tx, set, &p, by)
}

// restoreFallback lets a rule fall back to its previous version again, after that version has left quarantine or was
// signed.
func (s *service) restoreFallback(tx *shard.Tx, set domain.RuleSet, p *domain.PluginVersion,
	why changeCause) (domain.RuleSet, error) {
	r := findRule(&set, p.Name)
	if r == nil || !r.Barred || r.Previous != p.Digest || s.policy.checkUsable(r, p) != nil {
		return set, nil
	}
	why.generation = set.Generation + 1
	return s.commit(tx, set, *r, why)
}

// Resume ends a version's quarantine and returns the resulting rule set.
func (c Client) Resume(ctx context.Context, cmd domain.ResumeVersion) (domain.RuleSet, error) {
	set, _, err := system.Command[domain.RuleSet](ctx, c.sys, Name, 0, opResume, &cmd)
	return set, err
}

// Settle completes drains and expired quarantines, and returns the resulting rule set.
func (c Client) Settle(ctx context.Context, cmd Settle) (domain.RuleSet, error) {
	set, _, err := system.Command[domain.RuleSet](ctx, c.sys, Name, 0, opSettle, &cmd)
	return set, err
}

// History returns the latest state changes of a plugin's versions, newest first.
func (c Client) History(ctx context.Context, name string, limit int) ([]domain.VersionChange, error) {
	return system.Query[[]domain.VersionChange](ctx, c.sys, Name, 0, opHistory, &whichHistory{name, limit})
}
