// Package workers runs expensive staff requests, such as previews, searches, explanations and tuning, without taking
// the CPU that moderation needs. A [Pool] bounds their concurrency and their duty cycle, and [Requests] cancels them.
//
// Throttling is cooperative: a job calls [Throttle.Wait] between units of work. The CPU debt belongs to the worker, not
// to the request, so many short requests cannot exceed the share either.
package workers

import (
	"context"
	"runtime"
	"time"

	"ticketing/domain"
)

// A Clock tells the time and pauses. Tests replace both.
type Clock struct {
	Now   func() time.Time
	Pause func(context.Context, time.Duration) // returns early when the context ends
}

// Limits are the size of a pool.
type Limits struct {
	Workers int
	Share   float64 // of one core, for each worker
	Queue   int     // requests that may wait for a worker
}

// Interactive returns the limits for requests that a page waits for: half a core for every four cores.
func Interactive() Limits {
	return Limits{Workers: max(1, runtime.GOMAXPROCS(0)/4), Share: 0.5, Queue: 16}
}

// A Pool is a fixed number of throttled workers with a bounded queue. Jobs run on the caller's goroutine.
type Pool struct {
	Clock
	queue chan struct{} // one element per running or waiting request
	idle  chan *Pace
}

// NewPool returns a pool. It starts no goroutines.
func NewPool(clock Clock, l Limits) *Pool {
	p := &Pool{Clock: clock, queue: make(chan struct{}, l.Workers+l.Queue), idle: make(chan *Pace, l.Workers)}
	for range l.Workers {
		p.idle <- &Pace{Share: l.Share}
	}
	return p
}

// Run admits a request and runs it as one job. It is Limited if the queue is full.
func (p *Pool) Run(ctx context.Context, job func(*Throttle) error) error {
	release, ok := p.Admit()
	if !ok {
		return &domain.Error{
			Kind:       domain.Limited,
			RetryAfter: time.Second,
			Msg:        "Too many previews are running. Try again in a moment.",
		}
	}
	defer release()
	return p.Borrow(ctx, job)
}

// Admit reserves a place in the queue until release is called. It reports false if the queue is full.
func (p *Pool) Admit() (release func(), ok bool) {
	select {
	case p.queue <- struct{}{}:
		return func() { <-p.queue }, true
	default:
		return nil, false
	}
}

// Borrow waits for a worker, runs a job, and charges the worker for its time. It takes no place in the queue, so a long
// request can call [Pool.Admit] once and then take turns with other requests.
func (p *Pool) Borrow(ctx context.Context, job func(*Throttle) error) error {
	select {
	case pace := <-p.idle:
		defer func() { p.idle <- pace }()
		t := Throttle{pace: pace, clock: p.Clock, since: p.Now()}
		defer t.Account()
		return job(&t)
	case <-ctx.Done():
		return ctx.Err()
	}
}

// A Throttle keeps one job within its worker's share of the CPU.
type Throttle struct {
	pace  *Pace
	clock Clock
	since time.Time // the time since then has not been accounted for
}

// Time returns when the job started, or last called Account or Wait. It does not read the clock.
func (t *Throttle) Time() time.Time { return t.since }

func (t *Throttle) lap() time.Duration {
	last := t.since
	t.since = t.clock.Now()
	return t.since.Sub(last)
}

// Account charges the worker for the time since [Throttle.Time].
func (t *Throttle) Account() { t.pace.Worked(t.lap()) }

// Credit counts time in which the worker was idle as rest.
func (t *Throttle) Credit(idle time.Duration) { t.pace.Rested(idle) }

// Wait pauses if the worker has exceeded its share, and returns the context's error.
func (t *Throttle) Wait(ctx context.Context) error {
	t.Account()
	if t.pace.Due() > 0 {
		t.clock.Pause(ctx, min(t.pace.Due(), time.Second))
		t.pace.Rested(t.lap())
		t.pace.owed = min(t.pace.owed, 0) // time spent waiting for a shard must not stall later jobs
	}
	runtime.Gosched() // a request that waits for this core goes first
	return ctx.Err()
}
