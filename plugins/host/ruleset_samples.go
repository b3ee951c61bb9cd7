package host

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/ruleitem"
)

// ruleTestFuel bounds the fuel that all tests of a rule set use, and so the time that saving it takes.
const ruleTestFuel = 50_000_000

// runInlineTests runs the inline tests in l's configuration for [Host.Try] and [Host.Consult], and returns an Invalid
// error for the first failure. It skips tests that refer to a stored decision, and ignores missed deadlines.
func (h *Host) runInlineTests(l *loadedRule) error {
	if l.config.rules == nil {
		return nil
	}
	left := int64(ruleTestFuel)
	for i := range l.config.rules.source {
		if len(l.config.rules.source[i].Tests) == 0 {
			continue
		}
		if err := h.testRule(l, i, &left); err != nil {
			return conditions.AsInvalid(err)
		}
	}
	return nil
}

// testRule runs the tests of the i-th rule, even a disabled or expired one, on an instance that has only that rule. It
// subtracts their fuel from *fuel, and fails if that becomes negative.
func (h *Host) testRule(l *loadedRule, i int, fuel *int64) error {
	alone, err := l.withOnlyRule(i)
	if err != nil {
		return err
	}

	s := h.newStandaloneRunner(&domain.Rule{Name: l.version.manifest.Name}, alone)
	defer s.close()
	s.runner.call.log = func(domain.RuleLog) {}
	r := &l.config.rules.source[i]
	for n, test := range r.Tests {
		if test.Item.Decision != "" {
			continue
		}
		path := fmt.Sprintf("rules[%d].tests[%d]", i, n)
		sample := describeSample(&test.Item)
		o, matched := s.matches(r, &test.Item)
		*fuel -= int64(o.Fuel)

		// Earlier releases did not append a test's tags to its text. A test that relies on that must not block changes.
		if matched != test.Match && test.Item.Tags != "" && !test.HasNewerProperties() {
			test.Item.Body = &test.Item.Text
			o, matched = s.matches(r, &test.Item)
			*fuel -= int64(o.Fuel)
		}

		switch {
		case o.Failure == failedDeadline: // a busy machine must not fail a test
		case o.Failure != "":
			return conditionError(path, "the rule %q failed on the sample %s (%s)", r.Name, sample, o.Failure)
		case *fuel < 0:
			return conditionError(path, "the tests use more than %d million units of fuel; use shorter samples",
				ruleTestFuel/1_000_000)
		case test.Match && !matched:
			return conditionError(path, "the rule %q must match the sample %s, but does not", r.Name, sample)
		case !test.Match && matched:
			return conditionError(path, "the rule %q must not match the sample %s, but does", r.Name, sample)
		}
	}
	return nil
}

// matches evaluates a test item, and reports whether the rule matched. Conditions have no state, so it skips the
// earlier items.
func (s *standaloneRunner) matches(r *conditions.Rule, t *domain.TestItem) (*domain.RuleOutcome, bool) {
	item := ruleitem.Build(t)
	o := s.evaluate(item, item.Scenario.Outcomes, nil)
	return o, slices.ContainsFunc(o.Matches, func(m domain.RuleMatch) bool { return m.Name == r.Name })
}

// legacyGroups are the members of a configuration that hold the conditions of version 1.
var legacyGroups = []string{"match", "regex", "any"}

// withOnlyRule returns a copy whose guest gets the i-th rule, enabled and without expiry, and no other conditions.
func (l *loadedRule) withOnlyRule(i int) (*loadedRule, error) {
	rule := l.config.rules.guest[i]
	members := maps.Clone(l.config.rules.members)
	rule.Expires = 0
	maps.DeleteFunc(members, func(name string, _ json.RawMessage) bool { return slices.Contains(legacyGroups, name) })
	return l.withGuest(members, []guestRule{rule})
}

// withGuest returns a copy with the same searches and another configuration for the guest. The copy holds no reference
// to the version, so l must stay loaded while the copy is in use.
func (l *loadedRule) withGuest(members map[string]json.RawMessage, rules []guestRule) (_ *loadedRule, err error) {
	s := *l.config
	s.idle = false
	s.guest, err = withRules(members, rules)
	return &loadedRule{key: l.key, version: l.version, config: &s}, err
}

// describeSample quotes the start of a sample's title and text for an error message.
func describeSample(s *domain.TestItem) string {
	const shown = 60 // bytes
	item := domain.Item{Title: s.Title, Text: s.Text}
	excerpt := item.Excerpt(shown)
	if len(s.Title)+len(s.Text) > shown {
		return fmt.Sprintf("%q", excerpt+"…")
	}
	return fmt.Sprintf("%q", item.Excerpt(shown+1))
}
