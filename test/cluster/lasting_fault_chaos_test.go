//go:build chaos

package cluster

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"
)

// closePort drops the packets that arrive for a node's cluster port, as a wrong firewall rule does.
func closePort(node string) func(*Cluster) *Node {
	return func(c *Cluster) *Node {
		c.Net.spaces.drop(node, "input", "tcp dport 7400")
		return c.Node(node)
	}
}

// dropLargePackets loses a node's large packets in both directions, as a tunnel with a wrong MTU does.
func dropLargePackets(node string) func(*Cluster) *Node {
	return func(c *Cluster) *Node {
		c.Net.spaces.drop(node, "input", "meta length > 1400")
		c.Net.spaces.drop(node, "output", "meta length > 1400")
		return c.Node(node)
	}
}

// loseOneWay drops the packets from one node to another, and passes those in the other direction.
func loseOneWay(from, to string) func(*Cluster) *Node {
	return func(c *Cluster) *Node {
		c.Net.Set(from, to, Hold)
		return c.Node(max(from, to))
	}
}

// TestLastingFaults needs root. The first node leads the control service, so the cases with n1 also cut off placement.
// They do not run in parallel with other tests, because they have a time limit.
func TestLastingFaults(t *testing.T) {
	for _, tc := range []struct {
		name    string
		nodes   int
		inject  func(*Cluster) *Node
		drained string
	}{
		{"closed port", 3, closePort("n3"), ""},
		{"closed port of the control leader", 3, closePort("n1"), ""},
		{"link between n1 and n2", 3, breakLink("n1", "n2"), ""},
		{"link between n1 and n3", 3, breakLink("n1", "n3"), ""},
		{"link between n2 and n3", 3, breakLink("n2", "n3"), ""},
		{"link beside a drained node", 3, breakLink("n1", "n3"), "n2"},
		{"one-way loss", 3, loseOneWay("n3", "n2"), ""},
		{"large packets", 3, dropLargePackets("n3"), ""},
		{"large packets of the control leader", 3, dropLargePackets("n1"), ""},
		{"closed port among five nodes", 5, closePort("n2"), ""},
		{"link among five nodes", 5, breakLink("n2", "n4"), ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			address := freeAddress(t)
			c := Start(t, Options{Nodes: tc.nodes, Shards: 4, Spaces: true, Config: fmt.Sprintf("hosts: %q\n", address)})
			c.survive(t, lastingFault{inject: tc.inject, front: c.haproxy(address), drained: tc.drained, timed: true})
		})
	}
}

// No single outage of this link lasts long enough to make a node yield.
func TestClusterWorksAroundAFlappingLink(t *testing.T) {
	parallel(t)
	c := Start(t, Options{})
	ctx, cancel := context.WithCancel(t.Context())
	var flapping sync.WaitGroup
	stop := func() {
		cancel()
		flapping.Wait()
	}
	defer stop()

	inject := func(c *Cluster) *Node {
		flapping.Go(func() {
			tick := time.Tick(5 * time.Second)
			for ctx.Err() == nil {
				c.Net.Split(Hold, []string{"n2"}, []string{"n3"})
				<-tick
				c.Net.Heal()
				<-tick
			}
		})
		return c.Node("n3")
	}
	c.survive(t, lastingFault{inject: inject, stop: stop})
}

// A restarted node whose port is closed sends reports, but replicates nothing. A rolling restart must stop there.
func TestWaitRefusesANodeThatReplicatesNothing(t *testing.T) {
	parallel(t)
	c := Start(t, Options{Spaces: true})
	first, last := c.Node("n1"), c.Node("n3")
	last.Stop()
	stopped := time.Now()
	c.Net.spaces.drop(last.Name, "input", "tcp dport 7400")
	last.Start()

	reporting := time.Now()
	c.until("its reports have arrived for a while", func() bool {
		s := c.statusAt(first)
		if len(s.Nodes) == 0 || s.Nodes[2].StartedAt.Before(stopped) {
			reporting = time.Now()
		} else if len(s.Faults) == 0 {
			t.Fatalf("the status is green:\n%s", describe(s))
		}
		return time.Since(reporting) > stableFor
	})
	c.awaitRedStatus([]*Node{first}, last)

	c.Net.Heal()
	c.WaitLevel(last)
}

// haproxy runs the example's config in front of all nodes. It reaches them through their relays, and without TLS.
func (c *Cluster) haproxy(address string) *Node {
	example, err := os.ReadFile("../../deploy/proxy/haproxy.cfg")
	if err != nil {
		c.tb.Fatal(err)
	}

	var servers []string
	for _, n := range c.Nodes() {
		socket, _ := detours.Load(strings.TrimPrefix(n.URL, "http://"))
		servers = append(servers, "server "+n.Name+" unix@"+socket.(string))
	}

	config := regexp.MustCompile(` ssl .*`).ReplaceAllString(string(example), "")
	config = strings.NewReplacer("bind :443", "bind "+address,
		"server n1 127.0.0.1:8443", strings.Join(servers, "\n")).Replace(config)
	file := filepath.Join(c.dir, "haproxy.cfg")
	if err := os.WriteFile(file, []byte(config), 0o600); err != nil {
		c.tb.Fatal(err)
	}

	cmd := exec.CommandContext(c.tb.Context(), "haproxy", "-q", "-f", file)
	if err := cmd.Start(); err != nil {
		c.tb.Fatal(err)
	}
	c.tb.Cleanup(func() { _ = cmd.Wait() })

	front := &Node{Name: "haproxy", URL: "http://" + address, tb: c.tb}
	c.until("HAProxy responds", front.Ready)
	return front
}
