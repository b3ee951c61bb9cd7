package cluster

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/api"
)

// checker sends stateless checks of one author to the only moderation shard.
type checker struct {
	*Cluster
	t        *testing.T
	answered atomic.Int64
}

func startChecker(t *testing.T, nodes int) *checker {
	c := &checker{Cluster: Start(t, Options{Nodes: nodes, Shards: 1}), t: t}
	c.Operator().must(t, c.anyLive(), http.StatusCreated, "POST", "/api/spaces",
		map[string]string{"slug": "game", "name": "Game"}, "Idempotency-Key", "create-the-game")
	return c
}

// check returns the verdict, or nil.
func (c *checker) check(ctx context.Context, n *Node) map[string]any {
	verdict, _ := c.send(ctx, n) // the caller expects that there may be none
	return verdict
}

func (c *checker) send(ctx context.Context, n *Node) (map[string]any, error) {
	r, err := c.Operator().Do(ctx, n, "POST", gameAPI+"/judge",
		api.Judged{ID: "1", Text: "Good game.", Author: api.Writer{ID: "kim"}})
	if err != nil || r.Status != http.StatusOK {
		return nil, cmp.Or(err, fmt.Errorf("status %d: %v", r.Status, r.Body))
	}
	c.answered.Add(1)
	return r.Body, nil
}

// during sends checks through a node before, while and after fault runs.
func (c *checker) during(n *Node, fault func()) {
	var done atomic.Bool
	var wg sync.WaitGroup
	for range 2 {
		wg.Go(func() {
			for !done.Load() {
				if _, err := c.send(c.t.Context(), n); err != nil {
					c.t.Errorf("a check through %s failed after %d verdicts: %v", n.Name, c.answered.Load(), err)
					return
				}
			}
		})
	}
	defer wg.Wait()
	defer done.Store(true)
	for _, step := range []func(){fault, func() {}} {
		before := c.answered.Load()
		c.until("checks are answered", func() bool { return c.answered.Load() > before+20 || c.t.Failed() })
		step()
	}
}

// missing returns how many answered checks the author's counts lack.
func (c *checker) missing(n *Node) int64 {
	missing := c.answered.Load()
	for _, count := range c.Operator().must(c.t, n, http.StatusOK, "GET", gameAPI+"/authors?id=kim", nil).
		Body["counts"].(map[string]any) {
		missing -= int64(count.(float64))
	}
	return missing
}

func TestChecksAcrossLeaderChanges(t *testing.T) {
	parallel(t)
	c := startChecker(t, 3)
	leader := c.Leader("moderation", 0)
	front := c.anyBut(leader)
	c.during(front, leader.Stop)
	if n := c.missing(front); n != 0 {
		t.Fatalf("a graceful shutdown lost %d checks", n)
	}
	leader.Start()
	leader.WaitReady()
	c.WaitSettled()

	leader = c.Leader("moderation", 0)
	front = c.anyBut(leader)
	before := c.answered.Load()
	var atKill int64
	c.during(front, func() { leader.Kill(); atKill = c.answered.Load() })
	lost := c.missing(front)
	if t.Logf("the kill lost %d of %d checks", lost, atKill-before); lost < 0 || lost > atKill-before {
		t.Errorf("a check counts twice, or one from before the last read was lost")
	}
}

// A leader that is cut off does not know of a ban that the others have acknowledged, so it must give no verdict.
func TestCutOffLeaderMissesNoSanction(t *testing.T) {
	parallel(t)
	c := startChecker(t, 3)
	leader := c.Leader("moderation", 0)
	c.until("the leader gives verdicts", func() bool { return c.check(t.Context(), leader) != nil })
	c.Net.Split(Hold, []string{leader.Name}, c.Names(leader.Name))
	wantNoVerdict := func() {
		ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
		defer cancel()
		if v := c.check(ctx, leader); v != nil {
			t.Errorf("a leader without a quorum said %v", v)
		}
	}
	wantNoVerdict()
	front := c.anyBut(leader)
	ban := c.Operator().must(t, front, http.StatusCreated, "POST", gameAPI+"/sanctions", api.NewSanction{Kind: "ban",
		Author: api.SanctionedAuthor{ID: "kim"}, Reason: "Spam."}, "Idempotency-Key", "ban-the-spammer").Str("id")
	wantNoVerdict()
	c.Net.Heal()
	for _, n := range c.Nodes() {
		var v map[string]any
		c.until(n.Name+" gives a verdict", func() bool { v = c.check(t.Context(), n); return v != nil })
		if v["sanction"] != ban {
			t.Errorf("%s said %v", n.Name, v)
		}
	}
}

func TestSingleNodeKeepsChecksAtShutdown(t *testing.T) {
	parallel(t)
	c := startChecker(t, 1)
	n := c.anyLive()
	c.during(n, func() {})
	n.Stop()
	n.Start()
	n.WaitReady()
	if lost := c.missing(n); lost != 0 {
		t.Errorf("a graceful shutdown lost %d checks", lost)
	}
}
