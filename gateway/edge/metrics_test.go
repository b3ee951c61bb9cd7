package edge

import (
	"testing"
	"time"
)

func TestRouteSeriesAreCreatedOnFirstUse(t *testing.T) {
	e := newEdge(Config{Dev: true})
	e.Mount([]Route{{Method: "GET", Pattern: "/a"}, {Method: "GET", Pattern: "/b"}})
	want := func(counters, histograms int) {
		t.Helper()
		families, err := e.Registry().Gather()
		if err != nil {
			t.Fatal(err)
		}
		count := map[string]int{}
		for _, f := range families {
			count[f.GetName()] = len(f.GetMetric())
		}
		if count["ticketing_http_requests_total"] != counters || count["ticketing_http_request_seconds"] != histograms {
			t.Errorf("want %d counters and %d histograms: %v", counters, histograms, count)
		}
	}
	want(2, 1) // both metrics exist before the first request
	s := e.Metrics.series("GET", "/a")
	s.observe(200, time.Millisecond)
	s.observe(204, time.Millisecond)
	want(3, 2)
	if n := testing.AllocsPerRun(10, func() { s.observe(200, time.Millisecond) }); n != 0 {
		t.Errorf("%v allocations per request", n)
	}
}
