package host_test

import (
	"fmt"
	"sync"
	"testing"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/plugins/host"
	"ticketing/plugins/javascript"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/rulesets"
)

// store adds a module or a list to a source, and returns its digest.
func store(source hosttest.Source, content []byte) domain.Digest {
	d := domain.DigestOf(content)
	source[d] = content
	return d
}

// scriptRule returns a rule that holds a text with rulesets.Word(n).
func scriptRule(source hosttest.Source, name string, n int) domain.Rule {
	return domain.Rule{Name: name, Active: store(source, rulesets.Script("script", n))}
}

func conditionsRule(source hosttest.Source, name string, config conditions.Config) domain.Rule {
	return domain.Rule{Name: name, Active: store(source, rules.Named("conditions").Module), Config: rulesets.JSON(config)}
}

// customScript returns a rule that runs the given code.
func customScript(t *testing.T, source hosttest.Source, name, script string) domain.Rule {
	t.Helper()
	module, err := javascript.Build(javascript.Source{
		Project:  domain.ScriptProject{Script: script},
		Manifest: []byte(`{"name": "script", "abi": "ticketing/1", "limits": {"fuel": 5000000}}`),
	})
	if err != nil {
		t.Fatal(err)
	}
	return domain.Rule{Name: name, Active: store(source, module)}
}

func hostWithPool(t *testing.T, source hosttest.Source, limit int64) *host.Host {
	h := host.NewUntimed(source, host.Options{CodeCache: sharedCode, PoolMemory: limit})
	t.Cleanup(h.Close)
	return h
}

// scriptBytes is roughly what the pool counts for a short script with one instance.
const scriptBytes = 1400 << 10

func TestShardsShareTheInstanceOfAScript(t *testing.T) {
	source := hosttest.NewSource()
	h := hostWithPool(t, source, 0)
	set := ruleSet(1, customScript(t, source, "r", `console.log("started"); export default () => {}`))
	prepare(t, h, set)
	for range 4 {
		one(t, late(t, h, set), comment("x"), nil)
	}

	runs(t, h, "with four shards", 1)
	assert.Equal(t, "starts", len(h.Logs("r", 200)), 1)
}

func TestPooledInstancesAreFreedWithTheirRule(t *testing.T) {
	source := hosttest.NewSource()
	h := hostWithPool(t, source, 0)
	site := late(t, h, ruleSet(0, scriptRule(source, "a/r", 1), conditionsRule(source, "a/c", rulesets.Conditions(0, 1))))
	prepare(t, h, ruleSet(1, scriptRule(source, "r", 2)))
	runs(t, h, "with a site and a prepared set", 3)

	site.Close()
	runs(t, h, "without the site", 1)
	prepare(t, h, ruleSet(2, scriptRule(source, "r", 3)))
	runs(t, h, "with another prepared set", 1)
	h.Close()
	runs(t, h, "after closing the host", 0)
}

// Every item has the outcome that it has on a fresh instance, whether its instance was kept, restored or started again.
func TestEvictionChangesNoOutcome(t *testing.T) {
	const script = `
		const seen = new Set([Math.PI])
		export default ({ text }) => {
			seen.add(text)
			if (text === "throw") throw new Error("thrown")
			while (text === "loop") seen.add({})
			return { code: seen.size + text.repeat(text === "grow" ? 200000 : 1).length }
		}`
	texts := []string{"plain", "throw", "grow", "plain", "loop", rulesets.ConditionText(0, 1), "plain"}

	for name, limit := range map[string]int64{"kept": 0, "restored": 2 * scriptBytes, "started again": 1} {
		t.Run(name, func(t *testing.T) {
			source := hosttest.NewSource()
			h := hostWithPool(t, source, limit)
			all := []domain.Rule{
				customScript(t, source, "a/script", script),
				customScript(t, source, "b/script", script),
				customScript(t, source, "server", script),
				conditionsRule(source, "b/conditions", rulesets.Conditions(0, 10)),
			}

			j := late(t, h, ruleSet(0, all...))
			for _, text := range texts {
				for i, got := range j.Judge(comment(text), nil).Outcomes {
					want, _, err := hostWithPool(t, source, 0).Try(t.Context(), all[i], comment(text))
					if err != nil {
						t.Fatal(err)
					}
					got.Micros = want.Micros
					assert.Equal(t, all[i].Name+" on "+text, got, want)
				}
			}
			assert.Equal(t, "something was evicted", h.Evictions() > 0, limit > 0)
		})
	}
}

