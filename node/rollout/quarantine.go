package rollout

import (
	"context"
	"sync"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
)

// tripTimeout is how long a node tries to report an open circuit breaker to control. After that, the breaker must open
// again.
const tripTimeout = time.Minute

// trips queues the openings of this node's circuit breakers until control has recorded them. It has one entry per
// version and role, so the rule set bounds its size.
type trips struct {
	mu   sync.Mutex
	open map[domain.RuleTrip]time.Time // guarded by mu; the keys omit the cause
	why  map[domain.RuleTrip]string    // held: mu
	wake chan struct{}                 // capacity 1; held: mu
}

// Trip reports that a circuit breaker on this node has opened for a version. It does not block.
func (m *Controller) Trip(trip domain.RuleTrip) { m.trips.add(trip) }

// add queues a trip. It must not block, because the caller is evaluating an item.
func (t *trips) add(trip domain.RuleTrip) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.make()
	key := trip
	key.Cause = ""
	if _, waits := t.open[key]; !waits {
		t.open[key], t.why[key] = time.Now(), trip.Cause
	}
	select {
	case t.wake <- struct{}{}:
	default:
	}
}

// held: mu
func (t *trips) make() {
	if t.wake == nil {
		t.open = map[domain.RuleTrip]time.Time{}
		t.why = map[domain.RuleTrip]string{}
		t.wake = make(chan struct{}, 1)
	}
}

func (t *trips) woken() <-chan struct{} {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.make()
	return t.wake
}

// pending returns the trips to report to control.
func (t *trips) pending() (all []control.Quarantine) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for key, at := range t.open {
		q := control.Quarantine{Meta: domain.Meta{At: at.UTC().Truncate(time.Millisecond)}, Trip: key}
		q.Trip.Cause = t.why[key]
		all = append(all, q)
	}
	return all
}

func (t *trips) done(trip domain.RuleTrip) {
	t.mu.Lock()
	defer t.mu.Unlock()
	trip.Cause = ""
	delete(t.open, trip)
	delete(t.why, trip)
}

// tripRetry is how long a node waits before it reports a trip again.
const tripRetry = 500 * time.Millisecond

// RunQuarantine reports trips to control, and distributes the resulting rule sets, until ctx ends. Control ignores
// duplicates.
func (m *Controller) RunQuarantine(ctx context.Context) {
	woken := m.trips.woken()
	retry := time.NewTicker(tripRetry)
	defer retry.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-woken:
		case <-retry.C:
		}
		for _, q := range m.trips.pending() {
			err := m.Quarantine(ctx, q)
			if err == nil || m.now().Sub(q.At) > tripTimeout {
				m.trips.done(q.Trip)
			}
			if err != nil && ctx.Err() == nil {
				m.log.Error("failed to quarantine a failing plugin version", "rule", q.Trip.Rule, "digest", q.Trip.Digest, "error", err)
			}
		}
	}
}

// reevaluateHeld makes every shard re-evaluate the content that was held or rejected only because a rule was
// quarantined. It runs once per generation, since any generation may restore a rule. During a rolling upgrade, a
// shard's leader may lack the command, so the next round retries.
func (m *Controller) reevaluateHeld(ctx context.Context) error {
	set, err := m.control.RuleSet(ctx)
	if err != nil || set.Generation == m.late {
		return err
	}
	for i := range m.shards {
		if err := m.moderation.JudgeAgain(ctx, i, m.shards, set.Generation); err != nil {
			m.log.Debug("content held by quarantined rules not re-evaluated yet", "shard", i, "error", err)
			return nil
		}
	}
	m.late = set.Generation
	return nil
}

// Quarantine quarantines a version. It does not wait for an operator's change in progress, which is prepared again on
// the new generation. Reconciliation updates the shards that the distribution misses.
func (m *Controller) Quarantine(ctx context.Context, q control.Quarantine) error {
	set, err := m.control.Quarantine(ctx, q)
	if err != nil {
		return err
	}
	m.log.Warn("plugin version quarantined", "rule", q.Trip.Rule, "digest", q.Trip.Digest, "role", q.Trip.Role, "cause", q.Trip.Cause, "generation", set.Generation)
	if err := m.engine.Prepare(ctx, set); err != nil {
		return err
	}
	return m.distribute(ctx, set)
}
