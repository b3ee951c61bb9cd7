package rollout

import (
	"slices"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/rules"
)

func TestConditionsWaitsForFormat6(t *testing.T) {
	isConditions := func(r rules.Rule) bool { return r.Name == "conditions" }
	before, next := supportedBuiltin(domain.Format6 - 1)
	if slices.ContainsFunc(before, isConditions) || len(before) != len(rules.Builtin())-1 || next != domain.Format6 {
		t.Errorf("before format 6: %d rules, the next at format %d", len(before), next)
	}
	if all, next := supportedBuiltin(domain.Format6); len(all) != len(rules.Builtin()) || next != 0 {
		t.Errorf("at format 6: %d rules, the next at format %d", len(all), next)
	}
}
