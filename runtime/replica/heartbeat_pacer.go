package replica

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

const (
	// heartbeatsPerTimeout is how many heartbeats a healthy follower receives within the heartbeat timeout.
	heartbeatsPerTimeout = 3
	// probeAfter is the number of heartbeat intervals after which an unchanged commit index is sent again.
	probeAfter = 12
)

// pacer reduces the traffic of idle groups. Raft sends each follower of each group a heartbeat at random moments, and
// repeats the commit index although it has not changed. Waking the process for every message costs more than the
// messages do. The pacer holds heartbeats until the next multiple of a common interval, so that all groups of a node
// send theirs in one burst. The election timeout and the protocol are unchanged.
type pacer struct {
	interval time.Duration // 0 turns pacing off
	quit     <-chan struct{}

	mu       sync.Mutex
	streaks  map[raft.ServerID]streak // no entry if the follower's last heartbeat failed
	urgent   int                      // leadership checks in progress
	released chan struct{}            // closed when a check begins; nil while no heartbeat has been held
}

// streak is an unbroken series of answered heartbeats, with the times at which they were sent.
type streak struct{ first, last time.Time }

func newPacer(timeout time.Duration, quit <-chan struct{}) *pacer {
	return &pacer{interval: timeout / heartbeatsPerTimeout, quit: quit, streaks: map[raft.ServerID]streak{}}
}

func isHeartbeat(a *raft.AppendEntriesRequest) bool {
	return a.PrevLogEntry == 0 && len(a.Entries) == 0
}

// hold blocks until a follower's next heartbeat is due, which is at most one interval after the previous one.
func (p *pacer) hold(id raft.ServerID) {
	p.mu.Lock()
	s, healthy := p.streaks[id]
	if !healthy || p.urgent > 0 || p.interval == 0 {
		p.mu.Unlock()
		return
	}
	if p.released == nil {
		p.released = make(chan struct{})
	}
	released := p.released
	p.mu.Unlock()

	// The wall clock only sets the phase. If it jumps, the wait is still bounded by the monotonic clock.
	phase := time.Duration(s.last.UnixNano()) % p.interval
	due := time.NewTimer(p.interval - phase - time.Since(s.last))
	defer due.Stop()
	select {
	case <-due.C:
	case <-released:
	case <-p.quit:
	}
}

// record notes the result of a heartbeat that was sent at the given time.
func (p *pacer) record(id raft.ServerID, sent time.Time, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	s, healthy := p.streaks[id]
	switch {
	case err != nil:
		delete(p.streaks, id)
	case healthy:
		p.streaks[id] = streak{s.first, sent}
	default:
		p.streaks[id] = streak{sent, sent}
	}
}

// hurry releases the held heartbeats, and holds no others until done is called.
func (p *pacer) hurry() (done func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.urgent++
	if p.released != nil {
		close(p.released)
		p.released = nil
	}
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.urgent--
	}
}

// probe is an AppendEntries without entries, by which Raft tells a follower the commit index.
type probe struct {
	previous, commit uint64
	sent             time.Time
}

// redundant reports whether a request only repeats the last probe on a pipeline, and otherwise updates last. A follower
// that missed a heartbeat may have restarted and forgotten the commit index, so it gets the probe again.
func (p *pacer) redundant(id raft.ServerID, last *probe, a *raft.AppendEntriesRequest) bool {
	if len(a.Entries) > 0 {
		*last = probe{}
		return false
	}
	p.mu.Lock()
	s, healthy := p.streaks[id]
	p.mu.Unlock()
	if healthy && !s.first.After(last.sent) && time.Since(last.sent) < probeAfter*p.interval &&
		last.previous == a.PrevLogEntry && last.commit == a.LeaderCommitIndex {
		return true
	}
	*last = probe{a.PrevLogEntry, a.LeaderCommitIndex, time.Now()}
	return false
}
