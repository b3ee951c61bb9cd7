//go:build chaos

package cluster

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

const (
	// fastAgainWithin is the promised time from the slowdown of one disk until the median write takes under fastWrite.
	fastAgainWithin = 30 * time.Second
	fastWrite       = 100 * time.Millisecond
	// medianOver is the period whose writes give a median.
	medianOver = 3 * time.Second
	// returnAfter exceeds the time after which a node would get its shards back if its disk counted as recovered.
	returnAfter = 40 * time.Second
)

// TestSlowDisk slows down the control leader, so that placement cannot help. It does not run in parallel with other
// tests, because it has a time limit.
func TestSlowDisk(t *testing.T) {
	needsStrace(t)
	for _, delay := range []time.Duration{500 * time.Millisecond, 3 * time.Second} {
		t.Run(delay.String(), func(t *testing.T) {
			c := Start(t, Options{Shards: 4, Disks: true})
			l := c.NewLoad("slow")
			l.Rate = 20
			c.through(t, l, []episode{{"one disk", func(t *testing.T, c *Cluster, l *Load) {
				if took := c.surviveSlowDisk(t, l, c.Leader("control", 0), delay); took > fastAgainWithin {
					t.Errorf("writes were slow for longer than %v", fastAgainWithin)
				}
			}}})
		})
	}
}

func TestLeadersStayPutIfAllDisksAreSlow(t *testing.T) {
	parallel(t)
	needsStrace(t)
	c := Start(t, Options{Disks: true})
	l := c.NewLoad("slow")
	l.Rate = 20

	l.during(t, 4, c.anyLive, func() {
		c.awaitStableLeaders(c.anyLive(), &Node{})
		before := terms(c.WaitSettled())
		for _, n := range c.Nodes() {
			defer n.delaySyncs(500 * time.Millisecond)()
		}

		began := time.Now()
		c.watchStatus(fastAgainWithin, func(s domain.ClusterStatus) bool {
			return slices.Equal(terms(s), before) && !strings.Contains(strings.Join(s.Faults, " "), "The disk of")
		})
		if median := l.quantile(0.5, began); median < 500*time.Millisecond {
			t.Errorf("the median write took %v, so the disks were not slow", median)
		}
	})
	l.Finish(t)
}

func (n *Node) delaySyncs(by time.Duration) (stop func()) {
	return n.trouble(fmt.Sprintf("fsync,fdatasync:delay_enter=%dms", by.Milliseconds()))
}

// surviveSlowDisk requires that a node gives up its shards while its syncs are delayed, also without load, and gets
// some back afterward. It returns how long the writes through the other nodes were slow.
func (c *Cluster) surviveSlowDisk(t *testing.T, l *Load, victim *Node, delay time.Duration) (took time.Duration) {
	fault := "The disk of node " + victim.Name + " is slow"
	var stop func()

	l.during(t, 8, func() *Node { return c.anyBut(victim) }, func() {
		usual := l.medianOfNext(medianOver)
		began := time.Now()
		stop = victim.delaySyncs(delay)
		c.leadsNothing(victim, fault)
		yielded := time.Since(began)

		var median time.Duration
		c.until("writes are fast again", func() bool {
			took = time.Since(began)
			median = l.medianOfNext(medianOver)
			return median < fastWrite
		})
		t.Logf("with syncs delayed by %v, %s led nothing after %v; the median write took %v before, and %v after %v",
			delay, victim.Name, yielded, usual, median, took)

		newClient(patience).must(t, victim, http.StatusServiceUnavailable, "GET", "/quorumz", nil)
		l.writeDirectly(t, victim)
		c.awaitStableLeaders(c.anyBut(victim), victim)
		l.writeDirectly(t, victim) // its replicas are further behind by now
	})

	before := terms(c.statusAt(c.anyBut(victim)))
	c.watchStatus(returnAfter, func(s domain.ClusterStatus) bool {
		return slices.Equal(terms(s), before) && strings.Contains(strings.Join(s.Faults, " "), fault)
	})

	stop()
	c.WaitStatus(3*time.Minute, func(s domain.ClusterStatus) string {
		if !slices.ContainsFunc(s.Groups, func(g domain.ShardStatus) bool { return g.Leader == victim.Name }) {
			return victim.Name + " has not got any shard back"
		}
		return settled(s)
	})
	newClient(patience).must(t, victim, http.StatusOK, "GET", "/quorumz", nil)
	return took
}

// medianOfNext returns the median latency of the writes that start from now on, once a period has passed and every
// shard has acknowledged one.
func (l *Load) medianOfNext(period time.Duration) time.Duration {
	from := time.Now()
	l.c.until("every shard takes writes", func() bool { return time.Since(from) > period && l.everyShard(from) })
	return l.quantile(0.5, from)
}

// writeDirectly sends a comment for each shard to a node, which must serve or refuse it in time.
func (l *Load) writeDirectly(t *testing.T, n *Node) {
	for shard := range l.posts {
		key, post := l.begin(shard)
		at := time.Now()
		r, err := l.user.with(patience).Do(t.Context(), n, http.MethodPost, "/api/posts/"+post+"/comments",
			map[string]string{"text": remark(key)}, "Idempotency-Key", key)
		if err != nil {
			t.Fatalf("a direct write to %s: %v", n.Name, err)
		}

		t.Logf("a direct write to %s: status %d after %v", n.Name, r.Status, time.Since(at))
		if r.Status != http.StatusServiceUnavailable {
			l.answered(key, post, at, r)
		}
	}
}

// watchStatus fails the test unless every status of a period is as expected.
func (c *Cluster) watchStatus(period time.Duration, expected func(domain.ClusterStatus) bool) {
	c.tb.Helper()
	began := time.Now()
	c.WaitStatus(2*period, func(s domain.ClusterStatus) string {
		if !expected(s) {
			c.tb.Fatalf("the status has changed after %v:\n%s", time.Since(began), describe(s))
		}
		if time.Since(began) < period {
			return "the period has not ended"
		}
		return ""
	})
}

// terms returns each shard's Raft term, which changes with every election.
func terms(s domain.ClusterStatus) (all []uint64) {
	for _, g := range s.Groups {
		all = append(all, g.Term)
	}
	return all
}
