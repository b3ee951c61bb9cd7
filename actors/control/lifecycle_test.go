package control_test

import (
	"crypto/ed25519"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/test/testutil/racerun"
)

// registry is a control service with plugins.
type registry struct {
	control.Client
	t      *testing.T
	actor  *shard.Actor
	at     time.Time // of the next command
	policy control.Policy
}

func newRegistry(t *testing.T) *registry {
	c, a := open(t)
	return &registry{c, t, a, time.Now().UTC().Truncate(time.Millisecond), control.Policy{}}
}

func (r *registry) meta() domain.Meta { return domain.Meta{At: r.at} }

// upload registers a module without more.
func (r *registry) upload(name, module string) domain.Digest {
	r.t.Helper()
	v, existed, err := r.Register(r.t.Context(),
		domain.UploadPlugin{Meta: r.meta(), By: operator, Name: name, Module: []byte(module)})
	must(r.t, err)
	if existed || v.State != domain.VersionUploaded {
		r.t.Fatalf("%+v, existed %v", v, existed)
	}
	return v.Digest
}

func (r *registry) step(name string, d domain.Digest, from, to domain.VersionState) domain.PluginVersion {
	r.t.Helper()
	v, err := r.Step(r.t.Context(), control.Step{Meta: r.meta(), Name: name, Digest: d, From: from, To: to,
		Manifest: domain.Manifest{Version: "1.0"}})
	must(r.t, err)
	return v
}

// probed registers a module that passes everything.
func (r *registry) probed(name, module string) domain.Digest {
	r.t.Helper()
	d := r.upload(name, module)
	r.step(name, d, domain.VersionUploaded, domain.VersionAdmitted)
	r.step(name, d, domain.VersionAdmitted, domain.VersionCompiled)
	if v := r.step(name, d, domain.VersionCompiled, domain.VersionProbed); v.State != domain.VersionProbed ||
		v.Manifest.Version != "1.0" {
		r.t.Fatalf("%+v", v)
	}
	return d
}

// set changes a rule, upon the present set.
func (r *registry) set(c domain.SetRule) (domain.RuleSet, error) {
	r.t.Helper()
	set, err := r.RuleSet(r.t.Context())
	must(r.t, err)
	if c.Meta, c.By, c.Prepared = r.meta(), operator, set.Generation; c.IfMatch == 0 {
		c.IfMatch = domain.AnyMatch
	}
	return r.SetRule(r.t.Context(), c)
}

func (r *registry) done(c domain.SetRule) domain.Rule {
	r.t.Helper()
	set, err := r.set(c)
	must(r.t, err)
	return ruleOf(r.t, set, c.Name)
}

func ruleOf(t *testing.T, set domain.RuleSet, name string) domain.Rule {
	t.Helper()
	for _, rule := range set.Rules {
		if rule.Name == name {
			return rule
		}
	}
	t.Fatalf("no rule %s in %+v", name, set)
	return domain.Rule{}
}

// settle fails unless the rules become what nodes are told to prepare before.
func (r *registry) settle(generation uint64) domain.RuleSet {
	r.t.Helper()
	all, err := r.Versions(r.t.Context())
	must(r.t, err)
	before, err := r.RuleSet(r.t.Context())
	must(r.t, err)
	want, _ := r.policy.Settled(all, before, r.at)
	set, err := r.Settle(r.t.Context(), control.Settle{Meta: r.meta(), Generation: generation})
	must(r.t, err)
	if set.Generation != want.Generation || !reflect.DeepEqual(set.Rules, want.Rules) {
		r.t.Errorf("settled:\n%+v\nprepared:\n%+v", set, want)
	}
	return set
}

func (r *registry) trip(rule string, d domain.Digest, role string) domain.RuleSet {
	r.t.Helper()
	set, err := r.Quarantine(r.t.Context(), control.Quarantine{Meta: r.meta(),
		Trip: domain.RuleTrip{Rule: rule, Digest: d, Role: role, Cause: "5 failures in 60 s: trap"}})
	must(r.t, err)
	return set
}

func (r *registry) version(name string, d domain.Digest) domain.PluginVersion {
	r.t.Helper()
	all, err := r.Versions(r.t.Context())
	must(r.t, err)
	for _, v := range all {
		if v.Name == name && v.Digest == d {
			return v
		}
	}
	r.t.Fatalf("no version %v of %s", d, name)
	return domain.PluginVersion{}
}

// is fails unless versions are in the states given.
func (r *registry) is(name string, want map[domain.Digest]domain.VersionState) {
	r.t.Helper()
	for d, state := range want {
		if v := r.version(name, d); v.State != state {
			r.t.Errorf("%s is %s, want %s", v.Version, v.State, state)
		}
	}
}

