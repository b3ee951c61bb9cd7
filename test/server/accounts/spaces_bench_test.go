package accounts_test

import (
	"runtime"
	"strconv"
	"testing"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
)

// BenchmarkIdleSpaces fills the server with spaces, each of which checks a text against its own blocklist. Run it
// alone: the servers of other benchmarks leave the heap late, which distorts its figures.
func BenchmarkIdleSpaces(b *testing.B) {
	const shards = 4
	const spaces = domain.MaxSpaces - 2
	s := testserver.Start(b, testserver.WithShards(shards), testserver.WithProductionMemory(),
		testserver.WithSpaces("chess", "golf"), testserver.WithoutAPICheck())
	heap := func() float64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return float64(m.HeapAlloc) / spaces / 1e3
	}

	before := heap()
	for i := range spaces {
		slug := must(s.Operator.CreateSpace(s.Ctx, "s"+strconv.Itoa(i), "A space")).Slug
		words := testserver.JSON(append(hosttest.TwentyWords(), slug))
		s.ConfigurePlugin(slug, "blocklist", `{"match":[{"action":"reject","words":`+words+`}]}`)
		assert.Equal(b, slug, must(s.Operator.Judge(s.Ctx, slug, testserver.Item("1", slug))).Action, "reject")
	}

	b.ReportMetric(heap()-before, "KB/busy-space")
	for i := range 2 * shards {
		must(0, s.Node.Services().Moderation.(moderation.Client).Rest(s.Ctx, i/2))
	}
	b.ReportMetric(heap()-before, "KB/idle-space")
}
