//go:build chaos

package cluster

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

// One cluster goes through what its operators do to it; load runs meanwhile, and at the end everything that was ever
// acknowledged is there.
func TestOperations(t *testing.T) {
	parallel(t)
	c := Start(t, Options{Config: "log: debug\n"}) // which has the steps of placement
	c.through(t, c.NewLoad("operations"), []episode{
		{"rolling restart", rollingRestart},
		{"lost disk", lostDisk},
		{"fourth node", fourthNode},
	})
}

// All nodes are restarted in turn at half load. A request that meets a closed connection is sent once more, under the
// same key, through another node; no request fails. The statistics of the rules have no decision twice.
func rollingRestart(t *testing.T, c *Cluster, l *Load) {
	l.Rate, l.Retries = l.halfLoad(t, 16), 1
	defer func() { l.Rate, l.Retries = 0, -1 }()
	began := time.Now()
	turn := 0
	var names []string
	// As a balancer does: nodes that say that they are not ready get nothing.
	ready := c.watchReady(t)
	l.during(t, 16, func() *Node { return ready() }, func() {
		for _, n := range c.Nodes() {
			names = append(names, n.Name)
			n.Stop()
			n.Start()
			n.WaitReady()
			c.WaitSettled()
			turn++
		}
	})
	for _, f := range l.failures() {
		t.Error(f)
	}
	t.Logf("restarted %v in %v at %.0f writes/s: %d writes, p50 %v, p99 %v, longest %v", names,
		time.Since(began).Round(time.Millisecond), l.Rate, l.since(began),
		l.quantile(0.5, began).Round(time.Microsecond), l.quantile(0.99, began).Round(time.Microsecond),
		l.quantile(1, began).Round(time.Microsecond))
	l.Finish(t)
	c.countedOnce(t, l)
}

// countedOnce waits until everything is decided that a load, the only one so far, has written, and checks that a rule
// that judges everything has counted none of it twice. Up to a second may be missing where a busy machine had an
// election that nobody had planned; that nothing is, where there was none, TestDrainKeepsStatistics shows.
func (c *Cluster) countedOnce(t *testing.T, l *Load) {
	t.Helper()
	get := func(path string, to any) {
		if err := json.Unmarshal([]byte(c.Operator().must(t, c.anyLive(), http.StatusOK, http.MethodGet, path, nil).Raw), to); err != nil {
			t.Fatal(err)
		}
	}
	var all domain.Totals
	written := uint64(0)
	c.until("everything is decided", func() bool {
		all = domain.Totals{}
		get("/api/stats", &all)
		comments := sum(all.Comments)
		written = comments + sum(all.Posts)
		return comments == uint64(l.Acked()) && all.Comments["pending"]+all.Posts["pending"] == 0
	})
	var stats struct{ Items []domain.VersionStats }
	get("/api/rules/spam/stats", &stats)
	counted := uint64(0)
	for _, s := range stats.Items {
		counted += s.Judged
	}
	t.Logf("%d judgements are counted, of %d", counted, written)
	if counted > written {
		t.Errorf("something is counted twice: %+v", all)
	}
}

func sum(counts map[string]uint64) (total uint64) {
	for _, n := range counts {
		total += n
	}
	return total
}

// A node that is killed and loses its disk comes back by its certificate as a new one: learner first, under replica
// ids that were never used.
func lostDisk(t *testing.T, c *Cluster, l *Load) {
	victim := c.Leader("posts", 0)
	before := c.WaitSettled()
	old := replicaIDs(before, victim.Name)
	was := victim.Record()
	l.during(t, 4, func() *Node { return c.anyBut(victim) }, func() {
		victim.Kill()
		victim.Erase()
		victim.Start()
		victim.WaitReady()
		c.WaitStatus(3*time.Minute, settled)
	})
	after := c.WaitSettled()
	now := replicaIDs(after, victim.Name)
	for shard, id := range now {
		if slices.Contains(slices.Collect(maps.Values(old)), id) {
			t.Errorf("%s: the replica id %s was used before", shard, id)
		}
		if !strings.HasPrefix(id, victim.Name+".") {
			t.Errorf("%s: the replica id %s has no number", shard, id)
		}
	}
	if len(now) != len(old) {
		t.Errorf("%s has %d replicas, before it had %d", victim.Name, len(now), len(old))
	}
	if r := victim.Record(); r.Incarnation <= was.Incarnation || r.Cluster != was.Cluster {
		t.Errorf("%s was %+v and is %+v", victim.Name, was, r)
	}
	learners := 0 // a status may come too late to show them, but whoever leads control says what it does
	for _, id := range now {
		if slices.ContainsFunc(c.Nodes(), func(n *Node) bool { return addedAsLearner(n.Log(), id) }) {
			learners++
		}
	}
	if learners == 0 {
		t.Errorf("no replica of %s was a learner first", victim.Name)
	}
	l.Finish(t)
	l.Verify(t, victim)
	t.Logf("%s lost %d replicas and has %d new ones, of which %d are known to have been learners", victim.Name, len(old),
		len(now), learners)
}

// addedAsLearner looks in a node's log for a step of placement that added a replica as a learner.
func addedAsLearner(log, id string) bool {
	for line := range strings.Lines(log) {
		if strings.Contains(line, "add learner ") && strings.Contains(line, " "+id+" ") {
			return true
		}
	}
	return false
}

// replicaIDs returns the ids of a node's replicas, by shard.
func replicaIDs(s domain.ClusterStatus, node string) map[string]string {
	ids := map[string]string{}
	for _, g := range s.Groups {
		for _, r := range g.Replicas {
			if r.Node == node {
				ids[fmt.Sprintf("%s/%d", g.Service, g.Shard)] = r.ID
			}
		}
	}
	return ids
}

// A fourth node joins while writes flow, and gets its part of the replicas and leaderships. Told to leave, it hands
// them over and is forgotten.
func fourthNode(t *testing.T, c *Cluster, l *Load) {
	began := time.Now()
	var joined, left time.Duration
	l.during(t, 4, c.anyLive, func() {
		n := c.Add()
		n.Start()
		n.WaitReady()
		s := c.WaitStatus(3*time.Minute, func(s domain.ClusterStatus) string {
			if missing := settled(s); missing != "" {
				return missing
			}
			return balanced(s)
		})
		joined = time.Since(began)
		t.Log(describe(s))
		l.user.must(t, n, 200, "GET", "/api/posts/"+l.posts[0], nil)
		at := time.Now()
		c.Leave(n)
		left = time.Since(at)
	})
	l.Finish(t)
	l.Verify(t, c.Nodes()...)
	t.Logf("balanced %v after the start, gone %v after it was told to leave; %d writes meanwhile, p99 %v",
		joined.Round(10*time.Millisecond), left.Round(10*time.Millisecond), l.since(began), l.quantile(0.99, began))
}

// balanced says whose part of the replicas is too large.
func balanced(s domain.ClusterStatus) string {
	least, most := 1<<30, 0
	for _, n := range s.Nodes {
		least, most = min(least, n.Replicas), max(most, n.Replicas)
	}
	if most-least > 2 {
		return fmt.Sprintf("the nodes have %d to %d replicas", least, most)
	}
	return ""
}
