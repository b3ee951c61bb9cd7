package membership

import (
	"slices"
	"testing"
	"time"

	"ticketing/test/testutil/assert"
)

const fastSync = 2 * time.Millisecond

// disks adds disks to a network.
type disks struct {
	*network
	syncTime map[string]time.Duration // default fastSync
	idle     map[string]bool          // these nodes sync only to probe
	older    string                   // this node runs a release without disk reports
	probing  map[string]bool
	probes   int
}

func newDisks(size int) *disks {
	d := &disks{
		network:  newNetwork(size),
		syncTime: map[string]time.Duration{},
		idle:     map[string]bool{},
		probing:  map[string]bool{},
	}
	d.run(syncSamples)
	return d
}

// run runs probe rounds, and returns the nodes that yielded in any of them.
func (d *disks) run(rounds int) (yielded []string) {
	for range rounds {
		d.network.run(1)
		for _, name := range d.names {
			if name == d.older {
				d.links[name].disk = diskState{}
				continue
			}

			d.decide(name)
			if d.links[name].DiskReport().Yielding && !slices.Contains(yielded, name) {
				yielded = append(yielded, name)
			}
		}
		d.exchangeReports()
	}
	slices.Sort(yielded)
	return yielded
}

func (d *disks) decide(name string) {
	var sample time.Duration
	if !d.idle[name] || d.probing[name] {
		sample = max(d.syncTime[name], fastSync)
	}

	d.probing[name] = d.links[name].DecideDisk(sample)
	if d.probing[name] {
		d.probes++
	}
}

func (d *disks) exchangeReports() {
	for _, from := range d.names {
		for _, to := range d.names {
			if d.dials(from, to) && d.dials(to, from) {
				d.links[from].DiskReported(to, d.links[to].DiskReport())
			}
		}
	}
}

func (d *disks) set(syncTime time.Duration, nodes ...string) {
	for _, node := range nodes {
		d.syncTime[node] = syncTime
	}
}

func (d *disks) slow() (nodes []string) {
	for _, name := range d.names {
		if d.links[name].DiskReport().Slow {
			nodes = append(nodes, name)
		}
	}
	return nodes
}

func (d *disks) wait(node string) time.Duration { return d.links[node].DiskReport().Wait }

// detectionRounds is how long a slow disk takes to make its node yield.
const detectionRounds = syncSamples/2 + slowAfter

func TestWhichDisksYield(t *testing.T) {
	type times = map[string]time.Duration
	const ms = time.Millisecond
	n3 := []string{"n3"}

	for _, tc := range []struct {
		name           string
		nodes          int
		syncTime       times
		broken         []string
		older          string
		slow, yielding []string
	}{
		{name: "one slow disk", nodes: 3, syncTime: times{"n3": 500 * ms}, slow: n3, yielding: n3},
		{name: "slower but fast enough", nodes: 3, syncTime: times{"n3": 90 * ms}},
		{name: "all are slow", nodes: 3, syncTime: times{"n1": 400 * ms, "n2": 500 * ms, "n3": 1500 * ms}},
		{
			name:     "far slower than slow peers",
			nodes:    3,
			syncTime: times{"n1": 200 * ms, "n2": 200 * ms, "n3": 3000 * ms},
			slow:     n3,
			yielding: n3,
		},
		{name: "two of three", nodes: 3, syncTime: times{"n2": 500 * ms, "n3": 500 * ms}, slow: []string{"n2", "n3"}},
		{
			name:     "two of five",
			nodes:    5,
			syncTime: times{"n2": 500 * ms, "n3": 3000 * ms},
			slow:     []string{"n2", "n3"},
			yielding: []string{"n2", "n3"},
		},
		{name: "one node", nodes: 1, syncTime: times{"n1": 500 * ms}},
		{name: "one of two", nodes: 2, syncTime: times{"n2": 500 * ms}, slow: []string{"n2"}},
		{name: "a dead peer", nodes: 3, syncTime: times{"n3": 500 * ms}, broken: []string{"*>n1", "n1>*"}, slow: n3},
		{name: "a half-connected peer", nodes: 3, syncTime: times{"n3": 500 * ms}, broken: []string{"n1>n2"}, slow: n3},
		{name: "an older release", nodes: 5, syncTime: times{"n3": 500 * ms}, older: "n1", slow: n3},
	} {
		t.Run(tc.name, func(t *testing.T) {
			d := newDisks(tc.nodes)
			d.dials = without(tc.broken...)
			d.older = tc.older
			d.run(10)

			d.syncTime = tc.syncTime
			assert.Equal(t, "the nodes that yield in time", d.run(detectionRounds), tc.yielding)
			assert.Equal(t, "those that yield later", d.run(100), tc.yielding)
			assert.Equal(t, "the slow disks", d.slow(), tc.slow)
		})
	}
}

