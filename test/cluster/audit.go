package cluster

import (
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
)

// numbers maps each service to its number in shard IDs. It must match package node.
var numbers = map[string]int{
	"control":    0,
	"users":      1,
	"posts":      2,
	"comments":   3,
	"moderation": 4,
	"tickets":    5,
	"hooks":      6,
	"audit":      7,
}

// Audit is the result of inspecting the data directories of stopped nodes.
type Audit struct {
	Replicas int                  // number of replica comparisons
	Created  map[domain.ID]int    // number of CommentCreated events by comment, over all replicas
	texts    map[string]domain.ID // comment IDs by text
	uneven   []string             // replicas whose applied indexes differ
	problems []string
	replicas map[string][]replicaData // by shard
}

type replicaData struct {
	node    string
	applied uint64
	hash    [32]byte
}

// calmFor is how long all leaders must stay the same before rebalancing counts as finished.
const calmFor = 2 * time.Second

// Audit stops the nodes and inspects their data. It fails the test if replicas differ, an event log has a gap, or a
// comment was created twice.
//
// The last entries before a shutdown may not reach every replica, especially during leader changes. In that case, Audit
// restarts the nodes, waits for stable leaders and tries again.
func (c *Cluster) Audit() *Audit {
	c.tb.Helper()
	var a *Audit
	for range 5 {
		at := time.Now()
		c.StopAll()
		c.tb.Logf("stopped in %v", time.Since(at).Round(time.Millisecond))
		if a = c.read(); len(a.uneven) == 0 {
			break
		}
		c.tb.Logf("once more: some replicas lack the last entries: %q", a.uneven)
		for _, n := range c.Nodes() {
			n.Start()
		}
		for _, n := range c.Nodes() {
			n.WaitReady()
		}
		c.WaitSettled()
		c.waitCalm()
	}
	if len(a.uneven) > 0 {
		a.fault("the replicas never have the same entries: %q", a.uneven)
	}
	for _, p := range a.problems[:min(20, len(a.problems))] {
		c.tb.Error(p)
	}
	return a
}

// waitCalm waits until no shard's leader has changed for calmFor.
func (c *Cluster) waitCalm() {
	c.tb.Helper()
	var leaders []string
	var since time.Time
	c.WaitStatus(2*time.Minute, func(s domain.ClusterStatus) string {
		var now []string
		for _, g := range s.Groups {
			now = append(now, g.Leader)
		}
		if !slices.Equal(now, leaders) {
			leaders = now
			since = time.Now()
		}
		if time.Since(since) < calmFor {
			return "leaders change"
		}
		return ""
	})
}

// StopAll shuts down all nodes gracefully and concurrently.
func (c *Cluster) StopAll() {
	c.tb.Helper()
	for _, n := range c.Nodes() {
		n.Resume()
		n.Interrupt()
	}
	for _, n := range c.Nodes() {
		if n.current() != nil {
			n.Stopped()
		}
	}
}

func (c *Cluster) read() *Audit {
	c.tb.Helper()
	a := &Audit{Created: map[domain.ID]int{}, texts: map[string]domain.ID{}, replicas: map[string][]replicaData{}}
	for _, n := range c.Nodes() {
		if _, err := os.Stat(filepath.Join(n.Dir, "cluster.json")); err == nil {
			c.readNode(a, n)
		}
	}
	for name, replicas := range a.replicas {
		a.compare(name, replicas)
	}
	for id, count := range a.Created {
		if count != len(a.replicas[fmt.Sprintf("comments/%d", id.Slot().Shard(c.shards))]) {
			a.fault("comment %v was created %d times in all replicas together", id, count)
		}
	}
	return a
}

func (a *Audit) fault(format string, args ...any) {
	a.problems = append(a.problems, fmt.Sprintf(format, args...))
}

// compare checks that a shard's replicas have the same applied index and state hash.
func (a *Audit) compare(name string, replicas []replicaData) {
	for _, r := range replicas[1:] {
		a.Replicas++
		first := replicas[0]
		switch {
		case r.applied != first.applied:
			a.uneven = append(a.uneven, fmt.Sprintf("%s: %s %d, %s %d", name, first.node, first.applied, r.node, r.applied))
		case r.hash != first.hash:
			a.fault("%s: the replicas of %s and %s differ after entry %d", name, first.node, r.node, r.applied)
		}
	}
}

