package store

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// sick is a file on a disk that takes its time.
type sick struct {
	vfs.File
	delay time.Duration
}

func (s sick) Sync() error {
	time.Sleep(s.delay)
	return nil
}

// A disk that does not answer has failed; one that is slow has not.
func TestHangingDisk(t *testing.T) {
	for delay, dead := range map[time.Duration]bool{DefaultPatience - time.Second: false, 10 * DefaultPatience: true} {
		synctest.Test(t, func(t *testing.T) {
			var failed []time.Duration
			began := time.Now()
			n := &Node{slow: slowOps{limit: DefaultPatience / stallDivisor}}
			fatal := func(error) { failed = append(failed, time.Since(began)) }
			disk := &failStop{nil, DefaultPatience, &n.slow, &n.syncs, &n.space, fatal}
			f := failStopFile{sick{delay: delay}, "000001.log", disk}
			time.AfterFunc(DefaultPatience/2+time.Second, func() {
				if got := n.Hanging(); !n.Hangs() || got != "syncing 000001.log: the disk has not responded for 10s" {
					t.Errorf("after half of its time: %q", got)
				}
			})
			if err := f.Sync(); err != nil {
				t.Error(err)
			}
			if got := n.Hanging(); n.Hangs() || got != "" {
				t.Errorf("the disk has answered: %q", got)
			}
			time.Sleep(2 * DefaultPatience)
			if dead != (len(failed) == 1) || dead && failed[0] > DefaultPatience {
				t.Errorf("a sync of %v failed after %v", delay, failed)
			}
		})
	}
}
