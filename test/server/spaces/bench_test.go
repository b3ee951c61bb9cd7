package spaces_test

import (
	"encoding/json"
	"runtime"
	"runtime/debug"
	"strconv"
	"testing"

	"ticketing/actors/moderation"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
)

const shards = 4

// newBenchSite starts a server with the settings of "ticketing serve".
func newBenchSite(b *testing.B) *site {
	before := debug.SetGCPercent(220)
	b.Cleanup(func() { debug.SetGCPercent(before) })
	return newSite(b, func(c *config.Config) {
		usual := config.Default()
		c.Shards, c.Cache, c.MemTable = shards, usual.Cache, usual.MemTable
	})
}

// BenchmarkIdleSpaces fills the server with spaces, each of which has a list of its own and judges a text. Run it
// alone: the servers of other benchmarks leave the heap late, which distorts its figures.
func BenchmarkIdleSpaces(b *testing.B) {
	const spaces = domain.MaxSpaces - 2
	l := newBenchSite(b)
	heap := func() float64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return float64(m.HeapAlloc) / spaces / 1e3
	}
	before := heap()
	for i := range spaces {
		slug := must(l.Operator.CreateSpace(l.ctx, "s"+strconv.Itoa(i), "A space")).Slug
		words := must(json.Marshal(append(hosttest.TwentyWords(), slug)))
		l.ownRule(slug, "blocklist", `{"match":[{"action":"reject","words":`+string(words)+`}]}`)
		l.equal(slug, must(l.Operator.Judge(l.ctx, slug, line("1", slug))).Action, "reject")
	}
	b.ReportMetric(heap()-before, "KB/busy-space")
	for i := range 2 * shards {
		must(0, l.Node.Services().Moderation.(moderation.Client).Rest(l.ctx, i/2))
	}
	b.ReportMetric(heap()-before, "KB/idle-space")
}