func TestShortStallsMakeNoNodeYield(t *testing.T) {
	d := newDisks(3)
	for range 10 {
		d.set(3*time.Second, "n3")
		assert.Equal(t, "the nodes that yield during a stall", d.run(5), nil)
		d.set(fastSync, "n3")
		assert.Equal(t, "those that yield after it", d.run(10), nil)
	}
}

func TestMostlySlowDiskYields(t *testing.T) {
	d := newDisks(3)
	for range 4 {
		d.set(time.Second, "n3")
		d.run(7)
		d.set(fastSync, "n3")
		d.run(3)
	}
	assert.Equal(t, "has yielded", d.wait("n3") > 0, true)
}

func TestIdlePeersMeasureTheirDisksBeforeANodeYields(t *testing.T) {
	d := newDisks(3)
	d.idle = map[string]bool{"n1": true, "n2": true}
	d.set(time.Second, d.names...)
	assert.Equal(t, "the nodes that yield", d.run(100), nil)
}

func TestIdleClusterDoesNotProbe(t *testing.T) {
	for _, syncTime := range []time.Duration{fastSync, time.Second} {
		d := newDisks(3)
		d.set(syncTime, d.names...)
		d.run(10)

		d.idle = map[string]bool{"n1": true, "n2": true, "n3": true}
		d.probes = 0
		d.run(100)
		assert.Equal(t, "the number of probes", d.probes, 0)
	}
}

func TestIdleNodeReturnsOnlyWhenItsDiskRecovers(t *testing.T) {
	d := newDisks(3)
	d.set(500*time.Millisecond, "n3")
	d.run(detectionRounds)
	d.idle = map[string]bool{"n1": true, "n2": true, "n3": true}

	for _, syncTime := range []time.Duration{500 * time.Millisecond, slowSync * 3 / 4} {
		d.set(syncTime, "n3")
		for range 100 {
			assert.Equal(t, "the nodes that yield", d.run(1), []string{"n3"})
		}
	}

	d.set(fastSync, "n3")
	d.run(recoveryRounds)
	assert.Equal(t, "the slow disks", d.slow(), nil)
	assert.Equal(t, "still waits", d.wait("n3") > 0, true)

	d.run(syncSamples)
	assert.Equal(t, "the wait", d.wait("n3"), 0)
	assert.Equal(t, "the nodes that probe", d.probing, map[string]bool{"n1": false, "n2": false, "n3": false})
}

func TestDiskThatIsSlowOnlyUnderLoadWaitsLongerEachTime(t *testing.T) {
	d := newDisks(3)
	relapse := func() float64 {
		d.set(time.Second, "n3")
		d.run(detectionRounds)
		wait := d.wait("n3")
		d.set(fastSync, "n3")
		d.run(int(wait.Seconds()) + syncSamples)
		return wait.Minutes()
	}

	for _, want := range []float64{0.5, 1, 2, 4, 8, 16, 16} {
		assert.Equal(t, "the wait in minutes", relapse(), want)
	}
	d.run(probationRounds)
	assert.Equal(t, "the wait after a quiet period", relapse(), 0.5)
}

func TestYieldedNodeServesAgainWhileAPeerIsDown(t *testing.T) {
	d := newDisks(3)
	d.set(time.Second, "n3")
	d.run(detectionRounds)

	d.dials = without("*>n1", "n1>*")
	d.run(workingFor + 1)
	assert.Equal(t, "the nodes that yield without a majority", d.run(100), nil)
	assert.Equal(t, "placement still avoids the node", d.wait("n3") > 0, true)

	d.dials = without()
	assert.Equal(t, "those that yield when the peer is back", d.run(2), []string{"n3"})
}

func TestSlowNodesDoNotResignToEachOther(t *testing.T) {
	d := newDisks(5)
	d.set(time.Second, "n4", "n5")
	d.run(detectionRounds)
	assert.Equal(t, "the unfit successors", d.links["n4"].Decide(nil), []string{"n5"})
	assert.Equal(t, "resigns to a fast majority", d.links["n4"].MustResign([]string{"n1", "n2", "n4"}), true)
	assert.Equal(t, "resigns without one", d.links["n4"].MustResign([]string{"n1", "n4", "n5"}), false)
}
