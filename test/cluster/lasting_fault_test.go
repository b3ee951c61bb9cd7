package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"ticketing/domain"
)

const (
	// progressWithin is the promised time from a network fault until the connected nodes work again.
	progressWithin = 15 * time.Second
	// stableFor is how long leaders are watched after that. It spans many rounds of placement and of link probes.
	stableFor = 10 * time.Second
	// impatience is the timeout after which the test's clients retry.
	impatience = 2 * time.Second
)

// A lastingFault is a network fault that stays in place until the cluster has worked around it.
type lastingFault struct {
	// inject starts the fault, and returns the node that must give up its shards.
	inject func(c *Cluster) *Node
	// stop is called before the network is repaired, if inject keeps changing it.
	stop func()
	// front is a load balancer for the background load. Without it, clients choose nodes at random.
	front *Node
	// drained names a node that is drained before the fault, and until it ends.
	drained string
	// timed enforces progressWithin, which needs a machine that is not overloaded.
	timed bool
}

// Both ends of a broken link keep their Raft leaderships through the third node, but cannot read each other's events.
func TestClusterWorksAroundABrokenLink(t *testing.T) {
	parallel(t)
	c := Start(t, Options{})
	c.survive(t, lastingFault{inject: breakLink("n2", "n3")})
}

// breakLink drops all traffic between two nodes. The one with the later name yields.
func breakLink(a, b string) func(*Cluster) *Node {
	return func(c *Cluster) *Node {
		c.Net.Split(Hold, []string{a}, []string{b})
		return c.Node(max(a, b))
	}
}

// survive requires progress and a red status while a fault lasts, and a full recovery without lost or doubled writes
// after it.
func (c *Cluster) survive(t *testing.T, fault lastingFault) {
	authors := c.authorOfEachShard()
	topics := c.NewLoad("topics").posts
	load := c.NewLoad("load")
	load.Rate = 10
	pick := c.anyLive
	if fault.front != nil {
		pick = func() *Node { return fault.front }
	}

	if fault.drained != "" {
		c.drain(fault.drained)
	}

	var yielding *Node
	load.during(t, 4, pick, func() {
		yielding = fault.inject(c)
		began := time.Now()
		connected := slices.DeleteFunc(c.Nodes(), func(n *Node) bool { return n == yielding })

		c.publishAndRemove(t, authors, topics, connected)
		c.awaitRedStatus(connected, yielding)
		took := time.Since(began).Round(100 * time.Millisecond)
		t.Logf("every shard works, and the status is red, after %v", took)
		if fault.timed && took > progressWithin {
			t.Errorf("that is later than %v", progressWithin)
		}

		c.until("load balancers avoid "+yielding.Name, func() bool {
			r, err := newClient(patience).Do(t.Context(), yielding, "GET", "/quorumz", nil)
			return err == nil && r.Status == http.StatusServiceUnavailable
		})
		lastChange := c.awaitStableLeaders(connected[0], yielding).Sub(began)
		if fault.timed && lastChange > 2*progressWithin { // placement balances the remaining nodes once
			t.Errorf("leaders still changed after %v", lastChange)
		}

		now := time.Now()
		c.until("the load reaches every shard", func() bool { return load.everyShard(now) })
	})

	if fault.drained != "" {
		connected := func() *Node { return c.anyBut(yielding) }
		if err := c.memberThrough(connected, http.MethodPost, fault.drained, "/undrain"); err != nil {
			t.Fatal(err)
		}
	}
	if fault.stop != nil {
		fault.stop()
	}
	c.Net.Heal()
	c.WaitStatus(3*time.Minute, func(s domain.ClusterStatus) string {
		if !slices.ContainsFunc(s.Groups, func(g domain.ShardStatus) bool { return g.Leader == yielding.Name }) {
			return yielding.Name + " has not got any shard back"
		}
		return settled(s)
	})
	newClient(patience).must(t, yielding, http.StatusOK, "GET", "/quorumz", nil)

	load.Finish(t)
	load.Verify(t, c.Nodes()...)
	c.Audit().Has(load)
}

// drain drains a node, and waits until it leads no shard.
func (c *Cluster) drain(node string) {
	c.tb.Helper()
	if err := c.Member(http.MethodPost, node, "/drain"); err != nil {
		c.tb.Fatal(err)
	}
	c.WaitStatus(2*time.Minute, func(s domain.ClusterStatus) string {
		if slices.ContainsFunc(s.Groups, func(g domain.ShardStatus) bool { return g.Leader == node || g.Leader == "" }) {
			return node + " still leads, or its successor does not yet"
		}
		return ""
	})
}

