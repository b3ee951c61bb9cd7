package cluster

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/runtime/store"
	"ticketing/test/testutil/assert"
)

// A replica of any service that was altered offline is found, and the documented remedy repairs it.
func TestVerifyFindsAlteredReplicas(t *testing.T) {
	parallel(t)
	c := Start(t, Options{Shards: shards})
	via, odd := c.Node("n1"), c.Node("n3")
	l := c.NewLoad("verify")
	l.during(t, 8, func() *Node { return via }, func() {
		for _, n := range c.Nodes() {
			c.wantConsistent(t, n)
		}
	})
	l.Finish(t)

	groups := c.WaitSettled().Groups
	odd.Stop()
	c.wantVerifyFailure(t, via, "n3 could not be checked", "is incomplete")

	want := []string{"Drain n3", fmt.Sprintf("the replicas of %d shards differ", len(numbers))}
	for _, g := range groups {
		if _, known := numbers[g.Service]; !known {
			t.Fatalf("audit.go omits the service %s", g.Service)
		}
		want = append(want, g.Service+"/0: the data on n3 differs")
	}
	c.alterFirstShards(t, odd)
	odd.Start()
	odd.WaitReady()
	c.WaitSettled()
	c.wantVerifyFailure(t, via, want...)
	c.wantVerifyFailure(t, odd, want...)

	if out, err := c.command(via, "cluster", "drain", odd.Name, "--wait"); err != nil {
		t.Fatal(out, err)
	}
	odd.Stop()
	odd.Erase()
	odd.Start()
	odd.WaitReady()
	c.WaitSettled()
	c.wantConsistent(t, via)
	c.Audit().Has(l)
}

// No stage of a rolling upgrade raises an alarm.
func TestVerifyDuringUpgrade(t *testing.T) {
	parallel(t)
	c := Start(t, Options{Shards: shards, Program: Previous(t)})
	l := c.NewLoad("mixed")
	l.during(t, 4, c.watchReady(t), func() {
		for _, n := range c.Nodes() {
			c.exchange(t, n, "")
			out, err := c.command(n, "cluster", "verify")
			t.Log(out)
			if err != nil {
				t.Errorf("after the upgrade of %s: %v", n.Name, err)
			}
		}
		c.raiseFormat(t, http.StatusOK)
		c.wantConsistent(t, c.Node("n1"))
	})
}

func (c *Cluster) wantConsistent(t *testing.T, via *Node) {
	t.Helper()
	out, err := c.command(via, "cluster", "verify")
	if err != nil {
		t.Fatal(out, err)
	}
	assert.Contains(t, "the output", out, "[1/", "found no difference")
}

func (c *Cluster) wantVerifyFailure(t *testing.T, via *Node, texts ...string) {
	t.Helper()
	out, err := c.command(via, "cluster", "verify")
	if err == nil {
		t.Error("cluster verify succeeded")
	}
	assert.Contains(t, "the output", out, texts...)
}

// alterFirstShards adds a record that nothing reads to the first shard of each service on a stopped node.
func (c *Cluster) alterFirstShards(t *testing.T, n *Node) {
	t.Helper()
	st := c.openStore(n, func(err error) { t.Error(err) })
	defer st.Close()
	for service, number := range numbers {
		key := store.StateKey(store.NewShardID(number, 0), store.KindDedupe, []byte("\x01never requested."))
		if err := st.State(service).Set(key, make([]byte, 8), pebble.NoSync); err != nil {
			t.Fatal(err)
		}
		if err := st.FlushState(service); err != nil {
			t.Fatal(err)
		}
	}
}
