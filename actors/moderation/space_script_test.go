package moderation

import (
	"strconv"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/plugins/host"
)

// newScriptWorld returns a world, and a rule for it that runs a script.
func newScriptWorld(t *testing.T, script string) (*world, domain.Rule) {
	t.Helper()
	module, err := authoring.BuildScript(domain.ScriptProject{Manifest: `{"name": "test", "abi": "ticketing/1"}`,
		Script: script})
	if err != nil {
		t.Fatal(err)
	}
	w := newWorld(t, module)
	// Compiling the script engine takes about a CPU-second. It must not count against the first request's timeout.
	if err := w.host.Compile(t.Context(), domain.DigestOf(module)); err != nil {
		t.Fatal(err)
	}
	return w, rule("js", module, "")
}

// wantFailures evaluates one item in a space for each prefix of a failure.
func (w *world) wantFailures(space string, prefixes ...string) {
	w.t.Helper()
	for i, want := range prefixes {
		if got := failureOf(w.inSpace(space, strconv.Itoa(i))); !strings.HasPrefix(got, want) {
			w.t.Errorf("item %d: the failure is %q, want %q", i, got, want)
		}
	}
}

// A script that throws pays for the copy of its memory, but not for its top-level code.
func TestRestartsUseTheFuelBudgetOfASpace(t *testing.T) {
	w, js := newScriptWorld(t, `for (let i = 0; i < 100000; i++) Math.abs(i)
		export default () => { throw new Error("always") }`)
	const budget = 4*failureFuel + 1000 // on one shard: less than one start, and a fifth call if copies were free
	w.space(domain.Space{Slug: "game", FuelPerSecond: budget / 10 * worldShards}, []domain.Rule{js})
	w.wantFailures("game", "trap", "trap", "trap", "trap", domain.FailedShare)
}

func TestDefaultQuotaOutlastsTwoOfTheMostExpensiveCalls(t *testing.T) {
	space := &storedSpace{Fuel: domain.UsualSpaceFuel}
	for shards := 1.0; shards <= 64; shards *= 2 {
		if got := burstFuel(space, domain.UsualSpaceFuel/shards); got <= float64(2*host.LargeLimits().Fuel) {
			t.Errorf("with %v shards, each can save up only %v", shards, got)
		}
	}
}

func TestUnchangedRulesOfASpaceKeepTheirInstances(t *testing.T) {
	w, js := newScriptWorld(t, `console.log("started"); export default () => {}`)
	other := js
	other.Name = "other"
	for i, rules := range [][]domain.Rule{{js}, {js, other}} {
		w.space(domain.Space{Slug: "game"}, rules)
		outcomes := w.inSpace("game", strconv.Itoa(i)).Rules
		if len(outcomes) != len(rules) {
			t.Fatalf("got %+v", outcomes)
		}
		for _, o := range outcomes {
			if starts := len(w.host.Logs(o.Rule, 10)); starts != 1 || o.Failure != "" {
				t.Errorf("%d starts for %+v", starts, o)
			}
		}
	}
}

func TestFailuresOfOneAuthorLeaveFuelForOthers(t *testing.T) {
	w, js := newScriptWorld(t, `export default (item) => { decodeURIComponent(item.text) }`)
	w.space(domain.Space{Slug: "game"}, []domain.Rule{js})
	for i := range 150 {
		failing := outsideText("shirt-"+strconv.Itoa(i), true)
		failing.Text.Text = "100% cotton"
		if d, err := w.judgeOne(failing); err != nil || d.Status != domain.Held {
			t.Fatalf("failing item %d: %+v, %v", i, d, err)
		}

		harmless := outsideText("table-"+strconv.Itoa(i), true)
		harmless.Text.Writer = "seller-" + strconv.Itoa(i)
		if d, err := w.judgeOne(harmless); err != nil || failureOf(d) != "" {
			t.Fatalf("harmless item %d: %+v, %v", i, d, err)
		}
	}
}
