package node

import (
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"ticketing/config"
	"ticketing/runtime/peer"
	"ticketing/test/testutil/assert"
)

// A node is away while everything that can be deleted is deleted, and until the events have been trimmed.
func TestReturningNodeHasItsPeersReadModel(t *testing.T) {
	t.Parallel()
	ca, err := peer.NewAuthority("testcluster", time.Now())
	if err != nil {
		t.Fatal(err)
	}

	var clock retentionClock
	opts := quietOptions(t, nil)
	opts.Now = clock.now
	n1 := lastingMember(t, ca, "n1", nil, opts)
	n2 := lastingMember(t, ca, "n2", n1, opts)
	away := lastingMember(t, ca, "n3", n1, opts)
	eventually(t, "every shard has three voters", func() bool { return allVote(n1) })

	s := newDeletionScenario(t, n1)
	deleteAll := s.prepare()
	waitIdle(t, away)
	closeNode(t, away)
	folder := filepath.Join(away.cfg.Data, queryFolder())
	outdated := filepath.Join(t.TempDir(), "outdated")
	s.must(os.CopyFS(outdated, os.DirFS(folder)))

	deleteAll()
	waitIdle(t, n1, n2)
	clock.passRetention(t, n1, n2)
	for _, g := range slices.Concat(n1.replicas(), n2.replicas()) { // or the Raft logs would deliver the events again
		s.must(g.replica.Purge())
		s.must(g.replica.Purge())
	}

	refuse := func(conn net.Conn, _ string, _ []byte) {
		_, _ = conn.Write([]byte{copyRefused})
		_ = conn.Close()
	}
	for _, tc := range []struct {
		name   string
		send   func(net.Conn, string, []byte)
		copies int
	}{
		{"from a peer", n1.sendCopy, 1},
		{"from the shards", refuse, 0},
	} {
		t.Run(tc.name, func(t *testing.T) {
			n1.peers.Handle(copyPurpose, tc.send)
			n2.peers.Handle(copyPurpose, tc.send)
			s.must(os.RemoveAll(folder))
			s.must(os.CopyFS(folder, os.DirFS(outdated)))

			var log notes
			opts.Log = slog.New(slog.NewTextHandler(&log, nil))
			n3, err := Open(t.Context(), away.cfg, opts)
			if err != nil {
				t.Fatal(err)
			}
			defer closeNode(t, n3)

			eventually(t, "the node is ready", func() bool { ready, _ := n3.Ready(); return ready })
			got, want := settledReadModels(t, n3, n1)
			assertSameReadModel(t, got, want)
			assert.Equal(t, "transfers", log.count("read model transferred"), tc.copies)
		})
	}
}

// lastingMember is memberOf without rate limits, and with a certificate that outlasts the retention of events.
func lastingMember(t *testing.T, ca *peer.Authority, name string, first *Node, opts Options) *Node {
	t.Helper()
	n := memberOf(t, ca, name, first, opts, func(c *config.Config) { c.Limits = 0 })
	closeNode(t, n)
	cert, key, err := ca.Issue(name, 30*24*time.Hour, time.Now())
	if err != nil {
		t.Fatal(err)
	}

	cfg := n.cfg
	cfg.ClusterCert = string(cert)
	cfg.ClusterKey = string(key)
	if n, err = Open(t.Context(), cfg, opts); err != nil {
		t.Fatal(err)
	}
	closeAtEnd(t, n)
	return n
}

// settledReadModels returns the read models of two nodes at the same positions of the event logs.
func settledReadModels(t *testing.T, a, b *Node) (ofA, ofB []string) {
	eventually(t, "the background jobs are done", func() bool {
		waitIdle(t, a, b)
		before := readModelOf(t, b)
		waitIdle(t, a)
		ofA = readModelOf(t, a)
		waitIdle(t, b)
		ofB = readModelOf(t, b)
		return slices.Equal(before, ofB)
	})
	return ofA, ofB
}
