package learning

import (
	"runtime"
	"testing"

	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/topics"
)

func TestFoldsShareTheirBuffers(t *testing.T) {
	racerun.Skip(t, "counts allocations")
	traffic := labeled(Unreviewed, topics.Chess.Texts(1, 200)...)
	jobs := labeled(Violation, topics.Jobs.Texts(1, 20)...)

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	train(t, Options{Share: 0.01, Pause: func() error { return nil }}, traffic, jobs)
	runtime.ReadMemStats(&after)

	if mib := (after.TotalAlloc - before.TotalAlloc) >> 20; mib > 16 {
		t.Errorf("training allocated %d MiB", mib)
	}
}
