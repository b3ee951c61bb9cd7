package placement

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

// The clock that differs from most is named, also if it is that of the node that compares them.
func TestClocks(t *testing.T) {
	at := time.UnixMilli(1_700_000_000_000).UTC()
	for name, tc := range map[string]struct {
		ahead map[string]time.Duration // of the leader's
		want  string
	}{
		"all right": {map[string]time.Duration{"n1": 0, "n2": 300 * time.Millisecond, "n3": -time.Second}, ""},
		"one ahead": {map[string]time.Duration{"n1": 0, "n2": 0, "n3": 10 * time.Minute},
			"The clock of node n3 is 10m0s ahead of the other nodes: the node leads no shards"},
		"the leader's": {map[string]time.Duration{"n1": 0, "n2": time.Hour, "n3": time.Hour},
			"The clock of node n1 is 1h0m0s behind"},
		"one against one": {map[string]time.Duration{"n1": 0, "n2": -time.Hour},
			"The clock of node n1 is 1h0m0s ahead of the other nodes (or their clocks are wrong)"},
		"nobody to compare":  {map[string]time.Duration{"n1": 0}, ""},
		"an older program's": {map[string]time.Duration{"n1": 0, "n2": 0, "n3": time.Duration(-1 << 62)}, ""},
	} {
		c := scene(t, "n1 up", "n2 up", "n3 up", "control/0 9: n1* n2 n3")
		heard := map[string]ReceivedReport{}
		for node, ahead := range tc.ahead {
			r := c.reports[node]
			if r.Clock = at.Add(ahead); ahead < -time.Hour {
				r.Clock = time.Time{}
			}
			heard[node] = ReceivedReport{Report: r, At: at, Alive: true}
		}
		var clocks []string
		for _, f := range Status(c.m, heard, time.Hour).Faults {
			if strings.Contains(f, "clock") {
				clocks = append(clocks, f)
			}
		}
		if got := strings.Join(clocks, "; "); tc.want == "" && got != "" || !strings.HasPrefix(got, tc.want) || len(clocks) > 1 {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
		}
	}
}

// A node whose clock is far off leads nothing as long as another one can; it leads rather than nobody.
func TestWrongClockLeadsNothing(t *testing.T) {
	three := []string{"n1 up", "n2 up", "n3 up"}
	for _, tc := range []struct {
		name  string
		scene []string
		wrong string
		want  string
	}{
		{"it hands over, control too", append(three[:3:3], "control/0 5: n1 n2.1 n3.1*", "posts/0 5: n1* n2.1 n3.1",
			"posts/1 5: n1 n2.1 n3.1*"), "n3", "transfer leader control/0 n2.1; transfer leader posts/1 n2.1"},
		{"it gets nothing", append(three[:3:3], "posts/0 5: n1* n2.1 n3.1", "posts/1 5: n1 n2.1* n3.1",
			"posts/2 5: n1* n2.1 n3.1", "posts/3 5: n1 n2.1* n3.1"), "n3", ""},
		{"nobody else has caught up", append(three[:3:3], "posts/0 5: n1@1 n2.1@1 n3.1*"), "n3", ""},
		{"of two that live one leads", []string{"n1 up", "n2 up", "n3 up silent", "posts/0 5: n1 n2.1* n3.1!"}, "n2",
			"transfer leader posts/0 n1"},
		{"the other one is drained", []string{"n1 draining", "n2 up", "posts/0 5: n1* n2.1"}, "n2",
			"transfer leader posts/0 n2.1"},
	} {
		c := scene(t, tc.scene...)
		c.clocks = map[string]time.Duration{tc.wrong: -ClockLimit}
		if got := strings.Join(c.plan(), "; "); got != tc.want {
			t.Errorf("%s: %q, want %q", tc.name, got, tc.want)
		}
	}
}

// Others lead for a node without room. When too few have any, that is what operators read.
func TestFullDisk(t *testing.T) {
	c := scene(t, "n1 up", "n2 up", "n3 up", "posts/0 5: n1* n2.1 n3.1")
	heard := map[string]ReceivedReport{}
	for i, want := range []string{
		"The disk of node n1 is full: other nodes lead its shards until disk space is freed.",
		"The disk of node n2 is full: the server is read-only until disk space is freed.",
	} {
		node := []string{"n1", "n2"}[i]
		r := c.reports[node]
		r.DiskFull = true
		c.reports[node] = r
		for node, r := range c.reports {
			heard[node] = ReceivedReport{Report: r, At: time.UnixMilli(0), Alive: true}
		}
		if got := Status(c.m, heard, time.Hour).Faults; len(got) != i+1 || got[i] != want {
			t.Errorf("%q", got)
		}
	}
	if got := strings.Join(c.plan(), "; "); got != "transfer leader posts/0 n3.1" {
		t.Errorf("%q", got)
	}
}

// A certificate that nobody renews is told of while its node answers.
func TestLateCertificate(t *testing.T) {
	c := scene(t, "n1 up", "n2 up")
	heard := map[string]ReceivedReport{}
	for node, r := range c.reports {
		r.CertificateError = "the certificate for other nodes expires on 2027-01-03"
		heard[node] = ReceivedReport{Report: r, At: time.UnixMilli(0), Alive: node == "n1"}
	}
	want := "Renew a certificate on node n1: the certificate for other nodes expires on 2027-01-03."
	if got := Status(c.m, heard, time.Hour).Faults; len(got) != 2 || got[1] != want {
		t.Errorf("%q", got)
	}
}

// After the loss of one node an operator reads one line, and not one for each shard.
func TestOneNodeIsOneFault(t *testing.T) {
	c := scene(t, "n1 up", "n2 up", "n3 up silent", "control/0 9: n1* n2 n3!", "posts/0 9: n1* n2 n3!", "posts/1 9: n1 n2* n3!")
	heard := map[string]ReceivedReport{
		"n3": {Report: domain.NodeReport{Node: "n3", Incarnation: 3}, At: time.UnixMilli(0)},
	}
	for node, r := range c.reports {
		heard[node] = ReceivedReport{Report: r, At: time.UnixMilli(0), Alive: true}
	}
	want := "Node n3 has been unreachable since 1970-01-01T00:00:00Z. Shards missing its vote: 3. " +
		"Start it, or run cluster remove --dead if it is permanently lost. " +
		"If it is running, check the firewall and the network's MTU for n3:7000."
	if got := Status(c.m, heard, time.Hour).Faults; len(got) != 1 || got[0] != want {
		t.Errorf("%q", got)
	}
}