// lawful fails unless the history of a plugin is a chain of lawful steps for each version, and
// the events tell the same.
func (r *registry) lawful(name string) []domain.VersionChange {
	r.t.Helper()
	h, err := r.History(r.t.Context(), name, 10_000)
	must(r.t, err)
	evs, _, err := r.actor.Feed().Poll(r.t.Context(), shard.Consumer{Service: "node"}, shard.Cursor{Epoch: 1},
		0, time.Second)
	must(r.t, err)
	var told []domain.VersionChange
	for _, ev := range evs {
		if e, ok := ev.Data.(*domain.PluginChanged); ok && e.Change.Name == name {
			told = append([]domain.VersionChange{e.Change}, told...)
		}
	}
	if !reflect.DeepEqual(h, told) {
		r.t.Errorf("history:\n%+v\nevents:\n%+v", h, told)
	}
	at := map[domain.Digest]domain.VersionState{}
	for i := len(h) - 1; i >= 0; i-- {
		c := h[i]
		if at[c.Digest] != c.From || c.From != c.To && !c.From.CanBecome(c.To) || c.At.IsZero() {
			r.t.Errorf("%s: from %q to %q after %q", c.Version, c.From, c.To, at[c.Digest])
		}
		at[c.Digest] = c.To
	}
	r.is(name, at)
	return h
}

// The whole life of versions: every step is lawful, kept and told with who, why, digest and generation.
func TestLifeOfVersions(t *testing.T) {
	r := newRegistry(t)
	v1, v2 := r.probed("links", "one"), r.probed("links", "two")
	r.done(domain.SetRule{Name: "links", Active: v1, Why: "first"})
	rule := r.done(domain.SetRule{Name: "links", Active: v1,
		Shadow: &domain.Candidate{Digest: v2, Config: []byte(`{}`)}, Why: "look"})
	if s := rule.Shadow; s == nil || s.Version != "v2" || !s.Since.Equal(r.at) || s.By != operator.ID {
		t.Errorf("%+v", s)
	}
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionActive, v2: domain.VersionShadow})
	began := r.at
	r.done(domain.SetRule{Name: "links", Active: v1, Canary: &domain.Candidate{Digest: v2, Share: 100}})
	r.is("links", map[domain.Digest]domain.VersionState{v2: domain.VersionCanary})
	r.at = r.at.Add(time.Second)
	if rule = r.done(domain.SetRule{Name: "links", Active: v1, Canary: &domain.Candidate{Digest: v2, Share: 900}}); !rule.Canary.Since.Equal(began) {
		t.Errorf("a growing share begins anew at %v", rule.Canary.Since)
	}
	rule = r.done(domain.SetRule{Name: "links", Active: v2})
	if rule.Previous != v1 || rule.PrevVersion != "v1" {
		t.Errorf("%+v", rule)
	}
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionDraining, v2: domain.VersionActive})
	r.settle(rule.Changed - 1)
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionDraining})
	r.settle(rule.Changed)
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionStandby})
	rule = r.done(domain.SetRule{Name: "links", Rollback: true, Why: "it caught too much"})
	if rule.Active != v1 || rule.Previous != v2 {
		t.Errorf("%+v", rule)
	}
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionActive, v2: domain.VersionDraining})
	rule = r.done(domain.SetRule{Name: "links"})
	r.settle(rule.Changed)
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionRetired})
	rule = r.done(domain.SetRule{Name: "links", Rollback: true})
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionActive})
	h := r.lawful("links")
	if c := h[0]; c.Why != "rolled back" || c.To != domain.VersionActive || c.From != domain.VersionRetired ||
		c.Generation != rule.Changed || c.By != operator.ID || c.Version != "v1" {
		t.Errorf("%+v", c)
	}
	if text := fmt.Sprint(h); !strings.Contains(text, "it caught too much") || !strings.Contains(text, "first") {
		t.Errorf("no reasons in %s", text)
	}
	if h, err := r.History(t.Context(), "links", 3); err != nil || len(h) != 3 {
		t.Errorf("%v %v", h, err)
	}
	_, err := r.History(t.Context(), "nothing", 3)
	refused(t, err, domain.NotFound, `Plugin "nothing" not found`)
}

