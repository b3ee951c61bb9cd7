package control

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// keepPast is the number of past rule set generations that are retained.
const keepPast = 100

func currentRuleSet(v *shard.View) domain.RuleSet {
	var set domain.RuleSet
	v.Get(at(tableRuleSet), &set)
	return set
}

func (s *service) ruleSet(v *shard.View, _ *nothing) (domain.RuleSet, error) {
	return currentRuleSet(v), nil
}

// findRule returns the rule with the given name, or nil.
func findRule(set *domain.RuleSet, name string) *domain.Rule {
	for i := range set.Rules {
		if set.Rules[i].Name == name {
			return &set.Rules[i]
		}
	}
	return nil
}

// setRule commits the next generation of the rule set. Errors in the change take precedence over a stale prepared
// generation, so that if two operators edit a rule concurrently, the second is told that the rule has changed.
func (s *service) setRule(tx *shard.Tx, c *domain.SetRule) (domain.RuleSet, error) {
	if !c.By.Operates(domain.FirstSpace) {
		return domain.RuleSet{}, domain.Errorf(domain.Forbidden, "Only an operator can change the rules.")
	}
	return s.changeRule(tx, c)
}

var errRuleSetChanged = domain.Errorf(domain.Conflict, "The rule set was changed by another request. Try again.")

