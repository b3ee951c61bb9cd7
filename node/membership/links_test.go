package membership

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"ticketing/test/testutil/assert"
)

// network runs the probe rounds of several nodes in lockstep.
type network struct {
	names []string
	links map[string]*Links
	led   map[string][][]string
	// dials reports whether one node can connect to another.
	dials func(from, to string) bool
	// queued makes all calls time out, as an overload does.
	queued bool
	// started is the start time of each node's process.
	started map[string]time.Time
}

func newNetwork(size int) *network {
	n := &network{links: map[string]*Links{}, led: map[string][][]string{}, dials: without()}
	n.started = map[string]time.Time{}
	for i := range size {
		name := fmt.Sprint("n", i+1)
		n.names = append(n.names, name)
		n.links[name] = &Links{}
	}
	n.run(3)
	return n
}

// without returns a network in which the given directions, such as "n1>n2" or "*>n3", do not work.
func without(directions ...string) func(from, to string) bool {
	return func(from, to string) bool {
		return !slices.ContainsFunc(directions, func(d string) bool {
			return d == from+">"+to || d == "*>"+to || d == from+">*"
		})
	}
}

// run runs probe rounds, and returns the nodes that were half connected in any of them.
func (n *network) run(rounds int) (half []string) {
	for range rounds {
		for _, name := range n.names {
			l := n.links[name]
			probes := l.BeginRound(name, n.names)
			l.Decide(n.led[name])
			if l.Report().HalfConnected && !slices.Contains(half, name) {
				half = append(half, name)
			}

			for _, p := range probes {
				if p.Dial && n.dials(name, p.Node) {
					l.DialSucceeded(p.Node, n.links[p.Node].Report())
				}
				if p.Call && !n.queued && n.dials(name, p.Node) && n.dials(p.Node, name) {
					l.CallSucceeded(p.Node, n.started[p.Node], n.links[p.Node].Report())
				}
			}
		}
	}
	slices.Sort(half)
	return half
}

func TestWhichNodesYield(t *testing.T) {
	for _, tc := range []struct {
		name   string
		nodes  int
		broken []string
		want   []string
	}{
		{"no fault", 3, nil, nil},
		{"a dead node", 3, []string{"*>n1", "n1>*"}, nil},
		{"two dead nodes", 3, []string{"*>n1", "n1>*", "*>n2", "n2>*"}, nil},
		{"a closed port", 3, []string{"*>n1"}, []string{"n1"}},
		{"a broken link", 3, []string{"n1>n2", "n2>n1"}, []string{"n2"}},
		{"a port that is closed to one node", 3, []string{"n3>n1"}, []string{"n3"}},
		{"no majority would remain", 3, []string{"*>n3", "n3>*", "n1>n2"}, nil},
		{"two nodes", 2, []string{"*>n2"}, nil},
		{"a node with two broken links", 5, []string{"n1>n2", "n2>n1", "n1>n3", "n3>n1"}, []string{"n1"}},
		{"two separate links", 5, []string{"n1>n2", "n2>n1", "n3>n4", "n4>n3"}, []string{"n2", "n4"}},
		{"a broken link beside a dead node", 5, []string{"*>n5", "n5>*", "n1>n2", "n2>n1"}, []string{"n2"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			n := newNetwork(tc.nodes)
			n.dials = without(tc.broken...)
			assert.Equal(t, "the nodes that yield within nine rounds", n.run(9), tc.want)
			assert.Equal(t, "those that yield later", n.run(100), tc.want)

			n.dials = without()
			for _, node := range n.run(100) {
				if !slices.Contains(tc.want, node) {
					t.Errorf("%s yields when the fault ends", node)
				}
			}
			assert.Equal(t, "those that yield afterward", n.run(1), nil)
		})
	}
}

func TestOverloadMakesNoNodeYield(t *testing.T) {
	n := newNetwork(3)
	n.led["n1"] = [][]string{n.names}
	n.queued = true
	assert.Equal(t, "the nodes that yield", n.run(100), nil)
}

func TestLeaderThatOnlyHeartbeatsReachYields(t *testing.T) {
	n := newNetwork(3)
	n.led["n1"] = [][]string{n.names}
	n.dials = without("*>n1", "n1>*")
	assert.Equal(t, "the nodes that yield", n.run(9), []string{"n1"})

	n.led["n1"] = nil
	n.run(2 * recoveryRounds)
	assert.Equal(t, "half connected without a leadership", n.links["n1"].Report().HalfConnected, true)
}

func TestFlappingLinkDelaysTheRecovery(t *testing.T) {
	n := newNetwork(3)
	for range 3 {
		n.dials = without("n2>n3", "n3>n2")
		n.run(9)
		n.dials = without()
		n.run(recoveryRounds - 1)
		assert.Equal(t, "recovering", n.links["n3"].Report().Recovering, true)
	}

	n.run(5)
	assert.Equal(t, "recovering after a quiet period", n.links["n3"].Report().Recovering, false)
}

// interrupt breaks the given directions for five rounds, which is too short to make a node yield, and then restores
// them for some rounds. It returns the nodes that were half connected meanwhile.
func (n *network) interrupt(restored int, directions ...string) (half []string) {
	n.dials = without(directions...)
	half = n.run(5)
	n.dials = without()
	half = append(half, n.run(restored)...)
	slices.Sort(half)
	return slices.Compact(half)
}

func TestRepeatedInterruptionsCountAsABrokenLink(t *testing.T) {
	for _, tc := range []struct {
		name       string
		directions []string
		want       string
	}{
		{"one link", []string{"n1>n2", "n2>n1"}, "n2"},
		{"all links of a node", []string{"*>n1", "n1>*"}, "n1"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			n := newNetwork(3)
			for range flappingAfter - 1 {
				assert.Equal(t, "the nodes that yield at first", n.interrupt(5, tc.directions...), nil)
			}
			for range 10 {
				assert.Equal(t, "those that yield later", n.interrupt(5, tc.directions...), []string{tc.want})
			}

			n.run(steadyAfter + recoveryRounds + 5)
			report := n.links[tc.want].Report()
			assert.Equal(t, "still avoided", report.HalfConnected || report.Recovering, false)
			assert.Equal(t, "the broken links", report.Broken, nil)
		})
	}
}

func TestRareInterruptionsMakeNoNodeYield(t *testing.T) {
	n := newNetwork(3)
	for range 10 {
		assert.Equal(t, "the nodes that yield", n.interrupt(steadyAfter+2, "n1>n2", "n2>n1"), nil)
	}
}

func TestRestartsAreNotAFlappingLink(t *testing.T) {
	n := newNetwork(3)
	for range 10 {
		n.dials = without("*>n1", "n1>*")
		assert.Equal(t, "the nodes that yield while n1 is down", n.run(5), nil)

		n.links["n1"] = &Links{}
		n.started["n1"] = n.started["n1"].Add(time.Minute)
		n.dials = without()
		assert.Equal(t, "those that yield after its restart", n.run(5), nil)
	}
}
