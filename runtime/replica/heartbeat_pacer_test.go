package replica

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// The tests run in virtual time, which starts at a multiple of the interval.
const pacedInterval = 250 * time.Millisecond

func newTestPacer() *pacer { return newPacer(heartbeatsPerTimeout*pacedInterval, nil) }

func heldFor(p *pacer, id raft.ServerID) time.Duration {
	start := time.Now()
	p.hold(id)
	return time.Since(start)
}

func TestHeartbeatsOfAllGroupsLeaveTogether(t *testing.T) {
	for _, tc := range []struct {
		name              string
		sent, asked, want time.Duration
	}{
		{"in step", 0, 100 * time.Millisecond, pacedInterval},
		{"out of step", 90 * time.Millisecond, 200 * time.Millisecond, pacedInterval},
		{"a slow response does not skip a beat", 0, 300 * time.Millisecond, 300 * time.Millisecond},
	} {
		synctest.Test(t, func(t *testing.T) {
			p, start := newTestPacer(), time.Now()
			p.record("n2", start.Add(tc.sent), nil)
			<-time.After(tc.asked)
			if p.hold("n2"); time.Since(start) != tc.want {
				t.Errorf("%s: sent after %v, want %v", tc.name, time.Since(start), tc.want)
			}
		})
	}
}

func TestUrgentHeartbeatsAreNotHeld(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newTestPacer()
		p.record("down", time.Now(), nil)
		p.record("down", time.Now(), errors.New("refused"))
		if d := heldFor(p, "new") + heldFor(p, "down"); d != 0 {
			t.Errorf("a new and an unreachable follower waited for %v", d)
		}

		p.record("n2", time.Now(), nil)
		held := make(chan time.Duration)
		go func() { held <- heldFor(p, "n2") }()
		synctest.Wait()
		done := p.hurry()
		if d := <-held + heldFor(p, "n2"); d != 0 {
			t.Errorf("a leadership check waited for %v", d)
		}
		if done(); heldFor(p, "n2") != pacedInterval {
			t.Error("heartbeats are not paced after the check")
		}
	})
}

func TestRepeatedCommitIndexIsNotSent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, last := newTestPacer(), probe{}
		expect := func(what string, sent bool, commit uint64, entries ...*raft.Log) {
			t.Helper()
			<-time.After(pacedInterval)
			a := &raft.AppendEntriesRequest{PrevLogEntry: 7, LeaderCommitIndex: commit, Entries: entries}
			if p.redundant("n2", &last, a) == sent {
				t.Errorf("%s: sent is %v", what, !sent)
			}
		}
		p.record("n2", time.Now(), nil)
		expect("the first probe", true, 6)
		expect("a repetition", false, 6)
		expect("a new commit index", true, 7)
		expect("a repetition", false, 7)
		expect("an entry", true, 7, &raft.Log{Index: 8})
		expect("a probe after an entry", true, 7)

		p.record("n2", time.Now(), errors.New("reset"))
		<-time.After(time.Millisecond)
		p.record("n2", time.Now(), nil)
		expect("a follower that may have restarted", true, 7)
		for range probeAfter - 1 {
			expect("a repetition", false, 7)
		}
		expect("the periodic probe", true, 7)
	})
}