// A rollback undoes the last change: a canary goes first, also when it is the version that judged before, and what
// judges stays. The next one goes to the version before. A shadow decides nothing: it stays, and is not what is undone.
func TestRollbackTakesCanaryAway(t *testing.T) {
	r := newRegistry(t)
	v1, v2, v3 := r.probed("links", "one"), r.probed("links", "two"), r.probed("links", "three")
	r.done(domain.SetRule{Name: "links", Active: v1, Config: []byte(`{"max":1}`)})
	r.done(domain.SetRule{Name: "links", Active: v1, Config: []byte(`{"max":1}`),
		Canary: &domain.Candidate{Digest: v3, Share: 1_000}})
	if rule := r.done(domain.SetRule{Name: "links", Rollback: true}); rule.Active != v1 || rule.Canary != nil ||
		!rule.Previous.IsZero() {
		t.Errorf("a canary beside the first version that judged: %+v", rule)
	}
	for _, canary := range []domain.Digest{v3, v1} {
		r.done(domain.SetRule{Name: "links", Active: v1, Config: []byte(`{"max":1}`), Older: true})
		r.settle(r.done(domain.SetRule{Name: "links", Active: v2}).Changed)
		was := r.done(domain.SetRule{Name: "links", Active: v2, Older: true, Shadow: &domain.Candidate{Digest: v3},
			Canary: &domain.Candidate{Digest: canary, Share: 1_000}})
		rule := r.done(domain.SetRule{Name: "links", Rollback: true})
		if rule.Active != v2 || rule.Canary != nil || rule.Shadow == nil || rule.Previous != v1 ||
			rule.Changed == was.Changed {
			t.Errorf("%+v", rule)
		}
		r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionStandby, v2: domain.VersionActive,
			v3: domain.VersionShadow})
		rule = r.done(domain.SetRule{Name: "links", Rollback: true})
		if rule.Active != v1 || string(rule.Config) != `{"max":1}` || rule.Shadow == nil || rule.Previous != v2 {
			t.Errorf("%+v", rule)
		}
		r.settle(rule.Changed)
	}
	r.done(domain.SetRule{Name: "links", Active: v3, Canary: &domain.Candidate{Digest: v2, Share: 1_000},
		Older: true})
	r.trip("links", v3, "active")
	r.trip("links", v1, "active") // none is left to judge but the canary
	if rule := r.done(domain.SetRule{Name: "links", Rollback: true}); rule.Canary != nil || rule.Active != v1 ||
		rule.SuspendedUntil.IsZero() {
		t.Errorf("a canary beside a version in quarantine: %+v", rule)
	}
	r.lawful("links")
}

// An operator ends a quarantine before its time: a suspended rule judges again, another version is on standby. The next
// quarantine is longer all the same.
func TestResume(t *testing.T) {
	r := newRegistry(t)
	v1, v2 := r.probed("links", "one"), r.probed("links", "two")
	resume := func(by domain.Principal, d domain.Digest, why string) (domain.RuleSet, error) {
		return r.Resume(t.Context(), domain.ResumeVersion{Meta: r.meta(), By: by, Name: "links", Digest: d, Why: why})
	}
	r.done(domain.SetRule{Name: "links", Active: v1, Canary: &domain.Candidate{Digest: v2, Share: 100}})
	r.trip("links", v2, "canary")
	first := r.version("links", v2).Until.Sub(r.at)
	_, err := resume(domain.Principal{ID: operator.ID}, v2, "")
	refused(t, err, domain.Forbidden, "operator")
	_, err = resume(operator, v1, "")
	refused(t, err, domain.Conflict, "not quarantined")
	_, err = resume(operator, domain.Digest{1}, "")
	refused(t, err, domain.NotFound, "no version")
	_, err = resume(operator, v2, strings.Repeat("x", domain.MaxWhy+1))
	refused(t, err, domain.Invalid, "reason")
	before, err := r.RuleSet(t.Context())
	must(t, err)
	set, err := resume(operator, v2, "the list is there again")
	must(t, err)
	if set.Generation != before.Generation {
		t.Error("a version that no rule uses makes a new generation")
	}
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionActive, v2: domain.VersionStandby})
	if c := r.lawful("links")[0]; c.Why != "the list is there again" || c.By != operator.ID {
		t.Errorf("%+v", c)
	}
	r.done(domain.SetRule{Name: "links", Active: v1, Canary: &domain.Candidate{Digest: v2, Share: 100}})
	r.trip("links", v2, "canary")
	if second := r.version("links", v2).Until.Sub(r.at); second != 2*first {
		t.Errorf("a quarantine of %v after one of %v", second, first)
	}

	set = r.trip("links", v1, "active") // there is no good one to go back to
	if ruleOf(t, set, "links").SuspendedUntil.IsZero() {
		t.Fatalf("%+v", set)
	}
	set, err = resume(operator, v1, "")
	must(t, err)
	if rule := ruleOf(t, set, "links"); !rule.SuspendedUntil.IsZero() || rule.Active != v1 ||
		rule.Changed != set.Generation {
		t.Errorf("%+v", rule)
	}
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionActive})
	if c := r.lawful("links")[0]; c.Why != "let out of quarantine" || c.By != operator.ID {
		t.Errorf("%+v", c)
	}
}