// The code of Boom is the number of items that its instance has seen.
func TestSitesShareNoInstance(t *testing.T) {
	h := hostWithPool(t, hosttest.NewSource(hosttest.Boom), 0)
	open := func(name string) domain.Judge { return late(t, h, ruleSet(0, uploaded(name, hosttest.Boom, ""))) }
	first := open("a/r")
	otherShard := open("a/r")
	otherSite := open("b/r")

	one(t, first, comment("fine"), nil)
	assert.Equal(t, "the count on another shard", one(t, otherShard, comment("fine"), nil).Code, 2)
	assert.Equal(t, "the count on another site", one(t, otherSite, comment("fine"), nil).Code, 1)

	assert.Equal(t, "the call failed", one(t, first, comment("boom"), nil).Failure != "", true)
	after := otherShard.Judge(comment("fine"), nil)
	assert.Equal(t, "the count after a trap", after.Outcomes[0].Code, 1)
	assert.Equal(t, "the site pays for the new instance", after.RestartFuel > 0, true)
	assert.Equal(t, "the count on the other site", one(t, otherSite, comment("fine"), nil).Code, 2)
}

func TestPoolClosesTheLeastRecentlyUsedForFree(t *testing.T) {
	const sites = 12
	source := hosttest.NewSource()
	h := hostWithPool(t, source, 6*scriptBytes)
	var judges []domain.Judge
	for i := range sites {
		rule := customScript(t, source, fmt.Sprintf("site-%d/r", i), `console.log("started"); export default () => {}`)
		judges = append(judges, late(t, h, ruleSet(0, rule)))
	}

	for i := range 3 * sites {
		assert.Equal(t, "fuel for replacing an instance", judges[i%sites].Judge(comment("x"), nil).RestartFuel, 0)

		before := h.Evictions()
		judges[(i+sites-1)%sites].Judge(comment("x"), nil)
		assert.Equal(t, "evictions for a recently used site", h.Evictions()-before, 0)
	}

	if _, instances := h.Holds(); instances > 6 {
		t.Errorf("%d instances are live", instances)
	}
	assert.Equal(t, "starts of the first site, which has a snapshot", len(h.Logs("site-0/r", 200)), 1)
}

// Every item runs the rules in the same order, so the least recently used instance is always the next one needed.
func TestOnlyScriptsThatDoNotFitAreReplaced(t *testing.T) {
	const fitting, items = 5, 10
	for _, space := range []string{"", "site/"} {
		for _, surplus := range []int{1, 3} {
			source := hosttest.NewSource()
			var all []domain.Rule
			for i := range fitting + surplus {
				all = append(all, customScript(t, source, fmt.Sprint(space, "r", i),
					`console.log("started"); export default () => {}`))
			}

			roomy := hostWithPool(t, source, 0)
			late(t, roomy, ruleSet(0, all[:fitting]...))
			h := hostWithPool(t, source, roomy.PoolBytes()+scriptBytes/2) // also has room for the other snapshots
			j := late(t, h, ruleSet(0, all...))
			j.Judge(comment("x"), nil)

			before := h.Evictions()
			for range items {
				assert.Equal(t, "a failure", failure(j.Judge(comment("x"), nil)), "")
			}
			assert.Equal(t, "evictions", h.Evictions()-before, uint64(items*surplus))
			for _, rule := range all {
				assert.Equal(t, "starts of "+rule.Name, len(h.Logs(rule.Name, 200)), 1)
			}
		}
	}
}

