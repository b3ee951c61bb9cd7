package replica

import (
	"sync/atomic"
	"time"
)

// Traffic counts the data that a replica has received since it was opened. All counters are monotonic.
type Traffic struct {
	LogBytes      atomic.Uint64 // size of the appended entries, including local proposals
	Snapshots     atomic.Uint64 // snapshots received completely
	SnapshotBytes atomic.Uint64 // total size of their streams
	receiving     atomic.Int64  // ns
	restoring     atomic.Int64  // ns
}

// Receiving returns the total time from each snapshot's first byte until it was verified and durable on this node.
func (t *Traffic) Receiving() time.Duration { return time.Duration(t.receiving.Load()) }

// Restoring returns the total time spent replacing the state with received snapshots, including the flush.
func (t *Traffic) Restoring() time.Duration { return time.Duration(t.restoring.Load()) }

// received counts a verified snapshot.
func (t *Traffic) received(bytes int64, took time.Duration) {
	t.Snapshots.Add(1)
	t.SnapshotBytes.Add(uint64(bytes))
	t.receiving.Add(int64(took))
}
