package placement

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

func (c *cluster) setLinks(node string, links domain.LinkReport) {
	r := c.reports[node]
	r.Links = links
	c.reports[node] = r
}

func TestClosedPortIsNamed(t *testing.T) {
	c := scene(t, "n1 up", "n2 up", "n3 up", "control/0 9: n1* n2 n3")
	c.setLinks("n1", domain.LinkReport{Working: []string{"n2"}, Broken: []string{"n3"}})
	c.setLinks("n2", domain.LinkReport{Working: []string{"n1"}, Broken: []string{"n3"}})
	c.setLinks("n3", domain.LinkReport{Working: []string{"n1", "n2"}, HalfConnected: true})

	assert.Equal(t, "the faults", Status(c.m, c.heard(), time.Hour).Faults, []string{
		"Node n3 is running, but n1 and n2 cannot connect to it at n3:7000. Check the firewall for that port, and " +
			"the network between these nodes.",
		"Node n3 is half connected, so other nodes lead its shards.",
	})
}

func TestNodeBehindABrokenLinkIsNotCalledDown(t *testing.T) {
	c := scene(t, "n1 up", "n2 up", "n3 up silent", "control/0 9: n1* n2 n3!")
	c.setLinks("n1", domain.LinkReport{Working: []string{"n2"}, Broken: []string{"n3"}})
	c.setLinks("n2", domain.LinkReport{Working: []string{"n1", "n3"}})

	assert.Equal(t, "the faults", Status(c.m, c.heard(), time.Hour).Faults, []string{
		"Node n3 is running, but n1 cannot connect to it at n3:7000. Check the firewall for that port, and the " +
			"network between these nodes.",
	})
}

func TestVoterWithoutProgressIsAFault(t *testing.T) {
	c := scene(t, "n1 up", "n2 up", "n3 up", "control/0 9: n1* n2 n3", "posts/0 9: n1* n2@2 n3")
	c.reports["n3"].Groups[0].Leader = ""
	heard := c.heard()
	heard["n2"] = ReceivedReport{Report: c.reports["n2"], Alive: true, Behind: map[string]bool{"posts/0": true}}

	assert.Equal(t, "the faults", Status(c.m, heard, time.Hour).Faults, []string{
		"Node n2 is more than 10s behind in 1 of its shards. If this lasts, check its load, its disk and the " +
			"network to n2:7000.",
		"Node n3 hears from no leader in 1 of its shards. If this lasts, check that the other nodes can connect to " +
			"n3:7000.",
	})
}

func TestRecoveringNodeGetsNoLeadership(t *testing.T) {
	c := scene(t, "n1 up", "n2 up", "posts/0 9: n1* n2", "posts/1 9: n1* n2")
	c.m.Replication = 2
	assert.Equal(t, "the plan for a healthy node", c.plan(), []string{"transfer leader posts/0 n2"})

	c.setLinks("n2", domain.LinkReport{Recovering: true})
	assert.Equal(t, "the plan for a recovering node", c.plan(), nil)
}

func TestDrainedNodeKeepsWhatAHalfConnectedOneWouldResign(t *testing.T) {
	c := scene(t, "n1 draining", "n2 up", "posts/0 9: n1* n2")
	c.m.Replication = 2
	assert.Equal(t, "the plan for a healthy node", c.plan(), []string{"transfer leader posts/0 n2"})

	c.setLinks("n2", domain.LinkReport{HalfConnected: true})
	assert.Equal(t, "the plan for a half-connected node", c.plan(), nil)
}
