package node

import (
	"testing"
	"time"
)

// simulate feeds a pacer the samples of a steady load. The sizes are in MiB.
func (p *pacer) simulate(d time.Duration, perSample, live, retained int64) {
	for range d / memoryInterval {
		p.observe(heapSample{allocated: p.last.allocated + perSample<<20, live: live << 20, retained: retained << 20})
	}
}

func TestPacerHeadroomFollowsTheLoad(t *testing.T) {
	for _, tc := range []struct {
		name          string
		busy, idle    time.Duration
		live, buffers int64
		want          int
	}{
		{"idle", 0, time.Minute, 200, 160, 24},
		{"a burst", 5 * time.Second, 0, 200, 160, 24},
		{"sustained load", 5 * time.Minute, 0, 200, 120, 80},
		{"after the load", 5 * time.Minute, 5 * time.Minute, 200, 160, 24},
		{"many objects", 0, time.Minute, 1000, 0, 33},
		{"a small heap", 5 * time.Minute, 0, 20, 10, 200},
		{"buffers grew since the collection", 0, time.Minute, 100, 160, 48},
		{"a huge cache", 0, time.Minute, 16_000, 15_950, 1},
	} {
		var p pacer
		p.simulate(tc.busy, 50, tc.live, 0)
		p.simulate(tc.idle, 0, tc.live, 0)
		if got := p.gcPercent(200, tc.buffers<<20); got != tc.want {
			t.Errorf("%s: GOGC is %d, want %d", tc.name, got, tc.want)
		}
	}
}

func TestPacerGivesWritersAllHeadroomAtOnce(t *testing.T) {
	var p pacer
	for _, step := range []struct {
		after time.Duration
		calls int64
		want  int
	}{{time.Hour, 10_000, 24}, {time.Second, 1_000, 64}, {time.Second, 0, 64}, {loadWindow, 0, 24}} {
		p.simulate(step.after, 1, 200, 0)
		p.countRuleCalls(p.ruleCalls + step.calls)
		if got := p.gcPercent(200, 160<<20); got != step.want {
			t.Errorf("%+v: GOGC is %d", step, got)
		}
	}
}

func TestPacerReleasesMemoryOnceAfterEachBurst(t *testing.T) {
	var p pacer
	for range 2 {
		p.simulate(time.Minute, 5, 50, 120)
		if p.shouldRelease() {
			t.Fatal("released under load")
		}

		p.simulate(quietTime, 0, 50, 120)
		if !p.shouldRelease() {
			t.Fatal("not released after the load")
		}

		p.released(heapSample{retained: 70 << 20})
		p.simulate(time.Hour, 0, 50, 71)
		if p.shouldRelease() {
			t.Fatal("released again without growth")
		}
	}
}

func TestPacerExceedsTheBudgetOnlyAsNeeded(t *testing.T) {
	var p pacer
	p.simulate(time.Minute, 1, 70, 0)
	if got := p.softLimit(128<<20) >> 20; got != 128 {
		t.Errorf("a heap that fits raised the limit to %d MiB", got)
	}

	p.simulate(persistentTime/2, 1, 160, 0)
	if got := p.softLimit(128<<20) >> 20; got != 160 {
		t.Errorf("a short peak raised the limit to %d MiB", got)
	}

	p.simulate(persistentTime/2, 1, 160, 0)
	if got := p.softLimit(128<<20) >> 20; got < 200 {
		t.Errorf("160 MiB are live within %d MiB", got)
	}
}

func TestOnlyABusyServerWithAmpleMemoryWantsHugePages(t *testing.T) {
	for _, tc := range []struct {
		name            string
		calls           int64
		limit, retained int64 // MiB
		nextCollapse    int
		want            bool
	}{
		{"busy", 1000, 1024, 400, 0, true},
		{"no limit", 1000, 0, 400, 0, true},
		{"quiet", 10, 1024, 400, 0, false},
		{"a small server", 1000, 512, 100, 0, false},
		{"near the limit", 1000, 1024, 600, 0, false},
		{"after a failure", 1000, 1024, 400, 100, false},
	} {
		c := memoryControl{budget: Memory{Limit: tc.limit << 20}, nextCollapse: tc.nextCollapse}
		c.pacer.simulate(time.Second, 1, 50, tc.retained)
		c.pacer.countRuleCalls(tc.calls)
		if got := c.wantsHugePages(); got != tc.want {
			t.Errorf("%s: got %v", tc.name, got)
		}
	}
}