// The page of a ticket runs every rule at once. Starting 16 scripts with libraries for it would take 250 MiB.
func TestConsoleAndReplaysBorrowTheLiveScript(t *testing.T) {
	source := hosttest.NewSource()
	h := hostWithPool(t, source, 0)
	rule := customScript(t, source, "r", `console.log("started"); export default () => ({ action: "hold" })`)
	stored := one(t, late(t, h, ruleSet(1, rule)), comment("x"), nil)

	consulted, err := h.Consult(t.Context(), rule)
	if err != nil {
		t.Fatal(err)
	}
	defer consulted.Close()
	assert.Equal(t, "the console's verdict", one(t, consulted, comment("x"), nil).Action, domain.ActionHold)

	replay, err := h.Replay(t.Context(), comment("x"), stored, nil, nil)
	if err != nil || !replay.SameFuel {
		t.Errorf("the replay is %+v, %v", replay, err)
	}
	runs(t, h, "with the console", 1)
	assert.Equal(t, "starts", len(h.Logs("r", 200)), 1)
}

func TestSandboxSharesThePool(t *testing.T) {
	source := hosttest.NewSource()
	h := hostWithPool(t, source, 3*scriptBytes)
	unchanged := scriptRule(source, "r", 1)
	live := late(t, h, ruleSet(1, unchanged))
	alone := h.PoolBytes()

	sandbox := h.SandboxFor(source)
	trial := late(t, sandbox, ruleSet(0, unchanged))
	assert.Equal(t, "the verdict", one(t, trial, comment(rulesets.Word(1)), nil).Action, domain.ActionHold)
	runs(t, sandbox, "for an unchanged script", 0)

	var changed []domain.Rule
	for i := range 5 {
		changed = append(changed, scriptRule(source, fmt.Sprint("new", i), 2))
	}
	more := late(t, sandbox, ruleSet(0, changed...))
	if held := h.PoolBytes(); held <= alone || held > 3*scriptBytes {
		t.Errorf("the pool has %d bytes, and %d without the sandbox", held, alone)
	}
	runs(t, h, "beside the sandbox's scripts", 1)

	trial.Close()
	more.Close()
	sandbox.Close()
	assert.Equal(t, "the pool without the sandbox", h.PoolBytes(), alone)
	assert.Equal(t, "the live verdict", one(t, live, comment(rulesets.Word(1)), nil).Action, domain.ActionHold)
}

func TestLargeSiteEvictsOnlyItsOwnInstances(t *testing.T) {
	source := hosttest.NewSource(hosttest.Boom)
	h := hostWithPool(t, source, 5*scriptBytes)
	small := late(t, h, ruleSet(0, uploaded("small/r", hosttest.Boom, "")))
	one(t, small, comment("fine"), nil)

	var many []domain.Rule
	for i := range domain.MaxSpaceRules {
		many = append(many, scriptRule(source, fmt.Sprint("large/r", i), 1))
	}
	large := late(t, h, ruleSet(0, many...))
	judged := large.Judge(comment("x"), nil)

	assert.Equal(t, "a failure of the large site", failure(judged), "")
	assert.Equal(t, "the large site pays for its instances", judged.RestartFuel > 0, true)
	assert.Equal(t, "the items that the small site's instance has seen", one(t, small, comment("fine"), nil).Code, 2)
}

func TestShardsUseThePoolConcurrently(t *testing.T) {
	source := hosttest.NewSource()
	h := hostWithPool(t, source, 3*scriptBytes)
	set := ruleSet(0, scriptRule(source, "a/r", 1), scriptRule(source, "b/r", 2), scriptRule(source, "r", 3))

	var shards sync.WaitGroup
	for range 4 {
		j := late(t, h, set)
		shards.Go(func() {
			for i := range 30 {
				for n, o := range j.Judge(comment(rulesets.Word(1+i%3)), nil).Outcomes {
					if o.Failure != "" || (o.Action == domain.ActionHold) != (n == i%3) {
						t.Errorf("item %d: %+v", i, o)
					}
				}
			}
			j.Close()
		})
	}
	shards.Wait()
	runs(t, h, "all judges are closed", 0)
}
