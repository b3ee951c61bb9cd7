//go:build chaos

package cluster

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/manual"
	"ticketing/test/testutil/seaweedfs"
)

// TestGrowth follows the manual from one node to five, through a recovery, and on to five replicas. Images, email,
// backups and a script must work after every step.
func TestGrowth(t *testing.T) {
	parallel(t)
	s := startGrowingSite(t)
	s.check("on one node")
	l := s.NewLoad("growth")

	s.convert()
	s.check("on three nodes")
	l.during(t, 4, s.anyLive, s.restartEach)
	s.check("after a rolling restart of three nodes")

	l.during(t, 4, s.anyLive, func() { s.addNodes("n4", "n5") })
	s.check("on five nodes")
	l.Finish(t)
	for _, n := range s.Nodes() {
		s.WaitLevel(n)
	}

	s.loseTwoAndRecover()
	l.Verify(t, s.Node("n1"))
	s.check("after the recovery")
	s.addNodes("n2", "n3", "n4", "n5")

	l.during(t, 4, s.anyLive, func() { s.run(manual.Steps(t, "clusters.md", "Choose the cluster size", 1)[0]) })
	s.check("with five replicas")
	l.during(t, 4, s.anyLive, s.restartEach)
	s.check("after a rolling restart of five nodes")
	assert.Contains(t, "the status", s.run("ticketing cluster status"), "tolerated right now: 2")

	l.during(t, 4, s.anyLive, func() {
		s.Node("n2").Kill()
		s.Node("n4").Kill()
		at := time.Now()
		s.until("every shard takes writes without two nodes", func() bool { return l.everyShard(at) })
	})
	s.check("without two of five nodes")
	l.Finish(t)
	l.Verify(t, s.Live()...)
}

// convert turns the single node into a cluster of three. That needs a bucket for its images.
func (s *growingSite) convert() {
	n1 := s.Node("n1")
	steps := manual.Steps(s.t, "clusters.md", "Convert a single node to a cluster", 3)
	convert := steps[0] + " --config node.yaml"
	if out, err := s.try(convert); err == nil || !strings.Contains(out, "bucket") {
		s.t.Fatalf("a conversion with images and no bucket: %v: %s", err, out)
	}

	s.run("echo '  bucket: " + seaweedfs.Bucket + "' >> node.yaml")
	s.run(convert)
	n1.Stop()
	n1.config = filepath.Join(s.dir, "keys", "n1.yaml")
	s.start("n1")
	s.run(steps[1])
	s.check("after the conversion")

	s.run(steps[2])
	s.start("n2", "n3")
	s.run(steps[1])
}

// addNodes adds each node as the manual adds n2.
func (s *growingSite) addNodes(names ...string) {
	steps := manual.Steps(s.t, "clusters.md", "Run three nodes on three machines", 3)
	lines := strings.Split(steps[0], "\n")
	add := lines[slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, "cluster add n2") })]
	for _, name := range names {
		s.run(strings.NewReplacer("n2", name, "10.0.0.2", "10.0.0."+name[1:]).Replace(add))
	}
	s.start(names...)
	s.run(steps[2])
	s.WaitSettled()
}

// loseTwoAndRecover checks that any three of the five nodes have every shard, and then recovers from n1, n2 and n3.
func (s *growingSite) loseTwoAndRecover() {
	for _, n := range s.Nodes() {
		n.Kill()
	}
	nodes := s.Nodes()
	for i, first := range nodes {
		for _, second := range nodes[i+1:] {
			left := slices.DeleteFunc(s.Nodes(), func(n *Node) bool { return n == first || n == second })
			for _, shard := range left[0].survey(s.t, "--with", left[1].Dir, "--with", left[2].Dir).Shards {
				if !shard.Here {
					s.t.Errorf("without %s and %s, %s/%d is missing", first.Name, second.Name, shard.Service, shard.Shard)
				}
			}
		}
	}

	s.run("rm -r data-n4 data-n5; cp keys/n1.yaml .")
	if out, err := s.try("ticketing cluster recover --config n1.yaml --unsafe"); err == nil {
		s.t.Fatalf("n1 has every shard, so the test proves nothing: %s", out)
	}
	steps := manual.Steps(s.t, "troubleshooting.md", "Recover from a permanent loss of quorum", 3)
	s.run(steps[0])
	assert.Contains(s.t, "the dry run", s.run(steps[1]), "0 are missing")
	recovery, _, _ := strings.Cut(steps[2], "ticketing serve")
	s.run(recovery)
	s.start("n1")
	s.WaitSettled()

	for _, n := range nodes[1:] {
		if err := os.RemoveAll(n.Dir); err != nil {
			s.t.Fatal(err)
		}
		s.run("rm " + n.config)
	}
}
