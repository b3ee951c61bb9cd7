package node

import (
	"bytes"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/plugins/rules"
)

// next is a built-in rule as a later program comes with it: the same module with one custom section more, and another configuration.
func next(t *testing.T, name string, number byte) rules.Rule {
	t.Helper()
	for _, b := range rules.Builtin() {
		if b.Name == name {
			b.Module = append(bytes.Clone(b.Module), 0, 3, 1, 'x', number)
			b.Digest = domain.DigestOf(b.Module)
			b.Former = append(slices.Clone(b.Former), domain.DigestOf(b.Config))
			b.Config = append(bytes.Clone(b.Config), ' ')
			return b
		}
	}
	t.Fatalf("there is no rule %s", name)
	return rules.Rule{}
}

// A server whose program comes with a newer built-in rule judges by it, unless its operators have chosen otherwise, before or after.
func TestBuiltinRulesAreRenewed(t *testing.T) {
	n := openShards(t, vfs.NewMem(), 1)
	rule := func(name string) domain.Rule {
		t.Helper()
		set, err := n.rules.RuleSet(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return set.Rules[slices.IndexFunc(set.Rules, func(r domain.Rule) bool { return r.Name == name })]
	}
	set := func(c domain.SetRule) {
		t.Helper()
		c.By, c.IfMatch = rollout.System, domain.AnyMatch
		if _, err := n.rules.SetRule(t.Context(), c); err != nil {
			t.Fatal(err)
		}
	}
	register := func(b rules.Rule) domain.Rule {
		t.Helper()
		if err := n.rules.RegisterBuiltin(t.Context(), b); err != nil {
			t.Fatal(err)
		}
		return rule(b.Name)
	}
	spam, first := next(t, "spam", 1), rule("spam").Active
	if r := register(spam); r.Active != domain.DigestOf(spam.Module) || !bytes.Equal(r.Config, spam.Config) || r.Previous != first {
		t.Errorf("nobody had changed it: %+v", r)
	}
	set(domain.SetRule{Name: "spam", Rollback: true})
	if r := register(spam); r.Active != first {
		t.Errorf("its operator had gone back: %+v", r)
	}
	own := []byte(`{"hold": 77}`)
	set(domain.SetRule{Name: "spam", Active: first, Config: own, OnFailure: domain.FailAllow, Scope: []domain.ItemKind{domain.KindPost}})
	if r := register(next(t, "spam", 3)); r.Active != first || !bytes.Equal(r.Config, own) {
		t.Errorf("a custom configuration got another model: %+v", r)
	}
	spam = next(t, "spam", 2)
	spam.Calibrated = false
	if r := register(spam); r.Active != domain.DigestOf(spam.Module) || !bytes.Equal(r.Config, own) || r.OnFailure != domain.FailAllow || len(r.Scope) != 1 {
		t.Errorf("its configuration was their own: %+v", r)
	}
	toxicity := rule("toxicity")
	if toxicity.Limits.Fuel == 0 || toxicity.Limits != rules.LimitsOf(toxicity.Active) {
		t.Errorf("it begins without the limits that it comes with: %+v", toxicity)
	}
	set(domain.SetRule{Name: "toxicity", Active: toxicity.Active, Config: toxicity.Config})
	if r := rule("toxicity"); r.Limits.Fuel != 0 {
		t.Errorf("its operator had asked for the usual limits: %+v", r)
	}
	set(domain.SetRule{Name: "blocklist"})
	if r := register(next(t, "blocklist", 1)); !r.Active.IsZero() {
		t.Errorf("it was retired: %+v", r)
	}
}
