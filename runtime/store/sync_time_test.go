package store

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/test/testutil/assert"
)

func TestSyncTimeCoversOnlyTheLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := &Node{}
		disk := &failStop{patience: DefaultPatience, slow: &n.slow, syncs: &n.syncs}
		sync := func(name string, delay time.Duration) {
			if err := (failStopFile{sick{delay: delay}, name, disk}).Sync(); err != nil {
				t.Error(err)
			}
		}

		sync("000002.sst", time.Second)
		assert.Equal(t, "after the sync of a table", n.SampleSyncTime(), 0)

		sync("000001.log", 100*time.Millisecond)
		sync("000001.log", 300*time.Millisecond)
		assert.Equal(t, "after two syncs", n.SampleSyncTime(), 200*time.Millisecond)
		assert.Equal(t, "while idle", n.SampleSyncTime(), 0)

		during := make(chan time.Duration, 1)
		time.AfterFunc(time.Second, func() { during <- n.SampleSyncTime() })
		sync("000001.log", 2*time.Second)
		assert.Equal(t, "during a long sync", <-during, time.Second)
		assert.Equal(t, "after it", n.SampleSyncTime(), 2*time.Second)
	})
}

func TestProbeMeasuresAnIdleDisk(t *testing.T) {
	n, err := Open(Options{FS: vfs.NewMem(), Dir: "data"})
	if err != nil {
		t.Fatal(err)
	}
	defer n.Close()

	n.SampleSyncTime()
	assert.Equal(t, "the sync time while idle", n.SampleSyncTime(), 0)
	n.ProbeDisk()
	assert.Equal(t, "measured after a probe", n.SampleSyncTime() > 0, true)
}
