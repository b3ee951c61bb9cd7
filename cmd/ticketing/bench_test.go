package main

import (
	"os"
	"path/filepath"
	"testing"

	"ticketing/bench"
	"ticketing/test/testutil/shortrun"
)

// The second run finds the stored comments of the first, without those that the first one measured.
func TestBenchReusesData(t *testing.T) {
	shortrun.Skip(t, "starts four server processes")
	t.Setenv("TICKETING_TEST_AS_PROGRAM", "1") // for the server that the benchmark starts
	data := filepath.Join(t.TempDir(), "data")
	run := func() bench.Report {
		return decode[bench.Report](t, succeed(t, "", "bench", "--connections", "1", "--users", "1", "--posts", "1",
			"--duration", "100ms", "--warmup", "0s", "--phases", "closed,restart", "--data", data, "--prefill", "50",
			"--json", "-", "--", "--shards", "1"))
	}
	first, second := run(), run()
	if first.Prefill == nil || second.Prefill != nil {
		t.Errorf("prefill of the first run: %v; of the second: %v", first.Prefill, second.Prefill)
	}
	for _, r := range []bench.Report{first, second} {
		if len(r.Medians) != 1 || r.Restarts.Comments != 50+uint64(r.Medians[0].Figures.Accepted) {
			t.Errorf("%+v after %+v", r.Restarts, r.Medians)
		}
	}
}

func TestBenchComparesErasureRecallAndDisk(t *testing.T) {
	shortrun.Skip(t, "benchmarks two server processes")
	t.Setenv("TICKETING_TEST_AS_PROGRAM", "1")
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	c := decode[bench.Comparison](t, succeed(t, "", "bench", "--baseline", self, "--items", "250", "--connections", "1",
		"--users", "1", "--posts", "1", "--duration", "200ms", "--warmup", "0s", "--phases", "recall,erasure,disk",
		"--json", "-", "--", "--shards", "1"))
	measured := map[string]bool{}
	for _, r := range c.Ratios {
		measured[r.Phase+": "+r.Figure] = r.Median > 0
	}
	for _, want := range []string{"recall page: p50, ms", "recall preview: coverage, %", "delete one item: p50, ms",
		"disk after compaction: bytes per comment"} {
		if !measured[want] {
			t.Errorf("no ratio for %q in %+v", want, c.Ratios)
		}
	}
}
