package host_test

import (
	"runtime"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/javascript"
	"ticketing/plugins/memstate"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/hosttest"
)

// hungryRule returns a script that allocates as many MiB as its text says, and then reads a value.
func hungryRule(t *testing.T, source hosttest.Source, name string) domain.Rule {
	t.Helper()
	const script = `
		import { kv } from "ticketing"
		export default ({ text }) => {
			const blocks = Array.from({ length: Number(text) * 16 }, () => new Uint8Array(65000))
			kv.get("key")
			return blocks.length > 0 ? { action: "reject" } : undefined
		}`
	module, err := javascript.Build(javascript.Source{
		Project:  domain.ScriptProject{Script: script},
		Manifest: []byte(`{"name": "script", "abi": "ticketing/1", "capabilities": ["kv"]}`),
	})
	if err != nil {
		t.Fatal(err)
	}
	return domain.Rule{Name: name, Active: store(source, module), Limits: domain.RuleLimits{MemoryPages: 512}}
}

// A script's memory grows page by page. Moving it to a larger buffer each time would allocate five times its limit.
func TestGrowingScriptAllocatesLittleMoreThanItsLimit(t *testing.T) {
	source := hosttest.NewSource()
	h := hostWithPool(t, source, 60<<20)
	j := late(t, h, ruleSet(0, hungryRule(t, source, "a/r")))
	before := one(t, j, comment("0"), memstate.New())

	for text, fails := range map[string]bool{"20": false, "99": true} {
		var start, end runtime.MemStats
		runtime.ReadMemStats(&start)
		o := one(t, j, comment(text), memstate.New())
		runtime.ReadMemStats(&end)

		if (o.Failure != "") != fails || (!fails && o.Action != domain.ActionReject) {
			t.Errorf("%s MiB: %+v", text, o)
		}
		if allocated := (end.TotalAlloc - start.TotalAlloc) >> 20; allocated > 64 {
			t.Errorf("%s MiB: the call allocated %d MiB", text, allocated)
		}
		if kept := h.PoolBytes(); kept > 2*scriptBytes {
			t.Errorf("%s MiB: the pool keeps %d bytes", text, kept)
		}
		assert.Equal(t, "the fuel of the next call", one(t, j, comment("0"), memstate.New()).Fuel, before.Fuel)
	}
}

// slowState takes its time for each value, and notes how many calls read at once.
type slowState struct {
	domain.RuleState
	mu            *sync.Mutex
	reading, most *int
}

func (s slowState) Value(string, []byte, time.Time) ([]byte, bool) {
	s.mu.Lock()
	*s.reading++
	*s.most = max(*s.most, *s.reading)
	s.mu.Unlock()

	<-time.After(400 * time.Millisecond)
	s.mu.Lock()
	defer s.mu.Unlock()
	*s.reading--
	return nil, false
}

// Calls that need much memory take turns, and waiting does not count toward their deadline. Other calls do not wait.
func TestGrowingCallsTakeTurns(t *testing.T) {
	source := hosttest.NewSource()
	rule := hungryRule(t, source, "a/r")
	for text, want := range map[string]int{"10": 1, "1": 4} {
		synctest.Test(t, func(t *testing.T) {
			h := host.New(source, host.Options{CodeCache: sharedCode, PoolMemory: 60 << 20})
			t.Cleanup(h.Close)

			shared := slowState{mu: new(sync.Mutex), reading: new(int), most: new(int)}
			var shards sync.WaitGroup
			for range 4 {
				j := late(t, h, ruleSet(0, rule))
				state := shared
				state.RuleState = memstate.New()
				shards.Go(func() {
					for range 2 { // after a slow call, the next one gets no extension of its deadline
						if o := j.Judge(comment(text), state).Outcomes[0]; o.Action != domain.ActionReject {
							t.Errorf("%s MiB: %+v", text, o)
						}
					}
				})
			}
			shards.Wait()
			assert.Equal(t, "calls at once with "+text+" MiB", *shared.most, want)
		})
	}
}
