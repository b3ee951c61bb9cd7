package host_test

import (
	"bytes"
	"context"
	"fmt"
	"runtime"
	"testing"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/plugins/host"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/rulesets"
	"ticketing/test/testutil/shortrun"
)

// A wholeRuleSet is the rules of a server at a real size.
type wholeRuleSet struct {
	name string
	// rules returns the rules of each judge, and adds their modules and lists to source.
	rules func(source hosttest.Source) [][]domain.Rule

	// The budgets. Run TestRuleSetBudgets with -v to see the actual figures.
	loadedMiB   float64 // of the heap, with each judge open on four shards
	loadingMiB  float64 // allocated in total to get there
	allocations float64 // per ordinary comment
}

var wholeRuleSets = []wholeRuleSet{
	{"300 conditions", manyConditions, 7, 55, 3},
	{"28 scripts", manyScripts, 48, 250, 2},
	{"40 sites", manySites, 65, 460, 2_000},
	{"120,000 domains", manyDomains, 21, 55, 3},
}

// wholeRuleSetPool is smaller than the instances of 40 sites, as on a small server with 200.
const wholeRuleSetPool = 48 << 20

func manyConditions(source hosttest.Source) [][]domain.Rule {
	return [][]domain.Rule{{conditionsRule(source, "conditions", rulesets.Conditions(0, conditions.MaxRules))}}
}

func manyScripts(source hosttest.Source) [][]domain.Rule {
	var rules []domain.Rule
	for i := range 28 {
		rules = append(rules, scriptRule(source, fmt.Sprint("script-", i), i))
	}
	return [][]domain.Rule{rules}
}

func manySites(source hosttest.Source) (sites [][]domain.Rule) {
	for i := range 40 {
		sites = append(sites, []domain.Rule{
			scriptRule(source, fmt.Sprintf("site-%d/script", i), i),
			conditionsRule(source, fmt.Sprintf("site-%d/conditions", i), rulesets.Conditions(i, 10)),
		})
	}
	return sites
}

func manyDomains(source hosttest.Source) [][]domain.Rule {
	return [][]domain.Rule{{listRule(source, rulesets.Domains(120_000))}}
}

// A copyingSource returns copies, as storage does, so that a module counts if the host keeps it.
type copyingSource struct{ hosttest.Source }

func (s copyingSource) Module(ctx context.Context, d domain.Digest) ([]byte, error) {
	content, err := s.Source.Module(ctx, d)
	return bytes.Clone(content), err
}

// newWholeRuleSetHost returns a host that has compiled the JavaScript engine and the conditions plugin.
func newWholeRuleSetHost(tb testing.TB, source hosttest.Source) *host.Host {
	h := host.NewUntimed(copyingSource{source}, host.Options{CodeCache: sharedCode, PoolMemory: wholeRuleSetPool})
	tb.Cleanup(h.Close)
	late(tb, h, ruleSet(0, scriptRule(source, "first", 999), conditionsRule(source, "second", rulesets.Conditions(99, 1))))
	return h
}

// openOnShards opens each set of rules four times, and returns a function that evaluates the next ordinary comment with
// the next judge.
func openOnShards(tb testing.TB, h *host.Host, sets [][]domain.Rule) (evaluate func()) {
	var judges []domain.Judge
	for range 4 {
		for _, rules := range sets {
			judges = append(judges, late(tb, h, ruleSet(0, rules...)))
		}
	}

	var items []*domain.Item
	for _, text := range rulesets.Comments()[:320] {
		items = append(items, comment(text))
	}

	n := 0
	return func() {
		n++
		if why := failure(judges[n%len(judges)].Judge(items[n%len(items)], nil)); why != "" {
			tb.Fatal(why)
		}
	}
}

// heapMiB returns the size of the live heap, and the total of all allocations so far.
func heapMiB() (live, allocated float64) {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return float64(m.HeapAlloc) / (1 << 20), float64(m.TotalAlloc) / (1 << 20)
}

// The test is not parallel, because memory is counted for the whole process.
func TestRuleSetBudgets(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	shortrun.Skip(t, "loads rule sets of real sizes")
	for _, tc := range wholeRuleSets {
		t.Run(tc.name, func(t *testing.T) {
			source := hosttest.NewSource()
			sets := tc.rules(source)
			h := newWholeRuleSetHost(t, source)

			liveBefore, allocatedBefore := heapMiB()
			evaluate := openOnShards(t, h, sets)
			_, allocated := heapMiB()
			allocations := testing.AllocsPerRun(320, evaluate)
			live, _ := heapMiB()

			report := fmt.Sprintf("%.1f MiB loaded (budget %v), %.0f MiB for loading (%v), %v allocations per comment (%v)",
				live-liveBefore, tc.loadedMiB, allocated-allocatedBefore, tc.loadingMiB, allocations, tc.allocations)
			t.Log(report)
			if live-liveBefore > tc.loadedMiB || allocated-allocatedBefore > tc.loadingMiB || allocations > tc.allocations {
				t.Error("over budget:", report)
			}
		})
	}
}

// BenchmarkRuleSet measures loading a whole rule set on four shards, and evaluating an ordinary comment with it.
func BenchmarkRuleSet(b *testing.B) {
	for _, tc := range wholeRuleSets {
		source := hosttest.NewSource()
		sets := tc.rules(source)

		b.Run(tc.name+"/load", func(b *testing.B) {
			h := newWholeRuleSetHost(b, source)
			began := hosttest.CPU()
			for b.Loop() {
				var judges []domain.Judge
				for _, rules := range sets {
					judges = append(judges, late(b, h, ruleSet(0, rules...)))
				}
				for _, j := range judges {
					j.Close()
				}
				runtime.GC() // or the next round would find the lists in memory
			}
			hosttest.ReportCPU(b, began)
		})

		b.Run(tc.name+"/comment", func(b *testing.B) {
			evaluate := openOnShards(b, newWholeRuleSetHost(b, source), sets)
			began := hosttest.CPU()
			b.ReportAllocs()
			for b.Loop() {
				evaluate()
			}
			hosttest.ReportCPU(b, began)
		})
	}
}
