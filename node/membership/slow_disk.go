package membership

import (
	"slices"
	"time"

	"ticketing/domain"
)

// A disk is far slower than another if its syncs take at least slowSync, and slowFactor times as long.
const (
	slowSync   = 100 * time.Millisecond
	slowFactor = 5
)

// Thresholds for slow disks, in probe rounds of a second.
const (
	// syncSamples is the number of rounds whose median is a node's sync time. Rounds without a sync do not count.
	syncSamples = 5
	// slowAfter is how long a disk must be far slower before that counts. It outlasts the effect of a short stall on
	// the median, and gives idle peers the time to measure their own disks.
	slowAfter = 8
	// probationRounds is how long after the return of a node's shards a slow disk counts as a relapse, which doubles
	// the next wait. A throttled disk may be fast exactly as long as the node leads nothing.
	probationRounds = 600
	// maxRecoveryRounds limits that wait.
	maxRecoveryRounds = 32 * recoveryRounds
)

// diskState is a node's opinion of its own disk.
type diskState struct {
	samples []time.Duration // the latest sync times, oldest first
	median  time.Duration

	behindOne      streak // far slower than some peer
	behindMajority streak // far slower than a majority that can lead instead
	slow           bool
	yielding       bool

	recovery  int // rounds for which the disk must keep up after the latest yield
	wait      int // how many of those are left
	probation int // rounds left in which another yield is a relapse
}

// A streak counts the rounds in which a condition held, minus those in which it did not, from 0 to slowAfter.
type streak int

// observe counts a round, and reports whether the condition has lasted.
func (s *streak) observe(holds bool) bool {
	if holds {
		*s = min(*s+1, slowAfter)
	} else {
		*s = max(*s-1, 0)
	}
	return *s == slowAfter
}

// farSlower compares two sync times. An unknown time is neither slower nor faster than any other.
func farSlower(a, b time.Duration) bool { return b > 0 && a >= slowSync && a >= slowFactor*b }

// DiskReported records the disk report in a member's response to a call.
func (l *Links) DiskReported(node string, report domain.DiskReport) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if p := l.peers[node]; p != nil {
		p.disk = report
	}
}

// DiskReport returns the state of this node's disk, for its peers and the control leader.
func (l *Links) DiskReport() domain.DiskReport {
	l.mu.Lock()
	defer l.mu.Unlock()
	return domain.DiskReport{
		SyncTime: l.disk.median,
		Slow:     l.disk.slow,
		Yielding: l.disk.yielding,
		Wait:     time.Duration(l.disk.wait) * time.Second,
	}
}

// DecideDisk updates whether a slow disk makes this node give up its shards, once per round. syncTime is the round's
// measurement, or 0 if there was no sync.
//
// The result says whether the node must sync during the next round even if it has nothing to write. That is only the
// case while some disk is in doubt, so a healthy idle cluster does not touch its disks.
func (l *Links) DecideDisk(syncTime time.Duration) (probe bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	d := &l.disk
	d.addSample(syncTime)

	own := d.median
	yielded := d.wait > 0
	if d.slow || yielded {
		own *= 2 // hysteresis: a slow disk has recovered only at half of the thresholds
	}

	faster, replaceable := l.compareDisks(own)
	lasted := d.behindOne.observe(faster)
	d.slow = faster && (lasted || d.slow || yielded)
	lasted = d.behindMajority.observe(replaceable)
	d.yielding = replaceable && (lasted || yielded)

	d.updateWait()
	return d.wait > 0 || d.slow || l.disksInDoubt()
}

func (d *diskState) addSample(syncTime time.Duration) {
	if syncTime == 0 {
		return
	}

	if len(d.samples) == syncSamples {
		d.samples = slices.Delete(d.samples, 0, 1)
	}
	d.samples = append(d.samples, syncTime)

	var sorted [syncSamples]time.Duration
	count := copy(sorted[:], d.samples)
	slices.Sort(sorted[:count])
	d.median = sorted[(count-1)/2]
}

// compareDisks reports whether some running peer has a far faster disk, and whether such peers can replace this node as
// leaders. They must be a majority, or every commit would wait for a slow disk anyway.
func (l *Links) compareDisks(own time.Duration) (faster, replaceable bool) {
	successors := 0
	olderRelease := false // as the control leader, such a node would keep handing the shards back
	for _, p := range l.peers {
		if !p.working() {
			continue
		}

		olderRelease = olderRelease || p.disk.SyncTime == 0
		if farSlower(own, p.disk.SyncTime) {
			faster = true
			if !p.report.HalfConnected && !p.disk.Yielding {
				successors++
			}
		}
	}
	return faster, successors > (len(l.peers)+1)/2 && !olderRelease
}

// updateWait advances the time until the node may lead again.
func (d *diskState) updateWait() {
	switch {
	case d.wait == 0 && d.yielding:
		if d.probation > 0 {
			d.recovery = min(2*d.recovery, maxRecoveryRounds)
		} else {
			d.recovery = recoveryRounds
		}
		d.wait = d.recovery
		d.probation = probationRounds
	case d.wait == 0:
		d.probation = max(d.probation-1, 0)
	case d.slow:
		d.wait = d.recovery
	default:
		d.wait--
	}
}

// disksInDoubt reports whether a comparison of this node's disk with a peer's needs current measurements. The last
// measurement of an idle node can be arbitrarily old.
func (l *Links) disksInDoubt() bool {
	own := l.disk.median
	for _, p := range l.peers {
		theirs := p.disk.SyncTime
		differ := farSlower(own, theirs) || farSlower(theirs, own) || (own == 0 && theirs >= slowSync)
		if p.working() && (differ || p.disk.Slow) {
			return true
		}
	}
	return false
}

// MustResign reports whether this node must give up the leadership of a group with voters on the given nodes. A slow
// disk is a reason only if the group has a majority without slow disks. Votes are synced, so an election that needs the
// vote of a slow node may time out again and again.
func (l *Links) MustResign(voters []string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	fast := 0
	for _, node := range voters {
		if p := l.peers[node]; p != nil && p.working() && !p.disk.Slow {
			fast++
		}
	}
	return l.half || (l.disk.yielding && fast > len(voters)/2)
}