// A step is taken once: a second one, or one from a state that has passed, changes nothing. A rejected version
// begins anew when somebody uploads it again, and only then.
func TestStepsAreIdempotent(t *testing.T) {
	r := newRegistry(t)
	d := r.probed("links", "one")
	if v := r.step("links", d, domain.VersionAdmitted, domain.VersionRejected); v.State != domain.VersionProbed {
		t.Errorf("%+v", v)
	}
	bad := r.upload("links", "bad")
	v, err := r.Step(t.Context(), control.Step{Name: "links", Digest: bad, From: domain.VersionUploaded,
		To: domain.VersionRejected, Reason: "no good", Golden: []domain.GoldenFault{{Case: "a", Want: "b", Got: "c"}}})
	must(t, err)
	if v.State != domain.VersionRejected || v.Reason != "no good" || len(v.Golden) != 1 {
		t.Errorf("%+v", v)
	}
	_, err = r.set(domain.SetRule{Name: "links", Active: bad})
	refused(t, err, domain.Conflict, "rejected: no good")
	again, existed, err := r.Register(t.Context(),
		domain.UploadPlugin{By: operator, Name: "links", Module: []byte("bad")})
	if err != nil || !existed || again.State != domain.VersionUploaded || again.Version != v.Version ||
		again.Reason != "" || again.Golden != nil {
		t.Errorf("%+v %v %v", again, existed, err)
	}
	if c := r.lawful("links")[0]; c.From != domain.VersionRejected || c.To != domain.VersionUploaded ||
		c.By != operator.ID || c.Why != "uploaded again" {
		t.Errorf("%+v", c)
	}
	r.step("links", bad, domain.VersionUploaded, domain.VersionAdmitted)
	r.step("links", bad, domain.VersionAdmitted, domain.VersionCompiled)
	if v := r.step("links", bad, domain.VersionCompiled, domain.VersionProbed); v.State != domain.VersionProbed {
		t.Errorf("%+v", v)
	}
	r.lawful("links")
}

// Only versions that have passed their tests come near a rule; going back needs a word; what is wrong is said.
func TestRuleRefusals(t *testing.T) {
	r := newRegistry(t)
	v1, v2, raw := r.probed("links", "one"), r.probed("links", "two"), r.upload("links", "three")
	for _, c := range []domain.SetRule{
		{Active: raw},
		{Active: v1, Shadow: &domain.Candidate{Digest: raw}},
		{Active: v1, Canary: &domain.Candidate{Digest: raw, Share: 1}},
	} {
		c.Name = "links"
		_, err := r.set(c)
		refused(t, err, domain.Conflict, "golden tests")
	}
	r.done(domain.SetRule{Name: "links", Active: v2})
	_, err := r.set(domain.SetRule{Name: "links", Active: v1})
	refused(t, err, domain.Conflict, "older")
	_, err = r.set(domain.SetRule{Name: "links", Active: v2, Canary: &domain.Candidate{Digest: v1, Share: 1}})
	refused(t, err, domain.Conflict, "older")
	r.done(domain.SetRule{Name: "links", Active: v2, Shadow: &domain.Candidate{Digest: v1}}) // it has no effect
	r.done(domain.SetRule{Name: "links", Active: v1, Older: true})
	r.done(domain.SetRule{Name: "links", Active: v2})
	r.done(domain.SetRule{Name: "links"})
	_, err = r.set(domain.SetRule{Name: "links", Active: v1})
	refused(t, err, domain.Conflict, "older") // retiring in between is no way around
	for says, c := range map[string]domain.SetRule{
		"shadow": {Active: v2, Shadow: &domain.Candidate{Digest: v1, Share: 1}},
		"canary": {Active: v2, Canary: &domain.Candidate{Digest: v2, Share: 1}},
		"share":  {Active: v2, Canary: &domain.Candidate{Digest: v1}},
		"active": {Canary: &domain.Candidate{Digest: v1, Share: 1}},
		"reason": {Active: v2, Why: strings.Repeat("x", domain.MaxWhy+1)},
	} {
		c.Name = "links"
		_, err := r.set(c)
		if text := fmt.Sprintf("%+v", err); domain.KindOf(err) != domain.Invalid ||
			!strings.Contains(fmt.Sprintf("%s %+v", text, fieldsOf(err)), says) {
			t.Errorf("%s: %v %+v", says, err, fieldsOf(err))
		}
	}
	r.lawful("links")
}

func fieldsOf(err error) []domain.FieldError {
	if e, ok := err.(*domain.Error); ok {
		return e.Fields
	}
	return nil
}

