package replica

import (
	"errors"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// trailingBytes bounds the entries that are kept for followers when the log is compacted.
const trailingBytes = 16 << 20

// compactor triggers log compaction when the log exceeds a threshold of entries or bytes.
type compactor struct {
	due     chan struct{}
	running atomic.Bool
	bytes   atomic.Uint64 // size of the entries appended since the last compaction
	retry   atomic.Uint64 // after a failure, the log index at which to try again
	held    atomic.Int64  // outgoing snapshots that pin the log

	purgeable atomic.Uint64 // last index of the log at the previous call of Purge, or when it was opened
}

const (
	// heldBytes is the log size at which compaction proceeds even though an outgoing snapshot pins the log.
	heldBytes = 512 << 20
	// heldAfter is how long the log stays pinned after a snapshot is installed, for the follower to catch up.
	heldAfter = time.Minute
)

func (c *compactor) init(r *Replica) {
	c.due = make(chan struct{}, 1)
	r.log.grown = r.grown

	_, last := r.log.bounds()
	c.purgeable.Store(last)
}

// grown accounts for appended entries, and schedules a compaction if one is due.
func (r *Replica) grown(last uint64, bytes int) {
	r.Traffic.LogBytes.Add(uint64(bytes))
	size := r.compactor.bytes.Add(uint64(bytes))
	if r.running.Load() || last < r.retry.Load() || !r.logIsLong() {
		return
	}
	if r.held.Load() > 0 && size < heldBytes {
		return // unpinLog checks again
	}
	select {
	case r.due <- struct{}{}:
	default:
	}
}

func (r *Replica) logIsLong() bool {
	return r.sinceCompaction() >= r.cfg.SnapshotThreshold || r.compactor.bytes.Load() >= r.cfg.SnapshotBytes
}

// pinLog calls send, and defers compaction until the snapshot is sent and the follower has caught up on the entries
// appended in the meantime. Otherwise, a transfer that takes longer than the compaction interval would leave the
// follower in need of another snapshot, indefinitely.
func (r *Replica) pinLog(id raft.ServerID, term uint64, send func() error) error {
	r.held.Add(1)
	err := send()
	if err != nil {
		r.unpinLog()
		return err
	}

	_, last := r.log.bounds()
	go func() {
		defer r.unpinLog()
		late := time.NewTimer(heldAfter)
		defer late.Stop()
		for {
			news := r.transport.nextResponse()
			if r.transport.matched(id, term) >= last || !r.leads(term) {
				return
			}
			select {
			case <-news:
			case <-late.C:
				return
			case <-r.done:
				return
			}
		}
	}()
	return nil
}

// unpinLog releases a pin of pinLog. The last release schedules any compaction that was deferred.
func (r *Replica) unpinLog() {
	if r.held.Add(-1) == 0 {
		_, last := r.log.bounds()
		r.grown(last, 0)
	}
}

// compacted returns the index up to which the log was compacted.
func (r *Replica) compacted() uint64 {
	if m := r.snaps.current(); m != nil {
		return m.Index
	}
	return 0
}

// sinceCompaction returns the number of log entries after the newest snapshot.
func (r *Replica) sinceCompaction() uint64 {
	_, last := r.log.bounds()
	return last - min(last, r.compacted())
}

func (r *Replica) startCompaction() {
	if r.running.Swap(true) {
		return
	}

	go func() {
		before := r.compacted()
		err := r.compact()
		_, last := r.log.bounds()
		r.running.Store(false)
		if err == nil && (r.compacted() > before || !r.logIsLong()) {
			r.grown(last, 0) // another compaction may be due, and no further append may come to trigger it
			return
		}
		// Back off: if the log is long because its tail is uncommitted, an immediate retry would spin.
		r.retry.Store(last + r.cfg.SnapshotThreshold/16 + 1)
		if err != nil && !errors.Is(err, raft.ErrRaftShutdown) {
			r.cfg.Logger.Debug("log not compacted", "group", r.cfg.Name, "error", err)
		}
	}()
}

// compact takes a snapshot, which makes the state durable and truncates the log.
func (r *Replica) compact() error {
	r.boundTrailing()
	size := r.compactor.bytes.Load()
	if err := r.await(r.raft.Snapshot()); err != nil && !errors.Is(err, raft.ErrNothingNewToSnapshot) {
		return err
	}
	r.compactor.bytes.Add(-size)
	return nil
}

// boundTrailing lowers Raft's TrailingLogs if the entries are large.
func (r *Replica) boundTrailing() {
	entries := max(r.sinceCompaction(), 1)
	average := max(r.compactor.bytes.Load()/entries, 1)
	keep := min(r.trailing.Load(), max(trailingBytes/average, 16))
	conf := r.raft.ReloadableConfig()
	if conf.TrailingLogs == keep {
		return
	}
	conf.TrailingLogs = keep
	if err := r.raft.ReloadConfig(conf); err != nil {
		r.cfg.Logger.Warn("raft rejected its configuration", "group", r.cfg.Name, "error", err)
	}
}
