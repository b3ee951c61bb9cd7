//go:build chaos

package cluster

import (
	"context"
	"net"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
)

// A node whose disk is slow, fails, or is full harms nobody but itself: it ends with one clear line where it must, the others go on, and it comes
// back without a loss.
func TestDisks(t *testing.T) {
	parallel(t)
	needsStrace(t)
	c := Start(t, Options{Disks: true, Config: diskTimeout})
	l := c.NewLoad("disks")
	c.through(t, l, []episode{
		{"failing fsync", failingSync},
		{"slow fsync", slowSync},
		{"hanging", hangingDisk},
		{"full", fullDisk},
		{"full where compiled rules are", unpreparedRules},
	})
}

func needsStrace(t *testing.T) {
	t.Helper()
	if err := straceWorks(); err != nil {
		if os.Getenv("CI") == "true" {
			t.Fatal(err)
		}
		t.Skipf("strace does not work here: %v", err)
	}
}

func failingSync(t *testing.T, c *Cluster, l *Load) {
	victim := c.Leader("comments", 0)
	l.during(t, 8, func() *Node { return c.anyBut(victim) }, func() {
		at := time.Now()
		c.FailSync(victim)
		c.until("every shard takes writes again", func() bool { return l.everyShard(at) })
	})
	if lines := fatalLines(victim); len(lines) != 1 {
		t.Errorf("%d lines say why it ended: %q", len(lines), lines)
	}
	victim.Start()
	victim.WaitReady()
	c.WaitSettled()
}

// diskTimeout is shorter than usual: the disks of this test are in memory, and hang only when they are made to.
const diskTimeout = "disk:\n  timeout: 12s\n"

// A node whose disk does not answer leads nothing soon, says so while it waits, and ends. Every write through the
// others succeeds meanwhile.
func hangingDisk(t *testing.T, c *Cluster, l *Load) {
	victim := c.Leader("comments", 0)
	l.during(t, 8, func() *Node { return c.anyBut(victim) }, func() {
		at := time.Now()
		stop := victim.trouble("fsync,fdatasync,sync_file_range:delay_enter=600s")
		c.leadsNothing(victim, "The disk of node "+victim.Name+" is stalled")
		if victim.Ready() {
			t.Errorf("%s is ready while its disk hangs", victim.Name)
		}
		c.until("it says why it ends", func() bool { return len(fatalLines(victim)) > 0 })
		c.until("it accepts no connections, although it cannot end", func() bool {
			conn, err := net.Dial("tcp", strings.TrimPrefix(victim.URL, "http://"))
			if err == nil {
				_ = conn.Close()
			}
			return err != nil
		})
		again := time.Now()
		c.until("every shard takes writes again", func() bool { return l.everyShard(again) })
		for shard := range c.shards {
			t.Logf("shard %d took no writes for %v", shard, l.outage(shard, at).Round(10*time.Millisecond))
		}
		stop() // a process that is traced cannot end meanwhile
		if code := victim.Ended(2 * time.Minute); code != 1 {
			t.Errorf("%s ended with exit code %d", victim.Name, code)
		}
		c.until("others say what was wrong", func() bool { return c.says("Its disk had stalled before that") })
	})
	if lines := fatalLines(victim); len(lines) != 1 || !strings.Contains(lines[0], victim.Dir) {
		t.Errorf("%d lines say why it ended: %q", len(lines), lines)
	}
	victim.Start()
	victim.WaitReady()
	c.WaitSettled()
}

// says reports whether the cluster's status names a fault.
func (c *Cluster) says(fault string) bool {
	s, err := c.Status()
	return err == nil && slices.ContainsFunc(s.Faults, func(f string) bool { return strings.Contains(f, fault) })
}

// Syncs of 200 ms are far below the limit of a stall.
func slowSync(t *testing.T, c *Cluster, l *Load) {
	c.surviveSlowDisk(t, l, c.Leader("comments", 0), 200*time.Millisecond)
}

// Clients work with the same comments while the disks of two nodes run out of room in turn; what they see is linearizable.
func fullDisk(t *testing.T, c *Cluster, _ *Load) {
	w := c.newWorkload("full")
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		w.run(ctx, 8, 42, 30*time.Second)
	}()
	for _, spare := range []int64{0, 1 << 20} {
		victim := c.Leader("comments", 0)
		before := w.count.Load()
		c.FillDisk(victim, spare)
		c.until("the others go on", func() bool { return w.count.Load() > before+200 })
		giveRoom(t, victim.Dir)
		c.WaitSettled()
	}
	cancel()
	<-done
	for _, n := range c.Nodes() {
		w.final(n)
	}
	w.load.Finish(t)
	c.check(w.seen, w.first)
}