// A rule may begin with a shadow alone. It judges nothing until it is promoted, trips like any other, and leaves
// no rule behind that judges.
func TestNewRuleAsShadow(t *testing.T) {
	r := newRegistry(t)
	v1 := r.probed("links", "one")
	shadow := &domain.Candidate{Digest: v1}
	if rule := r.done(domain.SetRule{Name: "links", Shadow: shadow}); !rule.Active.IsZero() || rule.Shadow == nil ||
		rule.Shadow.Version != "v1" {
		t.Fatalf("%+v", rule)
	}
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionShadow})
	if rule := ruleOf(t, r.trip("links", v1, "shadow"), "links"); rule.Shadow != nil {
		t.Errorf("%+v", rule)
	}
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionQuarantined})
	r.at = r.at.Add(time.Minute)
	r.settle(100)
	r.done(domain.SetRule{Name: "links", Shadow: shadow})
	r.done(domain.SetRule{Name: "links"})
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionRetired})
	r.done(domain.SetRule{Name: "links", Shadow: shadow})
	if rule := r.done(domain.SetRule{Name: "links", Active: v1}); rule.Active != v1 || !rule.Previous.IsZero() {
		t.Errorf("%+v", rule)
	}
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionActive})
	r.lawful("links")
}

// Of two operators who read the same rule one wins, and the other is told so, also if both prepared upon the same set.
func TestStaleChange(t *testing.T) {
	r := newRegistry(t)
	v1, v2, other := r.probed("links", "one"), r.probed("links", "two"), r.probed("spam", "three")
	rule := r.done(domain.SetRule{Name: "links", Active: v1})
	set, err := r.RuleSet(t.Context())
	must(t, err)
	a := domain.SetRule{By: operator, Name: "links", Active: v2, IfMatch: rule.Changed, Prepared: set.Generation}
	_, err = r.SetRule(t.Context(), a)
	must(t, err)
	_, err = r.SetRule(t.Context(), a)
	refused(t, err, domain.Precondition, "changed since")
	b := domain.SetRule{By: operator, Name: "spam", Active: other, Prepared: set.Generation}
	_, err = r.SetRule(t.Context(), b)
	refused(t, err, domain.Conflict, "changed by another request") // its preparation is of no use, but nobody changed its rule
}

// A version that failed too often goes, the last good one judges in its place; however many nodes say so, once.
func TestQuarantineRestores(t *testing.T) {
	r := newRegistry(t)
	v1, v2 := r.probed("links", "one"), r.probed("links", "two")
	r.done(domain.SetRule{Name: "links", Active: v1, Config: []byte(`{"a":1}`)})
	g := r.done(domain.SetRule{Name: "links", Active: v2, Config: []byte(`{"b":2}`)}).Changed
	r.at = r.at.Add(-11 * time.Second)
	r.trip("links", v2, "active") // from before it judged
	r.at = r.at.Add(11 * time.Second)
	r.trip("links", v1, "active")
	r.trip("links", v2, "canary")
	r.is("links", map[domain.Digest]domain.VersionState{v2: domain.VersionActive})
	set := r.trip("links", v2, "active")
	rule := ruleOf(t, set, "links")
	if rule.Active != v1 || rule.Version != "v1" || string(rule.Config) != `{"a":1}` || !rule.Previous.IsZero() ||
		!rule.SuspendedUntil.IsZero() || rule.Changed != g+1 {
		t.Errorf("%+v", rule)
	}
	for range 2 {
		if again := r.trip("links", v2, "active"); again.Generation != set.Generation {
			t.Errorf("again: generation %d", again.Generation)
		}
	}
	v := r.version("links", v2)
	if v.State != domain.VersionQuarantined || !v.Until.Equal(r.at.Add(30*time.Second)) || v.Trips != 1 ||
		!strings.Contains(v.Reason, "trap") {
		t.Errorf("%+v", v)
	}
	_, err := r.set(domain.SetRule{Name: "links", Active: v2})
	refused(t, err, domain.Conflict, "quarantined until")
	if h := r.lawful("links"); h[1].Until != v.Until && h[0].Until != v.Until {
		t.Errorf("%+v", h[:2])
	}
	r.at = v.Until
	r.settle(g + 1)
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionActive, v2: domain.VersionStandby})
	r.done(domain.SetRule{Name: "links", Active: v2})
	r.lawful("links")
}

