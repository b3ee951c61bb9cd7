package rollout

import (
	"context"
	"sync"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
)

// tripPatience is how long a node tries to tell control of a version that failed too often; after that the breaker counts anew.
const tripPatience = time.Minute

// trips are the versions that breakers of this node gave up and control does not know of yet: one entry for each, so they are bounded by
// what the rules use.
type trips struct {
	mu   sync.Mutex
	open map[domain.RuleTrip]time.Time // by the trip without its cause; held: mu
	why  map[domain.RuleTrip]string    // held: mu
	wake chan struct{}                 // has room for one; held: mu
}

// Trip reports that a circuit breaker on this node has opened for a version. It does not block.
func (m *Controller) Trip(trip domain.RuleTrip) { m.trips.add(trip) }

// add takes a trip. It does not block: whoever calls it is judging.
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
		t.open, t.why, t.wake = map[domain.RuleTrip]time.Time{}, map[domain.RuleTrip]string{}, make(chan struct{}, 1)
	}
}

func (t *trips) woken() <-chan struct{} {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.make()
	return t.wake
}

// pending returns what control is to be told.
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

// tripRetry is how long a node waits before it tells control again.
const tripRetry = 500 * time.Millisecond

// RunQuarantine brings failures to control until ctx ends, and the rules without the version to the shards. Control decides whether it is new.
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
			if err == nil || m.now().Sub(q.At) > tripPatience {
				m.trips.done(q.Trip)
			}
			if err != nil && ctx.Err() == nil {
				m.log.Error("failed to quarantine a failing plugin version", "rule", q.Trip.Rule, "digest", q.Trip.Digest, "error", err)
			}
		}
	}
}

// judgeLate has every shard judge what was held or rejected only because rules were in quarantine, once for each generation: in it some may judge
// again. While a cluster is upgraded an older program may lead a shard, which cannot: then it is tried until another one does.
func (m *Controller) judgeLate(ctx context.Context) error {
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

// Quarantine puts a version into quarantine. It does not wait for a change that an operator is about: that one is prepared again upon this. What
// does not reach a shard now is brought to it by the leader.
func (m *Controller) Quarantine(ctx context.Context, q control.Quarantine) error {
	if m.platform() != nil { // items still get the last good version's verdict, or the failure policy's
		m.log.Warn("cannot quarantine a failing plugin version until the cluster format is upgraded", "rule", q.Trip.Rule,
			"digest", q.Trip.Digest, "cause", q.Trip.Cause)
		return nil
	}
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