// authorOfEachShard signs up members until each shard of the services that are partitioned by author has one.
func (c *Cluster) authorOfEachShard() []*Client {
	byShard := map[int]*Client{}
	for i := 0; len(byShard) < c.shards; i++ {
		author := c.SignUp(c.anyLive(), fmt.Sprint("author", i))
		id := author.must(c.tb, c.anyLive(), http.StatusOK, "GET", "/api/users/me", nil).Str("id")
		byShard[c.shardOf(id)] = author
	}
	return slices.Collect(maps.Values(byShard))
}

// publishAndRemove has each author comment on each topic. It waits until visitors of the given nodes see each comment,
// removes it, and waits until they no longer do.
func (c *Cluster) publishAndRemove(t *testing.T, authors []*Client, topics []string, via []*Node) {
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	operator := c.Operator().with(impatience)
	visitor := newClient(impatience)

	// retry repeats a request until its response is accepted.
	retry := func(client *Client, n *Node, accept func(Reply) bool, method, path string, body any, key string) Reply {
		var last Reply
		for ; ; pause() {
			r, err := client.Do(ctx, n, method, path, body, "Idempotency-Key", key, "If-Match", "*")
			if err == nil && accept(r) {
				return r
			}
			if err == nil {
				last = r
			}
			if ctx.Err() != nil {
				t.Errorf("%s: %s %s: %v; the last response was %d, %.200s", n.Name, method, path, err, last.Status, last.Raw)
				return r
			}
		}
	}
	succeeds := func(r Reply) bool { return r.Status/100 == 2 }
	awaitVisible := func(topic, id string, want bool) {
		shows := func(r Reply) bool { return succeeds(r) && strings.Contains(r.Raw, id) == want }
		for _, n := range via {
			retry(visitor, n, shows, "GET", "/api/feed/"+topic, nil, "")
		}
	}

	var all sync.WaitGroup
	for i, author := range authors {
		for j, topic := range topics {
			n := via[(i+j)%len(via)]
			key := fmt.Sprintf("during-%d-%d", i, j)
			path := "/api/posts/" + topic + "/comments"
			all.Go(func() {
				text := map[string]string{"text": remark(key)}
				id := retry(author.with(impatience), n, succeeds, "POST", path, text, key).Str("id")
				awaitVisible(topic, id, true)
				retry(operator, n, succeeds, "DELETE", path+"/"+id+"?reason=Off+topic", nil, "remove-"+key)
				awaitVisible(topic, id, false)
			})
		}
	}
	all.Wait()
}

// statusAt returns one node's view of the cluster, or an empty status if it does not respond in time.
func (c *Cluster) statusAt(n *Node) (s domain.ClusterStatus) {
	r, err := c.Operator().with(patience).Do(c.tb.Context(), n, "GET", "/api/cluster", nil)
	if err == nil && r.Status == http.StatusOK {
		_ = json.Unmarshal([]byte(r.Raw), &s)
	}
	return s
}

// awaitRedStatus waits until each of the nodes reports a fault that names the address of the yielding node.
func (c *Cluster) awaitRedStatus(nodes []*Node, yielding *Node) {
	for _, n := range nodes {
		c.until(n.Name+" names the address of "+yielding.Name, func() bool {
			return strings.Contains(strings.Join(c.statusAt(n).Faults, " "), yielding.Peer)
		})
	}
}

// awaitStableLeaders waits until other nodes lead all shards, and no election has taken place for stableFor. It
// returns the time of the last change.
func (c *Cluster) awaitStableLeaders(via, yielding *Node) (since time.Time) {
	var terms []uint64
	var s domain.ClusterStatus
	c.until("leaders stay put", func() bool {
		s = c.statusAt(via)
		var now []uint64
		for _, g := range s.Groups {
			if g.Leader == "" || g.Leader == yielding.Name {
				since = time.Now()
			}
			now = append(now, g.Term)
		}
		if len(now) == 0 || !slices.Equal(now, terms) {
			terms = now
			since = time.Now()
		}
		return time.Since(since) > stableFor
	})
	c.tb.Logf("the status says: %q", s.Faults)
	return since
}
