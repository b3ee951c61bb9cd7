// Package backpressure slows down posting when moderation or the read model cannot keep up.
//
// A node tracks each post, comment and edit that it accepts until its own read model shows the decision. These writes
// are the backlog. It covers every stage of the pipeline, on whichever node the stage runs, so nodes exchange no
// messages about it and nothing is stored.
//
// # Windows
//
// The backlog is split into lanes, one for each space and moderation shard. A lane's window is the number of its writes
// that became visible during the last targetLag, and at least minWindow. By Little's law, a backlog of that size takes
// targetLag to drain. The window grows exponentially while the pipeline is faster than that, so it costs no throughput.
// A write that finds the window full waits, in order of arrival, and is refused after maxWait. A quiet space never
// fills its windows, and is behind at most about targetLag of other spaces' work.
//
// A write needs several commits to become visible. Where commits are slow, as with a distant majority or a starved CPU,
// that alone can exceed targetLag, and a smaller window would only make the batches smaller. The target is therefore
// commitsPerWrite times the recent commit latency if that is more, up to maxTargetLag.
//
// # Stalls
//
// A moderation shard that has made no decision for stallAfter is not overloaded but unavailable: it is changing
// leaders, or a backup has frozen it. Waiting would not help it, so its lanes accept writes at full speed until they
// hold maxBacklog. Afterward they admit one write for every drainRatio that become visible, so that the backlog shrinks
// to the window without stopping posting.
package backpressure

import (
	"context"
	"math"
	"slices"
	"sync"
	"time"

	"ticketing/domain"
)

// The operations manual states these limits.
const (
	targetLag  = 400 * time.Millisecond
	minWindow  = 32
	maxWait    = 5 * time.Second
	maxBacklog = 10_000 // writes in one lane
	stallAfter = 500 * time.Millisecond
	drainRatio = 2

	commitsPerWrite = 4
	maxTargetLag    = time.Second
)

const (
	// recheckEvery is how often a waiting write checks whether its moderation shard has stalled.
	recheckEvery = 100 * time.Millisecond
	// importReserve is the part of an import request's time in which its rows no longer wait.
	importReserve = 20 * time.Second

	// Some writes never get a decision, such as those whose event became a dead letter. A write is dropped from the
	// backlog if its shard is still deciding lostAfter later, and after forgetAfter in any case.
	lostAfter   = 30 * time.Second
	forgetAfter = 10 * time.Minute
	sweepEvery  = time.Second
)

var errBacklog error = &domain.Error{
	Kind:       domain.Unavailable,
	Code:       domain.CodeBusy,
	RetryAfter: 2 * time.Second,
	Msg:        "Too much new content is waiting to be checked. Try again in a moment.",
}

// A Throttle tracks one node's backlog and admits writes. It is safe for concurrent use. It reads the monotonic clock
// and starts no goroutines.
type Throttle struct {
	exempt func() bool

	mu               sync.Mutex
	shards           []shardState // by moderation shard
	lanes            map[laneKey]*lane
	writes           map[domain.ID][]*write // the admitted writes, by item
	commit           time.Duration          // moving average of the time from admission to acknowledgment
	swept            time.Time
	delayed, refused uint64
}

type shardState struct {
	writes   int       // admitted and not yet visible
	progress time.Time // of the last decision, or when the shard got work after having none
}

type laneKey struct {
	space string
	shard int
}

type lane struct {
	shard   *shardState
	writes  int // admitted and not yet visible
	backlog int // those of them that count against the window
	waiting []*write
	drained int // writes that became visible since the last admission
	// visible counts the writes that became visible. It decays exponentially with the target lag as time constant.
	visible   float64
	visibleAt time.Time
}

// A write counts against its lane's window once it is acknowledged, so that commands that are stuck at a shard without
// a leader hold up no others. A write that had to wait counts from its admission, or one free place would admit all.
type write struct {
	item     domain.ID
	lane     *lane
	admitted time.Time
	ready    chan struct{} // closed on admission; nil if the write did not wait
	counted  bool
	done     bool
}

// New returns a Throttle for a cluster with the given number of moderation shards. While exempt returns true, writes
// are neither delayed nor tracked.
func New(shards int, exempt func() bool) *Throttle {
	return &Throttle{
		exempt: exempt,
		shards: make([]shardState, shards),
		lanes:  map[laneKey]*lane{},
		writes: map[domain.ID][]*write{},
	}
}

// A request describes a write that asks for admission.
type request struct {
	space        string
	author, item domain.ID
	imported     bool
}