// openStore opens the databases of a stopped node.
func (c *Cluster) openStore(n *Node, fatal func(error)) *store.Node {
	c.tb.Helper()
	st, err := store.Open(store.Options{
		FS:       vfs.Default,
		Dir:      n.Dir,
		Services: slices.Sorted(maps.Keys(numbers)),
		Logger:   slog.New(slog.NewTextHandler(io.Discard, nil)),
		Fatal:    fatal,
	})
	if err != nil {
		c.tb.Fatalf("%s: %v", n.Name, err)
	}
	return st
}

// readNode adds one node's replicas to the audit.
func (c *Cluster) readNode(a *Audit, n *Node) {
	c.tb.Helper()
	fatal := func(err error) { a.fault("%s: %v", n.Name, err) }
	st := c.openStore(n, fatal)
	defer st.Close()
	for name, number := range numbers {
		for i := range c.shards {
			id := store.NewShardID(number, i)
			m, err := shard.NewMachine(id, st.State(name), fatal)
			if err != nil {
				c.tb.Fatalf("%s: %s/%d: %v", n.Name, name, i, err)
			}
			if m.Meta().Base == 0 {
				continue // no replica here, or the service has fewer shards
			}
			hash, err := store.Hash(st.State(name), id)
			if err != nil {
				c.tb.Fatalf("%s: %s/%d: %v", n.Name, name, i, err)
			}
			key := fmt.Sprintf("%s/%d", name, i)
			a.replicas[key] = append(a.replicas[key], replicaData{n.Name, m.Meta().Base, hash})
			c.events(a, n, name, i, m)
		}
	}
}

// events checks a replica's event log for gaps, and records the comments created in it.
func (c *Cluster) events(a *Audit, n *Node, name string, index int, m *shard.Machine) {
	c.tb.Helper()
	at := shard.Cursor{Epoch: m.Meta().Epoch, Seq: m.Meta().First - 1}
	for at.Seq < m.Meta().Head {
		evs, upto, err := m.Feed().Poll(c.tb.Context(), shard.Consumer{Service: "audit"}, at, 0, 0)
		if err != nil {
			c.tb.Fatalf("%s: %s/%d after %d of %d: %v", n.Name, name, index, at.Seq, m.Meta().Head, err)
		}
		for _, ev := range evs {
			if ev.Seq != at.Seq+1 {
				a.fault("%s: %s/%d: event %d follows event %d", n.Name, name, index, ev.Seq, at.Seq)
			}
			at.Seq = ev.Seq
			if made, ok := ev.Data.(*domain.CommentCreated); ok {
				a.created(ev.Subject, made)
			}
		}
		at = upto
	}
}

func (a *Audit) created(id domain.ID, made *domain.CommentCreated) {
	a.Created[id]++
	if other, ok := a.texts[made.Comment.Text]; ok && other != id {
		a.fault("%q was created as %v and as %v", made.Comment.Text, other, id)
	}
	a.texts[made.Comment.Text] = id
}

// Has fails the test unless every acknowledged comment of the load is in the event logs.
func (a *Audit) Has(l *Load) {
	l.c.tb.Helper()
	l.mu.Lock()
	defer l.mu.Unlock()
	missing := 0
	for key, m := range l.acked {
		if id, err := domain.ParseID(m.id); err != nil || a.Created[id] == 0 {
			missing++
			if missing < 10 {
				l.c.tb.Errorf("the acknowledged comment %s (%s) is in no event log", m.id, key)
			}
		}
	}
	if missing > 0 {
		l.c.tb.Errorf("%d of %d acknowledged comments are missing", missing, len(l.acked))
	}
}

// record is the identity stored in a data directory's cluster.json.
type record struct {
	Cluster     string `json:"cluster"`
	Node        string `json:"node"`
	Incarnation uint64 `json:"incarnation"`
	Control     string `json:"control"`
}

// Record reads the cluster and node identity from the node's data directory.
func (n *Node) Record() (r record) {
	n.tb.Helper()
	b, err := os.ReadFile(filepath.Join(n.Dir, "cluster.json"))
	if err == nil {
		err = json.Unmarshal(b, &r)
	}
	if err != nil {
		n.tb.Fatal(err)
	}
	return r
}