// A version that fails since its configuration was changed gets the one before back, and is not locked up:
// however many nodes say so, once.
func TestQuarantineRestoresTheConfiguration(t *testing.T) {
	r := newRegistry(t)
	v1 := r.probed("links", "one")
	good, bad, other := []byte(`{"a":1}`), []byte(`{"b":2}`), []byte(`{"c":3}`)
	trip := func(role string, config []byte) domain.RuleSet {
		t.Helper()
		set, err := r.Quarantine(t.Context(), control.Quarantine{Meta: r.meta(),
			Trip: domain.RuleTrip{Rule: "links", Digest: v1, Role: role, Cause: "trap", Config: domain.DigestOf(config)}})
		must(t, err)
		return set
	}
	r.done(domain.SetRule{Name: "links", Active: v1, Config: good})
	g := r.done(domain.SetRule{Name: "links", Active: v1, Config: bad,
		Shadow: &domain.Candidate{Digest: v1, Config: other},
		Canary: &domain.Candidate{Digest: v1, Config: good, Share: 100}}).Changed
	for _, role := range []string{"active", "canary", "shadow"} { // none of them has this one
		if set := trip(role, []byte(`{}`)); set.Generation != g {
			t.Errorf("%s: %+v", role, set)
		}
	}
	for range 2 {
		rule := ruleOf(t, trip("active", bad), "links")
		if rule.Active != v1 || string(rule.Config) != string(good) || !rule.SuspendedUntil.IsZero() ||
			!rule.Previous.IsZero() || rule.Changed != g+1 {
			t.Errorf("%+v", rule)
		}
		if rule.Canary != nil || rule.Shadow == nil { // one is what judges now
			t.Errorf("%+v", rule)
		}
	}
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionActive})
	if rule := ruleOf(t, trip("active", good), "links"); rule.SuspendedUntil.IsZero() {
		t.Errorf("there is none left: %+v", rule)
	}
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionQuarantined})
	r.lawful("links")
}

// What becomes of a configuration is told, though its version stays what it is: why, and whether the server gave it up.
func TestHistoryOfConfigurations(t *testing.T) {
	r := newRegistry(t)
	v1 := r.probed("links", "one")
	config, other := []byte(`{"a":1}`), []byte(`{"b":2}`)
	r.done(domain.SetRule{Name: "links", Active: v1})
	told := func(g uint64, why string, givenUp domain.VersionState) {
		t.Helper()
		h := r.lawful("links")
		c := h[0]
		if c.From != domain.VersionActive || c.To != c.From || c.Generation != g || !strings.Contains(c.Why, why) ||
			c.GivenUp != givenUp || h[1].Generation == g {
			t.Errorf("%+v", h[:2])
		}
	}
	for role, c := range map[domain.VersionState]domain.SetRule{
		domain.VersionActive: {Config: other},
		domain.VersionCanary: {Config: config, Canary: &domain.Candidate{Digest: v1, Config: other, Share: 100}},
		domain.VersionShadow: {Config: config, Shadow: &domain.Candidate{Digest: v1, Config: other}},
	} {
		told(r.done(domain.SetRule{Name: "links", Active: v1, Config: config}).Changed, "configuration changed", "")
		c.Name, c.Active, c.Why = "links", v1, "look"
		told(r.done(c).Changed, "look", "")
		told(ruleOf(t, r.trip("links", v1, string(role)), "links").Changed, "trap", role)
		r.done(domain.SetRule{Name: "links", Active: v1})
	}
}

// Who starts a shadow or a canary of the version that judges has not changed how that judges, and
// the history does not say so.
func TestHistoryOfRoles(t *testing.T) {
	r := newRegistry(t)
	v1 := r.probed("links", "one")
	config, other := []byte(`{"a":1}`), []byte(`{"b":2}`)
	r.done(domain.SetRule{Name: "links", Active: v1, Config: config})
	for _, step := range []struct {
		c   domain.SetRule
		why string
	}{
		{domain.SetRule{Config: config, Shadow: &domain.Candidate{Digest: v1, Config: config}}, "shadow started"},
		{domain.SetRule{Config: config}, "shadow stopped"},
		{domain.SetRule{Config: config, Canary: &domain.Candidate{Digest: v1, Config: other, Share: 100}},
			"canary started"},
		{domain.SetRule{Config: other}, "configuration changed"},
	} {
		step.c.Name, step.c.Active = "links", v1
		r.done(step.c)
		if h := r.lawful("links"); h[0].Why != step.why {
			t.Errorf("the history says %q, want %q", h[0].Why, step.why)
		}
	}
}

// The version before is no fallback while it is in quarantine, which it may come to as a candidate.
func TestQuarantineBarsTheVersionBefore(t *testing.T) {
	r := newRegistry(t)
	v1, v2 := r.probed("links", "one"), r.probed("links", "two")
	r.done(domain.SetRule{Name: "links", Active: v1})
	if rule := r.done(domain.SetRule{Name: "links", Active: v2}); rule.Previous != v1 || rule.Barred {
		t.Errorf("%+v", rule)
	}
	r.settle(100)
	r.done(domain.SetRule{Name: "links", Active: v2, Canary: &domain.Candidate{Digest: v1, Share: 10}, Older: true})
	if rule := ruleOf(t, r.trip("links", v1, "canary"), "links"); rule.Previous != v1 || !rule.Barred {
		t.Errorf("%+v", rule)
	}
	r.at = r.at.Add(time.Minute)
	if rule := ruleOf(t, r.settle(100), "links"); rule.Barred {
		t.Errorf("%+v", rule)
	}
	r.lawful("links")
}