// admit waits until the write may be sent. The caller must then report the outcome with finish.
func (t *Throttle) admit(ctx context.Context, r request) (*write, error) {
	w, err := t.enter(r)
	if err != nil || w.ready == nil {
		return w, err
	}

	patience := maxWait
	if deadline, ok := ctx.Deadline(); ok && r.imported {
		patience = min(patience, time.Until(deadline)-importReserve)
	}
	until := time.Now().Add(patience)

	recheck := time.NewTimer(min(recheckEvery, patience))
	defer recheck.Stop()
	for {
		select {
		case <-w.ready:
			return w, nil
		case <-ctx.Done():
			return w, t.giveUp(w, r)
		case <-recheck.C:
		}

		now := time.Now()
		if !now.Before(until) {
			return w, t.giveUp(w, r)
		}

		t.mu.Lock()
		t.wake(w.lane, now)
		t.mu.Unlock()
		recheck.Reset(min(recheckEvery, until.Sub(now)))
	}
}

// enter admits a write, queues it, or refuses it.
func (t *Throttle) enter(r request) (*write, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := time.Now()
	t.sweep(now)
	key := laneKey{r.space, r.author.Slot().Shard(len(t.shards))}
	l := t.lanes[key]
	if l == nil {
		l = &lane{shard: &t.shards[key.shard], visibleAt: now}
		t.lanes[key] = l
	}
	w := &write{item: r.item, lane: l}
	switch {
	case l.backlog >= maxBacklog:
		t.refused++
		return nil, errBacklog
	case len(l.waiting) == 0 && t.open(l, now):
		t.track(w, now)
	default:
		t.delayed++
		w.ready = make(chan struct{})
		l.waiting = append(l.waiting, w)
	}
	return w, nil
}

// giveUp ends a wait that took too long. An imported row goes ahead, because a refusal would fail its whole request.
func (t *Throttle) giveUp(w *write, r request) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	i := slices.Index(w.lane.waiting, w)
	if i < 0 { // admitted in the meantime
		return nil
	}
	w.lane.waiting = slices.Delete(w.lane.waiting, i, i+1)
	if r.imported {
		t.track(w, time.Now())
		return nil
	}
	t.refused++
	return errBacklog
}

// finish records the outcome of an admitted write: whether the read model will show a decision for it.
func (t *Throttle) finish(w *write, pending bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := time.Now()
	if pending {
		t.commit += (min(now.Sub(w.admitted), maxTargetLag/commitsPerWrite) - t.commit) / 256
	}
	switch {
	case w.done: // the decision was faster than the reply
	case pending:
		w.count()
	default:
		t.drop(w.item, now, func(other *write) bool { return other == w })
	}
}

// open reports whether the lane can admit another write. t.mu must be held.
func (t *Throttle) open(l *lane, now time.Time) bool {
	if l.backlog < minWindow || float64(l.backlog) < t.window(l, now) || l.drained >= drainRatio {
		return true
	}
	return now.Sub(l.shard.progress) >= stallAfter && l.backlog < maxBacklog
}

// window returns the decayed count of the writes that became visible. t.mu must be held.
func (t *Throttle) window(l *lane, now time.Time) float64 {
	target := max(targetLag, commitsPerWrite*t.commit)
	return l.visible * math.Exp(-float64(now.Sub(l.visibleAt))/float64(target))
}

func (w *write) count() {
	if !w.counted {
		w.counted = true
		w.lane.backlog++
	}
}

// track admits a write. t.mu must be held.
func (t *Throttle) track(w *write, now time.Time) {
	l := w.lane
	if l.shard.writes == 0 {
		l.shard.progress = now
	}
	l.shard.writes++
	l.writes++
	l.drained = 0
	w.admitted = now
	t.writes[w.item] = append(t.writes[w.item], w)
}

// wake admits waiting writes while the window allows it. t.mu must be held.
func (t *Throttle) wake(l *lane, now time.Time) {
	for len(l.waiting) > 0 && t.open(l, now) {
		w := l.waiting[0]
		l.waiting = l.waiting[1:]
		t.track(w, now)
		w.count()
		close(w.ready)
	}
}

// drop removes the matching writes of an item from the backlog, and admits waiting writes in their place. t.mu must be
// held.
func (t *Throttle) drop(item domain.ID, now time.Time, match func(*write) bool) {
	all := t.writes[item]
	var kept []*write
	for _, w := range all {
		if w.done = match(w); !w.done {
			kept = append(kept, w)
			continue
		}
		w.lane.shard.writes--
		w.lane.writes--
		if w.counted {
			w.lane.backlog--
		}
	}
	t.writes[item] = kept
	if kept == nil {
		delete(t.writes, item)
	}
	for _, w := range all {
		t.wake(w.lane, now)
	}
}
