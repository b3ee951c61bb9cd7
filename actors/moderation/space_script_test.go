package moderation

import (
	"strconv"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/authoring"
)

// A script that throws uses little fuel for an item, but its top-level code runs again before the next one.
func TestRestartsUseTheFuelBudgetOfASpace(t *testing.T) {
	module, err := authoring.BuildScript(domain.ScriptProject{Manifest: `{"name": "test", "abi": "ticketing/1"}`,
		Script: `for (let i = 0; i < 100000; i++) Math.abs(i)
		export default () => { throw new Error("always") }`})
	if err != nil {
		t.Fatal(err)
	}
	w := newWorld(t, module)
	// Compiling the script engine takes about a CPU-second. It must not count against the first request's timeout.
	if err := w.host.Compile(t.Context(), domain.DigestOf(module)); err != nil {
		t.Fatal(err)
	}
	const budget = 4 * failureFuel // on one shard: less than one restart
	w.space(domain.Space{Slug: "game", FuelPerSecond: budget / 10 * worldShards}, []domain.Rule{rule("js", module, "")})
	for i, want := range []string{"trap", "trap", domain.FailedShare} {
		if got := failureOf(w.inSpace("game", strconv.Itoa(i))); !strings.HasPrefix(got, want) {
			t.Errorf("item %d: the failure is %q, want %q", i, got, want)
		}
	}
}