// Without a good version the rule is suspended and resumes by itself, half open: each time it fails again it waits
// twice as long, up to an hour, and after a day without it begins anew.
func TestSuspension(t *testing.T) {
	r := newRegistry(t)
	v1 := r.probed("links", "one")
	r.done(domain.SetRule{Name: "links", Active: v1})
	for i, want := range []time.Duration{30 * time.Second, time.Minute, 2 * time.Minute, 4 * time.Minute, 8 * time.Minute,
		16 * time.Minute, 32 * time.Minute, time.Hour, time.Hour} {
		set := r.trip("links", v1, "active")
		rule := ruleOf(t, set, "links")
		if rule.Active != v1 || !rule.SuspendedUntil.Equal(r.at.Add(want)) {
			t.Fatalf("%d: %+v", i, rule)
		}
		r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionQuarantined})
		r.at = rule.SuspendedUntil.Add(-time.Millisecond)
		if set = r.settle(set.Generation); ruleOf(t, set, "links").SuspendedUntil.IsZero() {
			t.Fatalf("%d: it resumes too early", i)
		}
		r.at = rule.SuspendedUntil
		set = r.settle(set.Generation)
		if rule = ruleOf(t, set, "links"); !rule.SuspendedUntil.IsZero() || rule.Changed != set.Generation {
			t.Fatalf("%d: %+v", i, rule)
		}
		r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionActive})
	}
	r.at = r.at.Add(25 * time.Hour)
	if rule := ruleOf(t, r.trip("links", v1, "active"), "links"); !rule.SuspendedUntil.Equal(r.at.Add(30 * time.Second)) {
		t.Errorf("after a day: %v", rule.SuspendedUntil.Sub(r.at))
	}
	// A new version ends the suspension; the old one is nothing to go back to.
	v2 := r.probed("links", "two")
	rule := r.done(domain.SetRule{Name: "links", Active: v2})
	if !rule.SuspendedUntil.IsZero() || !rule.Previous.IsZero() {
		t.Errorf("%+v", rule)
	}
	r.lawful("links")
}

// A candidate that fails goes without touching what judges, and a version that failed as the
// active one goes from all roles.
func TestCandidatesTrip(t *testing.T) {
	r := newRegistry(t)
	v1, v2, v3 := r.probed("links", "one"), r.probed("links", "two"), r.probed("links", "three")
	r.done(domain.SetRule{Name: "links", Active: v1})
	r.done(domain.SetRule{Name: "links", Active: v1, Canary: &domain.Candidate{Digest: v2, Share: 10},
		Shadow: &domain.Candidate{Digest: v3}})
	rule := ruleOf(t, r.trip("links", v2, "canary"), "links")
	if rule.Active != v1 || rule.Canary != nil || rule.Shadow == nil {
		t.Errorf("%+v", rule)
	}
	rule = ruleOf(t, r.trip("links", v3, "shadow"), "links")
	if rule.Active != v1 || rule.Shadow != nil {
		t.Errorf("%+v", rule)
	}
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionActive,
		v2: domain.VersionQuarantined, v3: domain.VersionQuarantined})
	// A shadow that is the active version with another config: the version is not at fault.
	r.done(domain.SetRule{Name: "links", Active: v1,
		Shadow: &domain.Candidate{Digest: v1, Config: []byte(`{"x":1}`)}})
	rule = ruleOf(t, r.trip("links", v1, "shadow"), "links")
	if rule.Shadow != nil || rule.Active != v1 {
		t.Errorf("%+v", rule)
	}
	r.is("links", map[domain.Digest]domain.VersionState{v1: domain.VersionActive})
	r.lawful("links")
}

