package compat_test

import (
	"os"
	"strings"
	"testing"

	"ticketing/test/compat"
	"ticketing/test/testutil/checkout"
)

func TestEachBreakHasAnUpgradeStep(t *testing.T) {
	changelog, err := os.ReadFile(checkout.Path("CHANGELOG.md"))
	if err != nil {
		t.Fatal(err)
	}
	newest := strings.Join(strings.Fields(strings.Split(string(changelog), "\n## ")[1]), " ")
	for _, b := range compat.Breaks(t) {
		if !strings.Contains(newest, b.Step) {
			t.Errorf("the newest section of the changelog lacks %q, the step for %s", b.Step, b.Prefix)
		}
	}
}
