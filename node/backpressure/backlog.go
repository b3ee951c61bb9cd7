package backpressure

import (
	"maps"
	"slices"
	"time"

	"ticketing/domain"
)

// Observe takes events that the read model has applied, and removes the writes that they complete from the backlog.
func (t *Throttle) Observe(events []domain.Event) {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := time.Now()
	for i := range events {
		ev := &events[i]
		if ev.Type == domain.EvCommentModerated || ev.Type == domain.EvPostModerated {
			t.shards[ev.Author.Slot().Shard(len(t.shards))].progress = now
		}
		if !completes(ev) {
			continue
		}
		t.drop(ev.Subject, now, func(w *write) bool {
			l := w.lane
			l.visible = t.window(l, now) + 1
			l.visibleAt = now
			l.shard.progress = now
			l.drained++
			return true
		})
	}
}

// completes reports whether an event leaves its item with no decision to wait for. Imports and moderators create and
// edit items that are already decided.
func completes(ev *domain.Event) bool {
	switch e := ev.Data.(type) {
	case *domain.CommentModerated, *domain.PostModerated, *domain.CommentDeleted, *domain.PostDeleted:
		return true
	case *domain.CommentCreated:
		return e.Comment.Status != domain.Pending
	case *domain.CommentEdited:
		return e.Comment.Status != domain.Pending
	case *domain.PostCreated:
		return e.Post.Status != domain.Pending
	case *domain.PostEdited:
		return e.Post.Status != domain.Pending
	}
	return false
}

// Reset empties the backlog. A read model that is rebuilt from a snapshot skips events, so it must call Reset.
func (t *Throttle) Reset() {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := time.Now()
	for _, item := range slices.Collect(maps.Keys(t.writes)) { // drop admits further writes
		t.drop(item, now, func(*write) bool { return true })
	}
}

// sweep drops the writes that will get no decision, and idle lanes. t.mu must be held.
func (t *Throttle) sweep(now time.Time) {
	if now.Sub(t.swept) < sweepEvery {
		return
	}
	t.swept = now
	lost := func(w *write) bool {
		return w.lane.shard.progress.Sub(w.admitted) > lostAfter || now.Sub(w.admitted) > forgetAfter
	}
	for item, writes := range t.writes {
		if lost(writes[0]) { // the oldest
			t.drop(item, now, lost)
		}
	}
	maps.DeleteFunc(t.lanes, func(_ laneKey, l *lane) bool {
		return l.writes == 0 && len(l.waiting) == 0 && t.window(l, now) < minWindow
	})
}

// Stats describes a node's backlog.
type Stats struct {
	Backlog int           // writes that are not visible yet
	Lag     time.Duration // the age of the oldest one
	Delayed uint64        // writes that had to wait, since the start
	Refused uint64        // writes that were refused, since the start
}

// Stats returns the current figures.
func (t *Throttle) Stats() Stats {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := time.Now()
	t.sweep(now)
	s := Stats{Delayed: t.delayed, Refused: t.refused}
	for _, writes := range t.writes {
		s.Backlog += len(writes)
		s.Lag = max(s.Lag, now.Sub(writes[0].admitted))
	}
	return s
}
