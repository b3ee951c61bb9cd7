package rules_test

import (
	"os"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/rules"
)

// A space that activated conditions under release 916abab keeps that module, and must keep its fuel.
func TestReleasedModuleKeepsItsLimits(t *testing.T) {
	module, err := os.ReadFile("testdata/conditions-1.0.0.wasm")
	if err != nil {
		t.Fatal(err)
	}
	if got := rules.LimitsOf(domain.DigestOf(module)); got.Fuel != 200_000_000 {
		t.Errorf("the limits are %+v", got)
	}
}