// changeRule is setRule for a change that is already authorized.
func (s *service) changeRule(tx *shard.Tx, c *domain.SetRule) (domain.RuleSet, error) {

	set := currentRuleSet(&tx.View)
	next, err := s.policy.applyChange(&set, c, tx.At(), func(name string, d domain.Digest) (domain.PluginVersion, bool) {
		v, _, ok := findVersion(&tx.View, &set, name, d)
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
	return s.commit(tx, set, next, changeCause{by: c.By.ID, why: reasonFor(c), generation: set.Generation + 1})
}

// reasonFor returns the reason that the history records for a change.
func reasonFor(c *domain.SetRule) string {
	if c.Why == "" && c.Rollback {
		return "rolled back"
	}
	return c.Why
}

// commit stores the next generation of the set with the given rule, and updates the states of the rule's versions.
func (s *service) commit(tx *shard.Tx, set domain.RuleSet, rule domain.Rule,
	why changeCause) (domain.RuleSet, error) {
	old := domain.Rule{Name: rule.Name}
	if r := findRule(&set, rule.Name); r != nil {
		old = *r
	}
	s.policy.updateBarred(&rule, func(name string, d domain.Digest) (domain.PluginVersion, bool) {
		v, _, ok := findVersion(&tx.View, &set, name, d)
		return v, ok
	})
	next := withRule(set, rule, tx.At())
	next.By = why.by
	tx.Put(at(tableRuleSet), &next)
	tx.Put(at(tablePast, binary.BigEndian.AppendUint64(nil, next.Generation)), &next)
	if next.Generation > keepPast {
		tx.Delete(at(tablePast, binary.BigEndian.AppendUint64(nil, next.Generation-keepPast)))
	}
	recordRevision(tx, scopedName{Name: rule.Name}, &set, &next, why.why)
	tx.Emit(&domain.RuleSetChanged{Set: next})
	if err := retire(tx, &set, &rule, why); err != nil {
		return next, err
	}
	return next, syncVersionStates(tx, &set, &old, &rule, why)
}

// withRule returns the next generation of a set, with the rule added or replaced. It does not modify the original.
func withRule(set domain.RuleSet, rule domain.Rule, at time.Time) domain.RuleSet {
	set.Generation++
	set.At = at
	rule.Changed = set.Generation
	set.Rules = slices.Clone(set.Rules)
	if r := findRule(&set, rule.Name); r != nil {
		*r = rule
	} else {
		set.Rules = append(withRoomForRule(set.Rules), rule)
	}
	return set
}

// maxStoredRules limits the rules of a set, including the retired ones, which keep their settings for a rollback.
const maxStoredRules = 2 * domain.MaxRules

// withRoomForRule removes the rule that was retired first if there are maxStoredRules. Its revisions remain.
func withRoomForRule(rules []domain.Rule) []domain.Rule {
	if len(rules) < maxStoredRules {
		return rules
	}

	retired := slices.DeleteFunc(slices.Clone(rules), func(r domain.Rule) bool { return !r.Idle() })
	oldest := slices.MinFunc(retired, func(a, b domain.Rule) int { return cmp.Compare(a.Changed, b.Changed) })
	return slices.DeleteFunc(rules, func(r domain.Rule) bool { return r.Name == oldest.Name })
}

// countRunning returns how many rules of a set are active or have a shadow.
func countRunning(set *domain.RuleSet) (n int) {
	for i := range set.Rules {
		if !set.Rules[i].Idle() {
			n++
		}
	}
	return n
}

// Lookup finds an uploaded version.
type Lookup func(name string, d domain.Digest) (domain.PluginVersion, bool)

// Change returns the generation that results from applying a change to a rule set. It returns Precondition for a stale
// IfMatch, Invalid for a malformed change, and Conflict if a version cannot be used as requested. It is a pure
// function, so nodes can prepare a generation before the control service commits it.
func (p Policy) Change(set domain.RuleSet, c *domain.SetRule, at time.Time,
	version Lookup) (domain.RuleSet, error) {
	rule, err := p.applyChange(&set, c, at, version)
	if err != nil {
		return set, err
	}
	p.updateBarred(&rule, version)
	return withRule(set, rule, at), nil
}

// updateBarred sets r.Barred if the previous version cannot serve as the fallback when the active version fails, and
// clears it otherwise.
func (p Policy) updateBarred(r *domain.Rule, version Lookup) {
	r.Barred = false
	if r.Previous.IsZero() {
		return
	}
	v, ok := version(r.Name, r.Previous)
	r.Barred = !ok || p.checkUsable(r, &v) != nil
}

// applyChange validates a change and returns the resulting rule.
func (p Policy) applyChange(set *domain.RuleSet, c *domain.SetRule, at time.Time,
	version Lookup) (domain.Rule, error) {
	if err := validateRuleChange(c); err != nil {
		return domain.Rule{}, err
	}

	var old domain.Rule
	r := findRule(set, c.Name)
	if r != nil {
		old = *r
	}
	if c.IfMatch != domain.AnyMatch && c.IfMatch != old.Changed {
		return old, domain.Errorf(domain.Precondition, "The rule has changed since you loaded it.")
	}

	next := domain.Rule{
		Name:      c.Name,
		Active:    c.Active,
		Config:    c.Config,
		OnFailure: c.OnFailure,
		Scope:     c.Scope,
		Shadow:    stampCandidate(c.Shadow, old.Shadow, c.By.ID, at),
		Canary:    stampCandidate(c.Canary, old.Canary, c.By.ID, at),
		Limits:    c.Limits,
		Signed:    c.Signed,

		BeforeSending: *cmp.Or(c.BeforeSending, &old.BeforeSending),
	}
	if r == nil && (c.Rollback || next.Idle()) {
		return old, domain.Errorf(domain.NotFound, "Rule %q not found.", c.Name)
	}
	if old.Idle() && (c.Rollback || !next.Idle()) && countRunning(set) >= domain.MaxRules {
		return old, domain.Errorf(domain.Conflict, "A rule set can have at most %d rules that are active or in shadow. "+
			"Retire one first.", domain.MaxRules)
	}
	if c.Rollback {
		next = rolledBack(old)
		switch {
		case old.Canary != nil: // removing a canary activates no version, so there is nothing to check
			return next, nil
		case old.Previous.IsZero():
			return old, domain.Errorf(domain.Conflict, "Rule %s has no previous version to roll back to.", c.Name)
		}
	}
	if err := p.resolveVersions(&old, &next, c, version); err != nil {
		return old, err
	}

	if err := checkBeforeSending(&next, version); err != nil && !c.Rollback {
		return old, err
	} else if err != nil { // the mark must not prevent a rollback
		next.BeforeSending = false
	}

	setRollbackTarget(&old, &next)
	return next, nil
}

// checkBeforeSending refuses the mark if the rule's active version or its canary must not answer about drafts.
func checkBeforeSending(r *domain.Rule, version Lookup) error {
	if !r.BeforeSending {
		return nil
	}

	deciding := []domain.Digest{r.Active}
	if r.Canary != nil {
		deciding = append(deciding, r.Canary.Digest)
	}
	for _, d := range deciding {
		if v, ok := version(r.Name, d); ok {
			if err := v.Manifest.CheckBeforeSending(); err != nil {
				return err
			}
		}
	}
	return nil
}

// rolledBack returns the rule after a rollback, which removes the canary if there is one, and otherwise activates the
// previous version. A shadow affects no decisions, so it stays unless it now equals the active version and
// configuration.
func rolledBack(r domain.Rule) domain.Rule {
	if r.Canary != nil {
		r.Canary = nil
		return r
	}
	r.Active = r.Previous
	r.Config = r.PrevConf
	r.SuspendedUntil = time.Time{}
	r.Shadow = unlessActive(r.Shadow, &r)
	return r
}

// validateRuleChange runs the checks that do not depend on the current rules. Its errors are Invalid.
func validateRuleChange(c *domain.SetRule) error {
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

// stampCandidate returns a candidate with its start time and creator set. Both are preserved if the version and
// configuration are unchanged, as when only the share changes.
func stampCandidate(c, old *domain.Candidate, by domain.ID, at time.Time) *domain.Candidate {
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

// unlessActive returns a copy of a candidate, or nil if its version and configuration are now the active ones.
func unlessActive(c *domain.Candidate, r *domain.Rule) *domain.Candidate {
	if c == nil || (c.Digest == r.Active && bytes.Equal(c.Config, r.Config)) {
		return nil
	}
	next := *c
	return &next
}

// resolveVersions checks that the rule's versions are usable and are not unintended downgrades, and fills in their
// names and the Trusted flag.
func (p Policy) resolveVersions(old, next *domain.Rule, c *domain.SetRule, version Lookup) error {
	usable := func(field string, d domain.Digest) (domain.PluginVersion, error) {
		v, ok := version(next.Name, d)
		if !ok {
			return v, domain.InvalidField(field, "Plugin %s has no version with this digest.", next.Name)
		}
		return v, p.checkUsable(next, &v)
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
	// The server may promote the canary automatically, which must not cause a downgrade.
	if k := next.Canary; k != nil && old.Active != next.Active && versionNumber(k.Version) < versionNumber(next.Version) {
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
		if v != "" && versionNumber(v) < versionNumber(newest) {
			return domain.Errorf(domain.Conflict,
				"Version %s of %s is older than %s. Roll back, or explicitly allow an older version.",
				v, next.Name, newest)
		}
	}
	return nil
}

// checkUsable returns Conflict if the rule cannot use the version.
func (p Policy) checkUsable(r *domain.Rule, v *domain.PluginVersion) error {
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
	return p.checkSignature(r, v)
}

// setRollbackTarget records the version and configuration that a rollback of the change would activate. The version of
// a suspended rule has failed, so it does not become a rollback target.
func setRollbackTarget(old, next *domain.Rule) {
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
