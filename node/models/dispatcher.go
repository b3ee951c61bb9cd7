package models

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

const (
	busyPoll = 100 * time.Millisecond // while an endpoint is enabled or a request is queued
	idlePoll = time.Second
	// shardTimeout keeps a shard without a leader from holding up the others.
	shardTimeout = 2 * time.Second
)

// A Dispatcher works through the shards' queues. Only the one on the leader of moderation shard 0 is active, which
// makes the concurrency limits and circuit breakers cluster-wide. It owns no durable state: a request stays in its
// shard until its answer commits there, so a successor repeats the calls that were in progress.
type Dispatcher struct {
	Service *Service
	Leads   func() bool // reports whether this node leads moderation shard 0
	// Operator is the user who registers the local model.
	Operator domain.Principal
	Now      func() time.Time
	Log      *slog.Logger
	Called   func(endpoint string, took time.Duration) // runs after each call, concurrently

	known atomic.Pointer[[]moderation.StoredModelEndpoint]
}

// Endpoints returns the endpoints as of the last poll, for metrics. It is empty unless this dispatcher is active.
func (d *Dispatcher) Endpoints() (all []domain.ModelEndpoint) {
	if known := d.known.Load(); known != nil {
		for i := range *known {
			all = append(all, (*known)[i].ModelEndpoint)
		}
	}
	return all
}

// Run dispatches whenever this node leads, until ctx ends.
func (d *Dispatcher) Run(ctx context.Context) {
	for ctx.Err() == nil {
		if d.Leads() {
			d.lead(ctx)
		}
		pause(ctx, idlePoll)
	}
}

func pause(ctx context.Context, interval time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(shard.UntilMultiple(interval)):
	}
}

// A term is the state of a dispatcher while it leads.
type term struct {
	*Dispatcher
	ctx    context.Context // ends with the term
	shards moderation.Client
	tasks  sync.WaitGroup
	used   bool // the cluster has ever had an endpoint

	mu     sync.Mutex
	lanes  map[string]*lane   // by endpoint
	active map[domain.ID]bool // requests that a goroutine is working on
}

func (d *Dispatcher) lead(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	t := &term{
		Dispatcher: d,
		ctx:        ctx,
		shards:     d.Service.Moderation,
		lanes:      map[string]*lane{},
		active:     map[domain.ID]bool{},
	}
	for ctx.Err() == nil && d.Leads() {
		if t.round() {
			pause(ctx, busyPoll)
		} else {
			pause(ctx, idlePoll)
		}
	}
	cancel()
	t.tasks.Wait()
	d.known.Store(nil)
}

// round polls the shards and starts the work that is due. It reports whether the next round should follow soon.
func (t *term) round() (busy bool) {
	// The queues are read first, so the configuration is at least as new as the routes that filled them.
	polls := t.poll()
	ctx, cancel := context.WithTimeout(t.ctx, shardTimeout)
	defer cancel()
	config, err := t.shards.ModelConfig(ctx)
	if err != nil {
		t.warn("reading the endpoints", err)
		return t.used
	}
	t.known.Store(&config.Endpoints)
	t.registerLocal(ctx, &config)
	if t.used = config.Version > 0; !t.used {
		return false
	}
	queues := map[string]moderation.ModelQueue{}
	for i, poll := range polls {
		if poll == nil {
			continue
		}
		if poll.Routes.Before(&config) {
			t.warn("updating a shard's routes", t.shards.TakeModelRoutes(ctx, i, &config))
		}
		for name, q := range poll.Queues {
			sum := queues[name]
			queues[name] = moderation.ModelQueue{
				Oldest:   append(sum.Oldest, q.Oldest...),
				Length:   sum.Length + q.Length,
				Overflow: sum.Overflow + q.Overflow,
			}
		}
	}
	for name, usage := range t.schedule(&config, queues) {
		t.warn("storing the status", t.shards.ReportModelUsage(ctx, name, usage))
	}
	return len(queues) > 0 ||
		slices.ContainsFunc(config.Endpoints, func(e moderation.StoredModelEndpoint) bool { return e.Enabled })
}

// poll returns each shard's queues, or nil for a shard that did not respond.
func (t *term) poll() []*moderation.ModelQueues {
	if !t.used {
		return nil
	}
	ctx, cancel := context.WithTimeout(t.ctx, shardTimeout)
	defer cancel()
	polls := make([]*moderation.ModelQueues, t.shards.Shards())
	var wg sync.WaitGroup
	for i := range polls {
		wg.Go(func() {
			queues, err := t.shards.PollModelQueues(ctx, i)
			t.warn("reading a queue", err)
			if err == nil {
				polls[i] = &queues
			}
		})
	}
	wg.Wait()
	return polls
}

// schedule hands the polled requests to their lanes, and returns the status updates to store.
func (t *term) schedule(config *moderation.ModelConfig,
	queues map[string]moderation.ModelQueue) map[string]domain.ModelStatus {
	t.mu.Lock()
	defer t.mu.Unlock()
	for name := range queues {
		t.lane(name)
	}
	for i := range config.Endpoints {
		t.lane(config.Endpoints[i].Name)
	}
	updates := map[string]domain.ModelStatus{}
	for name, l := range t.lanes {
		e := config.Endpoint(name)
		queue := queues[name]
		l.configure(e)
		t.refill(l, queue.Oldest)
		if e == nil {
			if l.running == 0 {
				delete(t.lanes, name)
			}
			continue
		}
		l.count(domain.ModelFailedQueueFull, queue.Overflow)
		l.usage.Queued = queue.Length
		l.usage.CircuitOpen = l.suspended()
		if u := l.usage; u.Results != nil || u.LastError != "" || u.Queued != e.Status.Queued ||
			u.CircuitOpen != e.Status.CircuitOpen || u.CallsToday != 0 {
			updates[name], l.usage = u, domain.ModelStatus{}
		}
	}
	return updates
}

// warn logs an error, unless it comes from a failover or a shutdown. The next round tries again either way.
func (t *term) warn(action string, err error) {
	if err != nil && domain.KindOf(err) != domain.Unavailable && t.ctx.Err() == nil {
		t.Log.Warn("external model dispatch failed; retrying", "action", action, "error", err)
	}
}
