package store

import (
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"
)

// walSuffix ends the name of a write-ahead log. Only the database of the Raft logs has one.
const walSuffix = ".log"

// syncTimer measures the syncs of the write-ahead log, for which every commit waits. They run one at a time. Syncs of
// tables are left out, because their duration depends on the table's size.
type syncTimer struct {
	mu    sync.Mutex
	began time.Time     // of the sync in progress; zero if there is none
	total time.Duration // of the syncs that have ended since the last sample
	count int
	mean  time.Duration // of the last sample in which a sync ended
}

func (t *syncTimer) begin() time.Time {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.began = time.Now()
	return t.began
}

func (t *syncTimer) end(began time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.total += time.Since(began)
	t.count++
	t.began = time.Time{}
}

// SampleSyncTime returns the mean duration of the log's syncs since the previous call. If no sync has ended, it
// estimates the duration of the sync in progress. It returns 0 only if the log was idle.
func (n *Node) SampleSyncTime() time.Duration {
	t := &n.syncs
	t.mu.Lock()
	defer t.mu.Unlock()

	switch {
	case t.count > 0:
		t.mean = max(t.total/time.Duration(t.count), time.Nanosecond)
		t.total = 0
		t.count = 0
		return t.mean
	case !t.began.IsZero():
		return max(t.mean, time.Since(t.began))
	}
	return 0
}

// ProbeDisk syncs an empty record to the log, so that [Node.SampleSyncTime] has a result on an idle node.
func (n *Node) ProbeDisk() {
	_ = n.log.LogData(nil, pebble.Sync) // failStop reports a failed write or sync
}
