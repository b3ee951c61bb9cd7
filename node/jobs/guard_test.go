package jobs

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
)

var job = domain.Job{ID: "space-blog", Name: "The deletion of space blog", Stage: "first"}

// machine is a store and a clock that outlive processes.
type machine struct {
	t   *testing.T
	now time.Time

	mu    sync.Mutex
	table control.JobTable // guarded by mu; replaced, never modified
}

func (m *machine) UpdateJobs(_ context.Context, cmd control.UpdateJobs) ([]control.JobRecord, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	next := control.JobTable{}
	maps.Copy(next, m.table)
	m.table = next
	return next.Apply(&cmd, m.now), nil
}

func (m *machine) Jobs() control.JobTable {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.table
}

func (m *machine) start() *Guard { return New("n1", m, slog.New(slog.DiscardHandler)) }

// crash starts a process that dies during work, and reports whether the job ran.
func (m *machine) crash(job domain.Job, work func(g *Guard, progress func(uint64))) (ran bool) {
	g, done := m.start(), make(chan struct{})
	go func() {
		defer close(done)
		_ = g.RunJob(m.t.Context(), job, func(progress func(uint64)) error {
			ran = true
			work(g, progress)
			runtime.Goexit()
			return nil
		}, nil)
	}()
	<-done
	return ran
}

func nothing(*Guard, func(uint64)) {}

// crashes returns how often a job runs, up to 10 times.
func (m *machine) crashes(work func(n int, g *Guard, progress func(uint64))) (n int) {
	for n < 10 && m.crash(job, func(g *Guard, progress func(uint64)) { work(n, g, progress) }) {
		n++
	}
	return n
}

func TestOnlyCrashesWithoutProgressStopAJob(t *testing.T) {
	for name, tc := range map[string]struct {
		work func(n int, g *Guard, progress func(uint64))
		runs int
	}{
		"no progress": {func(int, *Guard, func(uint64)) {}, 3},
		// The first attempt is too short to report its position.
		"the same steps each time": {func(_ int, _ *Guard, progress func(uint64)) { progress(1); progress(2) }, 4},
		"further each time":        {func(n int, _ *Guard, progress func(uint64)) { progress(uint64(n + 1)) }, 10},
		"graceful shutdowns":       {func(_ int, g *Guard, _ func(uint64)) { g.Close(t.Context()) }, 10},
	} {
		if runs := (&machine{t: t}).crashes(tc.work); runs != tc.runs {
			t.Errorf("%s: the job ran %d times, want %d", name, runs, tc.runs)
		}
	}
}

func TestStoppedJobWaitsForARetryOrANewStage(t *testing.T) {
	m := &machine{t: t}
	m.crashes(func(int, *Guard, func(uint64)) {})
	m.now = m.now.AddDate(1, 0, 0)
	m.crash(domain.Job{ID: "other"}, nothing)
	g := m.start()
	if all := g.StoppedJobs(); len(all) != 1 || !strings.Contains(all[0].Cause, "3 times without progress, on n1") {
		t.Fatalf("stopped jobs: %+v", all)
	}
	if err := g.RetryJob(t.Context(), "other"); domain.KindOf(err) != domain.NotFound {
		t.Errorf("the retry of a job that is not stopped: %v", err)
	}
	if err := g.RetryJob(t.Context(), job.ID); err != nil || m.crashes(func(int, *Guard, func(uint64)) {}) != 3 {
		t.Errorf("the job did not get three new attempts: %v", err)
	}
	if !m.crash(domain.Job{ID: job.ID, Stage: "second"}, nothing) || len(m.start().StoppedJobs()) > 0 {
		t.Error("the job is stopped in its next stage")
	}
}

func TestErrorsCountOnceAMinute(t *testing.T) {
	for name, tc := range map[string]struct {
		work domain.JobWork
		want string
	}{
		"an outage": {func(func(uint64)) error { return domain.Errorf(domain.Unavailable, "No leader.") }, ""},
		"an error":  {func(func(uint64)) error { return errors.New("bad record") }, "bad record"},
		"a panic":   {func(func(uint64)) error { panic("bad index") }, "panic: bad index"},
	} {
		m := &machine{t: t}
		g, cause, seconds := m.start(), "", 0
		for ; seconds < 300 && cause == ""; seconds++ {
			m.now = m.now.Add(time.Second)
			_ = g.RunJob(t.Context(), job, tc.work, func(c string) error { cause = c; return nil })
		}
		if !strings.HasSuffix(cause, tc.want) || (cause == "") != (tc.want == "") || seconds < 120 {
			t.Errorf("%s: after %d s, the cause is %q", name, seconds, cause)
		}
		if left := m.Jobs(); len(left) > 0 {
			t.Errorf("%s: left behind: %v", name, left)
		}
	}
}

func TestInterruptedJobOfABatchRunsAlone(t *testing.T) {
	m := &machine{t: t}
	run := func() (ran []string) {
		batch := []domain.Job{{ID: "a"}, job, {ID: "b"}}
		err := m.start().RunBatch(t.Context(), batch,
			func(ids []string, _ func(uint64)) error { ran = ids; return nil })
		if err != nil {
			t.Fatal(err)
		}
		return ran
	}
	m.crash(job, nothing)
	if ran := run(); !slices.Equal(ran, []string{job.ID}) {
		t.Errorf("after one crash, %v ran", ran)
	}
	m.crashes(func(int, *Guard, func(uint64)) {})
	if ran := run(); !slices.Equal(ran, []string{"a", "b"}) {
		t.Errorf("beside a stopped job, %v ran", ran)
	}
}