// A rule that asks for signatures takes only versions that a known key has signed, and fails closed.
func TestSignatures(t *testing.T) {
	r := newRegistry(t)
	ctx := t.Context()
	v1, v2 := r.probed("links", "one"), r.probed("links", "two")
	r.done(domain.SetRule{Name: "links", Active: v1})
	private := ed25519.NewKeyFromSeed(make([]byte, 32))
	key := domain.SignerKey{Name: "release", Public: private.Public().(ed25519.PublicKey)}
	_, err := r.set(domain.SetRule{Name: "links", Active: v2, Signed: true})
	refused(t, err, domain.Conflict, "signed")
	sign := func(d domain.Digest, name, version string) error {
		_, err := r.Sign(ctx, domain.SignVersion{By: operator, Name: "links", Digest: d,
			Signature: domain.Signature{Key: key.ID(),
				Sig: ed25519.Sign(private, domain.SignedMessage(d, name, version))}})
		return err
	}
	if domain.KindOf(sign(v2, "links", "1.0")) != domain.Invalid {
		t.Error("an unknown key counts")
	}
	keys, err := r.SetSigner(ctx, domain.SetSigner{Meta: r.meta(), By: operator, Key: key})
	must(t, err)
	if len(keys) != 1 || keys[0].Name != "release" || !keys[0].AddedAt.Equal(r.at) {
		t.Errorf("%+v", keys)
	}
	for _, err := range []error{sign(v2, "spam", "1.0"), sign(v2, "links", "1.1"),
		sign(domain.DigestOf(nil), "links", "1.0")} {
		if domain.KindOf(err) != domain.Invalid && domain.KindOf(err) != domain.NotFound {
			t.Errorf("%v", err)
		}
	}
	must(t, sign(v2, "links", "1.0"))
	must(t, sign(v2, "links", "1.0"))
	if s := r.version("links", v2).Signatures; len(s) != 1 || s[0].Name != "release" {
		t.Errorf("%+v", s)
	}
	if rule := r.done(domain.SetRule{Name: "links", Active: v2, Signed: true}); rule.Previous != v1 || !rule.Barred {
		t.Errorf("an unsigned version judges what the active one fails on: %+v", rule)
	}
	_, err = r.set(domain.SetRule{Name: "links", Rollback: true})
	refused(t, err, domain.Conflict, "signed") // what is not signed does not come back either
	if rule := ruleOf(t, r.trip("links", v2, "active"), "links"); rule.Active != v2 || rule.SuspendedUntil.IsZero() {
		t.Errorf("an unsigned version judges: %+v", rule)
	}
	_, err = r.SetSigner(ctx, domain.SetSigner{By: operator, Key: key, Remove: true})
	must(t, err)
	if s := r.version("links", v2).Signatures; len(s) != 0 {
		t.Errorf("%+v", s)
	}
	_, err = r.SetSigner(ctx, domain.SetSigner{By: operator, Key: key, Remove: true})
	refused(t, err, domain.NotFound, "Signing key not found")
	r.lawful("links")
}

// The newest 1,000 steps of a plugin are kept.
func TestHistoryIsBounded(t *testing.T) {
	racerun.SkipIfShort(t)
	r := newRegistry(t)
	v1, v2 := r.probed("links", "one"), r.probed("links", "two")
	for i := range 600 {
		r.done(domain.SetRule{Name: "links", Active: []domain.Digest{v1, v2}[i%2], Older: true})
	}
	h, err := r.History(t.Context(), "links", 10_000)
	must(t, err)
	if len(h) != 1000 || h[0].Generation != 600 {
		t.Errorf("%d steps, the newest of generation %d", len(h), h[0].Generation)
	}
}

// However often a rule changes, one version stands by: the one that a rollback activates. The history says who
// left the others without use.
func TestStandbysAreRetired(t *testing.T) {
	r := newRegistry(t)
	var all []domain.Digest
	for _, module := range []string{"one", "two", "three", "four", "five"} {
		d := r.probed("links", module)
		all = append(all, d)
		rule := r.done(domain.SetRule{Name: "links", Active: d})
		if len(all) != 3 { // the second one still drains when the fourth comes
			r.settle(rule.Changed)
		}
	}
	r.is("links", map[domain.Digest]domain.VersionState{all[0]: domain.VersionRetired,
		all[1]: domain.VersionRetired, all[2]: domain.VersionRetired, all[3]: domain.VersionStandby,
		all[4]: domain.VersionActive})
	r.done(domain.SetRule{Name: "links", Rollback: true})
	r.done(domain.SetRule{Name: "links", Active: all[0], Older: true})
	r.is("links", map[domain.Digest]domain.VersionState{all[0]: domain.VersionActive,
		all[3]: domain.VersionDraining})
	told := 0
	for _, c := range r.lawful("links") {
		if c.To == domain.VersionRetired && c.Why == "nothing goes back to it any more" {
			told++
		}
	}
	if told != 3 {
		t.Errorf("%d versions were retired", told)
	}
}

// No canary becomes older than what judges unless an operator says that it is meant: the server promotes it by itself.
func TestOlderCanaryIsMeant(t *testing.T) {
	r := newRegistry(t)
	v1, v2, v3 := r.probed("links", "one"), r.probed("links", "two"), r.probed("links", "three")
	canary := &domain.Candidate{Digest: v2, Share: 100, Auto: true}
	r.done(domain.SetRule{Name: "links", Active: v1, Canary: canary})
	_, err := r.set(domain.SetRule{Name: "links", Active: v3, Canary: canary})
	refused(t, err, domain.Conflict, "Canary version v2 of links is older than v3")
	r.done(domain.SetRule{Name: "links", Active: v3, Canary: canary, Older: true})
	r.done(domain.SetRule{Name: "links", Active: v3, Canary: canary}) // it was said
	r.done(domain.SetRule{Name: "links", Active: v3})
	_, err = r.set(domain.SetRule{Name: "links", Active: v3, Canary: canary})
	refused(t, err, domain.Conflict, "v2 of links is older than v3")
}
