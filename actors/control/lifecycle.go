package control

import (
	"bytes"
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// How long a version is in quarantine: the first time, and at most. Each time doubles it; a day
// without one begins anew.
const (
	firstQuarantine  = 30 * time.Second
	longQuarantine   = time.Hour
	forgetQuarantine = 24 * time.Hour
)

// A Step takes a version from one state of its way to a rule to the next, if it still is in the first.
type Step struct {
	domain.Meta `cbor:"1,keyasint"`
	Name        string               `cbor:"2,keyasint"`
	Digest      domain.Digest        `cbor:"3,keyasint"`
	From        domain.VersionState  `cbor:"4,keyasint"`
	To          domain.VersionState  `cbor:"5,keyasint"`
	Reason      string               `cbor:"6,keyasint,omitempty"` // of a rejection
	Manifest    domain.Manifest      `cbor:"7,keyasint,omitzero"`  // of an admission
	Golden      []domain.GoldenFault `cbor:"8,keyasint,omitempty"` // of a rejection
}

// step moves a version on its way to a rule. One that somebody else has moved meanwhile stays as it is.
func (s *service) step(tx *shard.Tx, c *Step) (domain.PluginVersion, error) {
	if err := platform(tx); err != nil {
		return domain.PluginVersion{}, err
	}

	set := present(&tx.View)
	p, n, ok := lookup(&tx.View, &set, c.Name, c.Digest)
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

	err := move(tx, &p, n, c.To, step{why: c.Reason})
	return p, err
}

// Step moves a version on its way to a rule, and returns it as it is then.
func (c Client) Step(ctx context.Context, cmd Step) (domain.PluginVersion, error) {
	v, _, err := system.Command[domain.PluginVersion](ctx, c.sys, Name, 0, opStep, &cmd)
	return v, err
}

// A Quarantine gives a version up in a role, such as one that failed too often, or that lacks a signature. Its time is
// when the breaker gave up.
type Quarantine struct {
	domain.Meta `cbor:"1,keyasint"`
	Trip        domain.RuleTrip `cbor:"2,keyasint"`
}

// clockSkew is how far the clocks of two nodes may be apart before one's failures seem to be from
// before the other's change.
const clockSkew = 10 * time.Second

// quarantine locks a version up, and lets the last good one judge in its place. Every node that saw the failures says
// so: the first wins, and word of failures from before the version came to its present state is too late.
func (s *service) quarantine(tx *shard.Tx, c *Quarantine) (domain.RuleSet, error) {
	set := present(&tx.View)
	if err := platform(tx); err != nil {
		return set, err
	}

	r := find(&set, c.Trip.Rule)
	if r == nil || !uses(r, &c.Trip) {
		return set, nil
	}

	p, n, ok := lookup(&tx.View, &set, r.Name, c.Trip.Digest)
	if !ok || tx.At().Add(clockSkew).Before(p.ChangedAt) {
		return set, nil
	}

	next, err := s.without(tx, &set, r, &p, &c.Trip)
	if err != nil {
		return set, err
	}

	by := step{why: short(c.Trip.Cause), generation: set.Generation + 1, trip: &c.Trip}
	judged := c.Trip.Role != string(domain.VersionStandby)
	// it may still judge in another role, with another config
	if (judged && roles(&next)[p.Digest] == "") || !next.SuspendedUntil.IsZero() {
		lock(tx, &p, by.why)
		if !next.SuspendedUntil.IsZero() {
			next.SuspendedUntil = p.Until
		}
		if err := move(tx, &p, n, domain.VersionQuarantined, by); err != nil {
			return set, err
		}
		by.why = "instead of " + p.Version + ": " + by.why
	} else {
		by.why = "without the configuration that it had as " + c.Trip.Role + ": " + by.why
	}
	return s.commit(tx, set, next, by)
}

// uses reports whether a rule uses a version in the role and with the configuration in which it failed, and is not
// suspended because of it already.
func uses(r *domain.Rule, t *domain.RuleTrip) bool {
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

// without returns a rule without a version in a role: a candidate goes, what is fallen back on stays to go back to, and
// an active version gives way to the last good one, which may be itself with the configuration before. If there is
// none, the rule is suspended until a time that is the caller's to set.
func (s *service) without(tx *shard.Tx, set *domain.RuleSet, r *domain.Rule, p *domain.PluginVersion,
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
		return next, nil // commit bars it
	}

	good, _, ok := lookup(&tx.View, set, r.Name, r.Previous)
	same := good.Digest == p.Digest
	if !ok || (same && bytes.Equal(r.PrevConf, r.Config)) || !good.State.Runnable() || !s.policy.Trusts(r, &good) {
		next.SuspendedUntil = tx.At()
		return next, nil
	}

	next.Active = good.Digest
	next.Version = good.Version
	next.Trusted = good.Builtin
	next.Config = r.PrevConf
	next.Previous, next.PrevVersion, next.PrevConf = domain.Digest{}, "", nil // there is no good one behind it
	for _, c := range []**domain.Candidate{&next.Canary, &next.Shadow} {
		if *c = unless(*c, &next); *c != nil && (*c).Digest == p.Digest && !same {
			*c = nil
		}
	}
	return next, nil
}

// lock sets until when a version is in quarantine, and why.
func lock(tx *shard.Tx, p *domain.PluginVersion, why string) {
	if tx.At().Sub(p.Until) > forgetQuarantine {
		p.Trips = 0
	}
	d := longQuarantine
	if p.Trips < 7 { // 30 s · 2⁷ is over an hour
		d = min(d, firstQuarantine<<p.Trips)
	}
	p.Trips++
	p.Until = tx.At().Add(d)
	p.Reason = why
}

// short cuts a reason to what a record keeps.
func short(why string) string {
	if len(why) <= domain.MaxWhy {
		return why
	}
	n := domain.MaxWhy
	for n > 0 && why[n]&0xc0 == 0x80 {
		n--
	}
	return why[:n]
}

// Quarantine gives a version up, unless another node has done it already. It returns the rule set as it is then.
func (c Client) Quarantine(ctx context.Context, cmd Quarantine) (domain.RuleSet, error) {
	set, _, err := system.Command[domain.RuleSet](ctx, c.sys, Name, 0, opQuarantine, &cmd)
	return set, err
}

// A Settle ends what only waited: versions have drained when every shard judges by the generation that replaced them,
// and quarantines are over when their time is.
type Settle struct {
	domain.Meta `cbor:"1,keyasint"`
	Generation  uint64 `cbor:"2,keyasint"` // that every shard of moderation has
}

// Settled returns a rule set as [Client.Settle] leaves it when every shard has the present one, so that nodes can
// prepare it before. due reports whether there is anything to settle, in the set or beside it.
func (p Policy) Settled(versions []domain.PluginVersion, set domain.RuleSet,
	now time.Time) (next domain.RuleSet, due bool) {
	next = set
	for i := range versions {
		if v := &versions[i]; p.settles(v, find(&set, v.Name), set.Generation, now) {
			next = Released(next, v.Name, v.Digest, now)
			due = true
		}
	}
	return next, due
}

// Released returns the generation in which a version is out of quarantine: its rule is not suspended any more, or may
// fall back on it. It returns the set itself if that changes no rule.
func Released(set domain.RuleSet, name string, d domain.Digest, at time.Time) domain.RuleSet {
	r := find(&set, name)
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
	return with(set, next, at)
}

// settles reports whether a version has waited long enough. One that lacks a signature which the server or its rule
// asks for waits for that, too.
func (p Policy) settles(v *domain.PluginVersion, r *domain.Rule, generation uint64, now time.Time) bool {
	switch v.State {
	case domain.VersionDraining:
		return v.Generation <= generation
	case domain.VersionQuarantined:
		return !now.Before(v.Until) && p.unsigned(r, v) == nil
	}
	return false
}

// settle returns the rule set, in which suspended rules may judge again.
func (s *service) settle(tx *shard.Tx, c *Settle) (domain.RuleSet, error) {
	set := present(&tx.View)
	if err := platform(tx); err != nil {
		return set, err
	}

	all, err := s.versions(&tx.View, nil)
	if err != nil {
		return set, err
	}

	for i := range all {
		p := &all[i]
		r := find(&set, p.Name)
		if !s.policy.settles(p, r, c.Generation, tx.At()) {
			continue
		}
		if p.State == domain.VersionQuarantined && r != nil && r.Active == p.Digest && !r.SuspendedUntil.IsZero() {
			if set, err = s.unsuspend(tx, set, *r, step{why: "its time in quarantine is over"}); err != nil {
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
		if err := move(tx, p, n, to, step{why: why, generation: p.Generation}); err != nil {
			return set, err
		}
		if set, err = s.unbar(tx, set, p, step{why: why}); err != nil {
			return set, err
		}
	}
	return set, nil
}

// unsuspend lets a suspended rule judge again, by the same version: half open, as its next quarantine is twice as long.
func (s *service) unsuspend(tx *shard.Tx, set domain.RuleSet, next domain.Rule,
	why step) (domain.RuleSet, error) {
	next.SuspendedUntil = time.Time{}
	why.generation = set.Generation + 1
	return s.commit(tx, set, next, why)
}

// resume ends a quarantine because an operator says so.
func (s *service) resume(tx *shard.Tx, c *domain.ResumeVersion) (domain.RuleSet, error) {
	set := present(&tx.View)
	if !c.By.Operates(domain.FirstSpace) {
		return set, domain.Errorf(domain.Forbidden, "Only an operator can release a version from quarantine.")
	}
	if len(c.Why) > domain.MaxWhy {
		return set, domain.InvalidField("why", "The reason must be at most %d bytes.", domain.MaxWhy)
	}

	p, n, ok := lookup(&tx.View, &set, c.Name, c.Digest)
	switch {
	case !ok:
		return set, domain.Errorf(domain.NotFound, "Plugin %s has no version with this digest.", c.Name)
	case p.State != domain.VersionQuarantined:
		return set, domain.Errorf(domain.Conflict, "Version %s of %s is not quarantined.", p.Version, p.Name)
	}

	r := find(&set, p.Name)
	if err := s.policy.unsigned(r, &p); err != nil {
		return set, err
	}

	by := step{by: c.By.ID, why: c.Why, generation: p.Generation}
	if by.why == "" {
		by.why = "let out of quarantine"
	}
	if r != nil && r.Active == p.Digest && !r.SuspendedUntil.IsZero() {
		return s.unsuspend(tx, set, *r, by)
	}
	if err := move(tx, &p, n, domain.VersionStandby, by); err != nil {
		return set, err
	}
	return s.unbar(tx, set, &p, by)
}

// unbar lets a version that is out of quarantine, or signed, judge again what the active one fails on.
func (s *service) unbar(tx *shard.Tx, set domain.RuleSet, p *domain.PluginVersion,
	why step) (domain.RuleSet, error) {
	r := find(&set, p.Name)
	if r == nil || !r.Barred || r.Previous != p.Digest || s.policy.fit(r, p) != nil {
		return set, nil
	}
	why.generation = set.Generation + 1
	return s.commit(tx, set, *r, why)
}

// Resume ends a version's quarantine. It returns the rule set as it is then.
func (c Client) Resume(ctx context.Context, cmd domain.ResumeVersion) (domain.RuleSet, error) {
	set, _, err := system.Command[domain.RuleSet](ctx, c.sys, Name, 0, opResume, &cmd)
	return set, err
}

// Settle ends what waited for every shard to have a generation, or for a time. It returns the rule set as it is then.
func (c Client) Settle(ctx context.Context, cmd Settle) (domain.RuleSet, error) {
	set, _, err := system.Command[domain.RuleSet](ctx, c.sys, Name, 0, opSettle, &cmd)
	return set, err
}

// History returns the newest steps in the lives of a plugin's versions, newest first.
func (c Client) History(ctx context.Context, name string, limit int) ([]domain.VersionChange, error) {
	return system.Query[[]domain.VersionChange](ctx, c.sys, Name, 0, opHistory, &whichHistory{name, limit})
}
