package control

import (
	"bytes"
	"encoding/binary"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// keepPast is how many past generations are kept to read.
const keepPast = 100

func present(v *shard.View) domain.RuleSet {
	var set domain.RuleSet
	v.Get(at(tableRuleSet), &set)
	return set
}

func (s *service) ruleSet(v *shard.View, _ *nothing) (domain.RuleSet, error) {
	return present(v), nil
}

// find returns a rule of a set, nil if it has none of the name.
func find(set *domain.RuleSet, name string) *domain.Rule {
	for i := range set.Rules {
		if set.Rules[i].Name == name {
			return &set.Rules[i]
		}
	}
	return nil
}

// setRule makes the next generation. What is wrong with the change itself comes before the set that it was prepared
// upon: of two operators who change one rule at once, the second learns that the first has.
func (s *service) setRule(tx *shard.Tx, c *domain.SetRule) (domain.RuleSet, error) {
	if !c.By.Operates(domain.FirstSpace) {
		return domain.RuleSet{}, domain.Errorf(domain.Forbidden, "Only an operator can change the rules.")
	}
	return s.changeRule(tx, c)
}

var errRuleSetChanged = domain.Errorf(domain.Conflict, "The rule set was changed by another request. Try again.")

// changeRule is setRule for a change that is already authorized.
func (s *service) changeRule(tx *shard.Tx, c *domain.SetRule) (domain.RuleSet, error) {
	if err := Needs(tx.Format(), c); err != nil {
		return domain.RuleSet{}, err
	}

	set := present(&tx.View)
	next, err := s.policy.changed(&set, c, tx.At(), func(name string, d domain.Digest) (domain.PluginVersion, bool) {
		v, _, ok := lookup(&tx.View, &set, name, d)
		return v, ok
	})
	if err != nil {
		return domain.RuleSet{}, err
	}
	if c.Prepared != set.Generation {
		return domain.RuleSet{}, errRuleSetChanged
	}
	if err := checkPins(tx, domain.FirstSpace, c); err != nil {
		return domain.RuleSet{}, err
	}
	return s.commit(tx, set, next, step{by: c.By.ID, why: reasonFor(c), generation: set.Generation + 1})
}

// reasonFor returns the reason that the history records for a change.
func reasonFor(c *domain.SetRule) string {
	if c.Why == "" && c.Rollback {
		return "rolled back"
	}
	return c.Why
}

// commit makes the generation in which a rule reads as given, and takes its versions along.
func (s *service) commit(tx *shard.Tx, set domain.RuleSet, rule domain.Rule,
	why step) (domain.RuleSet, error) {
	old := domain.Rule{Name: rule.Name}
	if r := find(&set, rule.Name); r != nil {
		old = *r
	}
	s.policy.bar(&rule, func(name string, d domain.Digest) (domain.PluginVersion, bool) {
		v, _, ok := lookup(&tx.View, &set, name, d)
		return v, ok
	})
	next := with(set, rule, tx.At())
	next.By = why.by
	tx.Put(at(tableRuleSet), &next)
	tx.Put(at(tablePast, binary.BigEndian.AppendUint64(nil, next.Generation)), &next)
	if next.Generation > keepPast {
		tx.Delete(at(tablePast, binary.BigEndian.AppendUint64(nil, next.Generation-keepPast)))
	}
	recordRevision(tx, scopedName{Name: rule.Name}, &set, &next, why.why)
	tx.Emit(&domain.RuleSetChanged{Set: next})
	if tx.Format() < domain.PlatformFormat { // records without a state: the rule set tells, see stateOf
		return next, nil
	}
	if err := retire(tx, &set, &rule, why); err != nil {
		return next, err
	}
	return next, follow(tx, &set, &old, &rule, why)
}

// Needs returns why a change cannot be made in a cluster of a format: programs of the first one would judge by the rule
// as if it had no candidates and no limits, and take these away with their next change of it.
func Needs(format int, c *domain.SetRule) error {
	if c.Shadow == nil && c.Canary == nil && c.Limits == (domain.RuleLimits{}) && !c.Signed {
		return nil
	}
	return domain.NeedsFormat(format, domain.PlatformFormat)
}

// with returns the generation after a set, in which a rule reads as given. The set itself is not touched.
func with(set domain.RuleSet, rule domain.Rule, at time.Time) domain.RuleSet {
	set.Generation = set.Generation + 1
	set.At = at
	rule.Changed = set.Generation
	set.Rules = slices.Clone(set.Rules)
	if r := find(&set, rule.Name); r != nil {
		*r = rule
	} else {
		set.Rules = append(set.Rules, rule)
	}
	return set
}

// Lookup finds an uploaded version.
type Lookup func(name string, d domain.Digest) (domain.PluginVersion, bool)

// Change returns the generation that a change makes of a rule set, or why it may not: Precondition for a stale IfMatch,
// Invalid for faults of the change itself, Conflict for versions that may not be used so. It is a pure function, so
// that a node can prepare what control is going to commit.
func (p Policy) Change(set domain.RuleSet, c *domain.SetRule, at time.Time,
	version Lookup) (domain.RuleSet, error) {
	rule, err := p.changed(&set, c, at, version)
	if err != nil {
		return set, err
	}
	p.bar(&rule, version)
	return with(set, rule, at), nil
}

// bar says whether the version before may judge what the active one fails on.
func (p Policy) bar(r *domain.Rule, version Lookup) {
	r.Barred = false
	if r.Previous.IsZero() {
		return
	}
	v, ok := version(r.Name, r.Previous)
	r.Barred = !ok || p.fit(r, &v) != nil
}

// changed returns what a rule becomes by a change.
func (p Policy) changed(set *domain.RuleSet, c *domain.SetRule, at time.Time,
	version Lookup) (domain.Rule, error) {
	if err := check(c); err != nil {
		return domain.Rule{}, err
	}

	var old domain.Rule
	r := find(set, c.Name)
	if r != nil {
		old = *r
	}
	if c.IfMatch != domain.AnyMatch && c.IfMatch != old.Changed {
		return old, domain.Errorf(domain.Precondition, "The rule has changed since you loaded it.")
	}

	next := domain.Rule{Name: c.Name, Active: c.Active, Config: c.Config, OnFailure: c.OnFailure, Scope: c.Scope,
		Shadow: candidate(c.Shadow, old.Shadow, c.By.ID, at), Canary: candidate(c.Canary, old.Canary, c.By.ID, at),
		Limits: c.Limits, Signed: c.Signed}
	if r == nil && (c.Rollback || next.Idle()) {
		return old, domain.Errorf(domain.NotFound, "Rule %q not found.", c.Name)
	}
	if r == nil && len(set.Rules) >= domain.MaxRules {
		return old, domain.Errorf(domain.Conflict, "A rule set can have at most %d rules.", domain.MaxRules)
	}
	if c.Rollback {
		next = undone(old)
		switch {
		case old.Canary != nil: // nothing is taken in that has to be admitted
			return next, nil
		case old.Previous.IsZero():
			return old, domain.Errorf(domain.Conflict, "Rule %s has no previous version to roll back to.", c.Name)
		}
	}
	if err := p.admit(&old, &next, c, version); err != nil {
		return old, err
	}

	remember(&old, &next)
	return next, nil
}

// undone is a rule after a rollback: a canary is taken away, or else the version before judges. A shadow decides
// nothing and stays, unless it is what judges now.
func undone(r domain.Rule) domain.Rule {
	if r.Canary != nil {
		r.Canary = nil
		return r
	}
	r.Active, r.Config, r.SuspendedUntil = r.Previous, r.PrevConf, time.Time{}
	r.Shadow = unless(r.Shadow, &r)
	return r
}

// check reports what is wrong with a change whatever the rules are, as Invalid.
func check(c *domain.SetRule) error {
	var f domain.Fields
	config := func(field string, b []byte) {
		if len(b) > domain.MaxRuleConfig {
			f.Add(field, "The rule configuration must be at most %d bytes.", domain.MaxRuleConfig)
		}
	}
	config("config", c.Config)
	if c.Name == domain.LearnedRule && c.OnFailure == domain.FailReject {
		f.Add("onFailure", "Learned policies never reject content. Choose hold or allow.")
	}
	if len(c.Why) > domain.MaxWhy {
		f.Add("why", "The reason must be at most %d bytes.", domain.MaxWhy)
	}
	if s := c.Shadow; s != nil {
		config("shadow", s.Config)
		if s.Share != 0 || s.Auto {
			f.Add("shadow", "A shadow cannot have a share of authors or be promoted automatically.")
		}
	}
	if n := c.Canary; n != nil {
		config("canary", n.Config)
		if n.Share < 1 || n.Share > domain.CanaryShares {
			f.Add("canary", "The canary share must be between 1 and %d (out of %d).",
				domain.CanaryShares, domain.CanaryShares)
		}
		if n.Digest == c.Active && bytes.Equal(n.Config, c.Config) {
			f.Add("canary", "This version is already active with this configuration.")
		}
	}
	if c.Active.IsZero() && !c.Rollback && c.Canary != nil {
		f.Add("active", "A canary requires an active version. Start this version as a shadow first.")
	}
	return f.Err()
}

// candidate returns a candidate as it is kept. One that only gets another share has been there since it began.
func candidate(c, old *domain.Candidate, by domain.ID, at time.Time) *domain.Candidate {
	if c == nil {
		return nil
	}
	next := *c
	next.Since = at
	next.By = by
	if old != nil && old.Digest == c.Digest && bytes.Equal(old.Config, c.Config) {
		next.Since = old.Since
		next.By = old.By
	}
	return &next
}

// unless returns a copy of a candidate, nil if it has become what judges.
func unless(c *domain.Candidate, r *domain.Rule) *domain.Candidate {
	if c == nil || (c.Digest == r.Active && bytes.Equal(c.Config, r.Config)) {
		return nil
	}
	next := *c
	return &next
}

// admit checks the versions of a rule, and completes what the rule says of them.
func (p Policy) admit(old, next *domain.Rule, c *domain.SetRule, version Lookup) error {
	usable := func(field string, d domain.Digest) (domain.PluginVersion, error) {
		v, ok := version(next.Name, d)
		if !ok {
			return v, domain.InvalidField(field, "Plugin %s has no version with this digest.", next.Name)
		}
		return v, p.fit(next, &v)
	}
	next.Version = ""
	next.Trusted = false
	if !next.Active.IsZero() {
		v, err := usable("active", next.Active)
		if err != nil {
			return err
		}
		next.Version = v.Version
		next.Trusted = v.Builtin
	}
	if next.Shadow != nil {
		v, err := usable("shadow", next.Shadow.Digest)
		if err != nil {
			return err
		}
		next.Shadow.Version = v.Version
	}
	if next.Canary != nil {
		v, err := usable("canary", next.Canary.Digest)
		if err != nil {
			return err
		}
		next.Canary.Version = v.Version
	}
	if c.Rollback || c.Older {
		return nil
	}
	// it may be promoted by the server
	if k := next.Canary; k != nil && old.Active != next.Active && upload(k.Version) < upload(next.Version) {
		return domain.Errorf(domain.Conflict,
			"Canary version %s of %s is older than %s. Stop the canary, or explicitly allow an older version.",
			k.Version, next.Name,
			next.Version)
	}

	newest := old.Version
	if old.Active.IsZero() {
		newest = old.PrevVersion
	}
	judging := []string{next.Version}
	if next.Canary != nil && (old.Canary == nil || old.Canary.Digest != next.Canary.Digest) {
		judging = append(judging, next.Canary.Version)
	}
	for _, v := range judging {
		if v != "" && upload(v) < upload(newest) {
			return domain.Errorf(domain.Conflict,
				"Version %s of %s is older than %s. Roll back, or explicitly allow an older version.",
				v, next.Name, newest)
		}
	}
	return nil
}

// fit reports why a rule may not use a version, as Conflict.
func (p Policy) fit(r *domain.Rule, v *domain.PluginVersion) error {
	switch {
	case v.State == domain.VersionQuarantined:
		return domain.Errorf(domain.Conflict, "Version %s of %s is quarantined until %s: %s.", v.Version, v.Name,
			v.Until.UTC().Format("15:04:05 UTC"), v.Reason)
	case v.State == domain.VersionRejected:
		return domain.Errorf(domain.Conflict, "Version %s of %s was rejected: %s", v.Version, v.Name, v.Reason)
	case !v.State.Runnable():
		return domain.Errorf(domain.Conflict,
			"Version %s of %s is still %s: it has not passed its golden tests on this server yet.",
			v.Version, v.Name, v.State)
	}
	return p.unsigned(r, v)
}

// remember keeps what a rollback of the change would activate. A version that was given up is nothing to go back to.
func remember(old, next *domain.Rule) {
	next.Previous = old.Previous
	next.PrevConf = old.PrevConf
	next.PrevVersion = old.PrevVersion
	same := old.Active == next.Active && bytes.Equal(old.Config, next.Config)
	switch {
	case old.Active.IsZero() || same:
	case !old.SuspendedUntil.IsZero():
		next.Previous = domain.Digest{}
		next.PrevConf = nil
		next.PrevVersion = ""
	default:
		next.Previous = old.Active
		next.PrevConf = old.Config
		next.PrevVersion = old.Version
	}
}
