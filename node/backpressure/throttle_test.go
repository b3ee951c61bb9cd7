package backpressure

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"ticketing/domain"
)

// pipeline models one moderation shard in virtual time: writes queue up, and each takes cost to decide.
type pipeline struct {
	*Throttle
	ctx     context.Context
	queue   chan queued
	ids     atomic.Uint64
	stalled atomic.Bool

	mu      sync.Mutex
	decided int
	largest int                      // backlog
	slowest map[string]time.Duration // time to visible, by space
}

type queued struct {
	request
	at time.Time
}

// commitTime is how long a write takes to be acknowledged.
const commitTime = 20 * time.Millisecond

func elapse(d time.Duration) { <-time.After(d) }

func newPipeline(t *testing.T, cost time.Duration) *pipeline {
	p := &pipeline{Throttle: New(1, func() bool { return false }), ctx: t.Context(), queue: make(chan queued, 1<<16),
		slowest: map[string]time.Duration{}}
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() {
		for p.ctx.Err() == nil {
			elapse(10 * cost)
			if !p.stalled.Load() {
				p.decide(10)
			}
		}
	})
	return p
}

func decision(item domain.ID) domain.Event {
	return domain.Event{Type: domain.EvCommentModerated, Subject: item, Data: &domain.CommentModerated{}}
}

func (p *pipeline) decide(n int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.largest = max(p.largest, len(p.queue))
	for range min(n, len(p.queue)) {
		q := <-p.queue
		p.Observe([]domain.Event{decision(q.item)})
		p.decided++
		p.slowest[q.space] = max(p.slowest[q.space], time.Since(q.at))
	}
}

func (p *pipeline) request(space string) request {
	return request{space: space, item: domain.NewID(0, time.Unix(1, 0), p.ids.Add(1))}
}

// post sends a write, and returns how long the throttle delayed it.
func (p *pipeline) post(ctx context.Context, r request) (waited time.Duration, err error) {
	began := time.Now()
	_, err = command[bool]{pending: func(bool) bool { return true }, send: func() (bool, error) {
		waited = time.Since(began)
		elapse(commitTime)
		p.queue <- queued{r, time.Now()}
		return true, nil
	}}.run(ctx, p.Throttle, r)
	return waited, err
}

// flood posts in a closed loop. A connection stops at its first refusal.
func (p *pipeline) flood(space string, connections int, d time.Duration) {
	var all sync.WaitGroup
	until := time.Now().Add(d)
	for range connections {
		all.Go(func() {
			for err := error(nil); err == nil && time.Now().Before(until); {
				_, err = p.post(p.ctx, p.request(space))
			}
		})
	}
	all.Wait()
}

// fill adds writes to a space's backlog that never get a decision.
func (p *pipeline) fill(t *testing.T, space string, n int) {
	t.Helper()
	for range n {
		w, err := p.admit(p.ctx, p.request(space))
		if err != nil {
			t.Fatal(err)
		}
		p.finish(w, true)
	}
}

// keepDeciding posts in another space until the test ends, so that the shard does not count as stalled.
func (p *pipeline) keepDeciding(t *testing.T) {
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() {
		for p.ctx.Err() == nil {
			_, _ = p.post(p.ctx, p.request("other"))
		}
	})
}

// Without the throttle, 256 connections would post 12,800 writes per second.
func TestBacklogIsBounded(t *testing.T) {
	for _, cost := range []time.Duration{200 * time.Microsecond, time.Millisecond, 10 * time.Millisecond} {
		synctest.Test(t, func(t *testing.T) {
			const duration = 10 * time.Second
			p := newPipeline(t, cost)
			p.flood("", 256, duration)
			p.mu.Lock()
			defer p.mu.Unlock()
			if most := int(targetLag/cost) + 256; p.largest > most {
				t.Errorf("%v per write: the backlog reached %d, want at most %d", cost, p.largest, most)
			}
			if capacity := int(duration / cost); p.decided < capacity*98/100 || p.Stats().Refused > 0 {
				t.Errorf("%v per write: %d of %d were decided; %+v", cost, p.decided, capacity, p.Stats())
			}
		})
	}
}

// With slow commits and no queue anywhere, a write takes longer than targetLag, yet the window must not shrink.
func TestSlowCommitsCostNoThroughput(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const commit, connections, duration = 200 * time.Millisecond, 256, 20 * time.Second
		throttle := New(1, func() bool { return false })
		var accepted atomic.Uint64
		var all sync.WaitGroup
		until := time.Now().Add(duration)
		for range connections {
			all.Go(func() {
				for time.Now().Before(until) {
					item := domain.NewID(0, time.Unix(1, 0), accepted.Add(1))
					w, err := throttle.admit(t.Context(), request{item: item})
					if err != nil {
						t.Error(err)
						return
					}
					elapse(commit)
					throttle.finish(w, true)
					all.Go(func() { elapse(2 * commit); throttle.Observe([]domain.Event{decision(item)}) })
				}
			})
		}
		all.Wait()
		if got, most := accepted.Load(), uint64(connections*duration/commit); got < most*8/10 {
			t.Errorf("%d of %d possible writes were accepted", got, most)
		}
	})
}

func TestBusySpaceDoesNotStarveOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPipeline(t, time.Millisecond)
		var busy sync.WaitGroup
		busy.Go(func() { p.flood("busy", 256, 5*time.Second) })
		for range 40 {
			elapse(100 * time.Millisecond)
			if waited, err := p.post(p.ctx, p.request("quiet")); err != nil || waited > 0 {
				t.Errorf("the quiet space waited %v: %v", waited, err)
			}
		}
		busy.Wait()
		p.mu.Lock()
		defer p.mu.Unlock()
		if got := p.slowest["quiet"]; got == 0 || got > 2*targetLag || p.Stats().Delayed == 0 {
			t.Errorf("the quiet space's time to visible is %v; %+v", got, p.Stats())
		}
	})
}

// A failover refuses nothing, even though its backlog takes longer than maxWait to drain.
func TestStallKeepsAccepting(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPipeline(t, time.Millisecond)
		p.stalled.Store(true)
		p.flood("", 64, 3*time.Second)
		if s := p.Stats(); s.Refused > 0 || s.Backlog < 7000 || s.Lag < 3*time.Second {
			t.Errorf("during the stall: %+v", s)
		}
		p.stalled.Store(false)
		p.flood("", 64, 20*time.Second)
		if s := p.Stats(); s.Refused > 0 || s.Lag > 2*targetLag {
			t.Errorf("after the stall: %+v", s)
		}
	})
}

func TestFullLaneRefusesAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPipeline(t, time.Second)
		p.fill(t, "busy", maxBacklog)
		began := time.Now()
		var e *domain.Error
		if _, err := p.post(p.ctx, p.request("busy")); !errors.As(err, &e) || e.Kind != domain.Unavailable ||
			e.RetryAfter == 0 || time.Since(began) > 0 {
			t.Errorf("after %v: %v", time.Since(began), err)
		}
		if _, err := p.post(p.ctx, p.request("quiet")); err != nil {
			t.Errorf("another space: %v", err)
		}
		p.Reset()
		if _, err := p.post(p.ctx, p.request("busy")); err != nil {
			t.Errorf("after a rebuild of the read model: %v", err)
		}
	})
}

func TestLongWaitIsRefusedExceptForImports(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPipeline(t, time.Millisecond)
		p.keepDeciding(t)
		p.fill(t, "", minWindow)
		began := time.Now()
		if _, err := p.post(p.ctx, p.request("")); err != errBacklog || time.Since(began) != maxWait {
			t.Errorf("after %v: %v", time.Since(began), err)
		}
		ctx, cancel := context.WithTimeout(p.ctx, importReserve+time.Second)
		defer cancel()
		row := p.request("")
		row.imported = true
		if waited, err := p.post(ctx, row); err != nil || waited != time.Second {
			t.Errorf("an imported row waited %v: %v", waited, err)
		}
	})
}

// Writes that never get a decision do not block their lane forever, and leave nothing behind.
func TestLostWritesAreDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPipeline(t, time.Second)
		p.fill(t, "", minWindow)
		elapse(lostAfter + time.Second)
		if s := p.Stats(); s.Backlog != minWindow {
			t.Errorf("while nothing is decided: %+v", s)
		}
		p.Observe([]domain.Event{decision(domain.ID{})})
		p.fill(t, "late", 1)
		elapse(sweepEvery)
		if s := p.Stats(); s.Backlog != 1 {
			t.Errorf("after a later decision: %+v", s)
		}
		elapse(forgetAfter)
		if s := p.Stats(); s.Backlog != 0 || len(p.lanes) != 0 || p.shards[0].writes != 0 {
			t.Errorf("in the end: %+v, %d lanes", s, len(p.lanes))
		}
	})
}

func TestDecisionBeforeTheReply(t *testing.T) {
	throttle := New(1, nil)
	w, err := throttle.admit(t.Context(), request{})
	if err != nil {
		t.Fatal(err)
	}
	throttle.Observe([]domain.Event{decision(w.item)})
	if throttle.finish(w, true); w.lane.backlog != 0 || throttle.Stats().Backlog != 0 {
		t.Errorf("%d writes count against the window; %+v", w.lane.backlog, throttle.Stats())
	}
}
