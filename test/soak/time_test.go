//go:build linux && amd64

package soak

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"ticketing/test/testutil/poll"
)

const (
	day  = 24 * time.Hour
	week = 7 * day

	shardTick = 10 * time.Second
	// nudge is a step that ends a short wait, but no request's deadline.
	nudge = 250 * time.Millisecond
	// backlogNudges follow a step of days. A job with that much work waits briefly for the read model between its
	// batches, so its node looks idle, and the next step would make the job time out.
	backlogNudges = 16
	// idlePolls is how often in a row all threads must be asleep for the nodes to count as idle.
	idlePolls = 3
)

func (s *site) day() int { return int(s.clock.Now().Sub(s.began) / day) }

// pass lets time pass in one step, and returns when the nodes have done the work that became due.
func (s *site) pass(d time.Duration) {
	s.advance(d)
	if d >= day {
		for range backlogNudges {
			s.advance(nudge)
		}
	}
	s.awaitJobs()
}

// awaitJobs waits until all due background jobs have finished. A job that waits for a timer makes its node look idle,
// and the next step would make it time out. A notice about spam that is given late postpones the deletion by as much.
func (s *site) awaitJobs() {
	hasDueJobs := func(n *node) bool { return len(s.admin(n, "/debug/jobs")) > 0 }
	poll.Until(s.t, "no background job is due", func() bool {
		if !slices.ContainsFunc(s.nodes, hasDueJobs) {
			return true
		}
		s.advance(nudge)
		return false
	})
}

func (s *site) advance(d time.Duration) {
	s.waitIdle()
	s.clock.Advance(d)
	for _, n := range s.nodes {
		n.ready() // wakes the process, which then notices its due timers
	}
	s.waitIdle()
}

// tick lets each shard's leader take one step of its cleanup.
func (s *site) tick() { s.pass(shardTick) }

// await waits for a condition. Meanwhile, it skips the time that the nodes would spend waiting for timers.
func (s *site) await(what string, cond func() bool) {
	s.t.Helper()
	poll.Until(s.t, what, func() bool {
		if cond() {
			return true
		}
		s.waitIdle()
		s.clock.Advance(nudge)
		return false
	})
}

// waitIdle waits until no node is working or waiting for the mail server, so that the next step does not make its work
// time out.
func (s *site) waitIdle() {
	idle := 0
	poll.Until(s.t, "the nodes are idle", func() bool {
		s.collectMail()
		idle++
		if slices.ContainsFunc(s.nodes, s.busy) || s.mail.busy() {
			idle = 0
		}
		for _, n := range s.nodes {
			s.sampleMemory(n)
		}
		return idle == idlePolls
	})
}

// busy reports whether one of a node's threads is running, or is waiting for a CPU or the disk.
func (s *site) busy(n *node) bool {
	tasks := fmt.Sprintf("/proc/%d/task", n.process.Process.Pid)
	threads, err := os.ReadDir(tasks)
	s.must(err)

	for _, thread := range threads {
		stat, err := os.ReadFile(filepath.Join(tasks, thread.Name(), "stat"))
		if bytes.Contains(stat, []byte(") Z ")) {
			s.t.Fatalf("day %d: a node has exited", s.day())
		}
		if err != nil || !bytes.Contains(stat, []byte(") S ")) {
			return true
		}
	}
	return false
}

func (n *node) ready() bool {
	r, err := send(http.MethodGet, n.url+"/readyz", nil, nil)
	return err == nil && r.status == http.StatusOK && !bytes.Contains(r.body, []byte(`"leaderless":["`))
}
