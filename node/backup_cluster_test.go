package node

import (
	"log/slog"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/config"
	"ticketing/internal/freeport"
	"ticketing/runtime/peer"
	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/ramdir"
	"ticketing/test/testutil/shortrun"
)

// member opens a cluster node on loopback, with its own data directory.
func member(t *testing.T, ca *peer.Authority, name string, first *Node, log *slog.Logger) *Node {
	t.Helper()
	opts := quietOptions(t, nil)
	opts.Log = log
	return memberOf(t, ca, name, first, opts)
}

// memberOf is member with its own options and settings.
func memberOf(t *testing.T, ca *peer.Authority, name string, first *Node, opts Options, configure ...func(*config.Config)) *Node {
	t.Helper()
	racerun.Skip(t, "proto.actor sets gRPC's global logger whenever a node starts to listen")
	shortrun.Skip(t, "starts a cluster, which uses real clocks")

	address, err := freeport.Address()
	if err != nil {
		t.Fatal(err)
	}
	cfg := smallConfig(2)
	cfg.Data, cfg.NodeID, cfg.ClusterListen = filepath.Join(ramdir.New(t), name), name, address
	cfg.Hosts = []string{"localhost"}
	cfg.WebhooksAllow = []string{"127.0.0.1/32"}
	cfg.ModelsAllow = cfg.WebhooksAllow
	cfg.OIDCAllow = cfg.WebhooksAllow
	for _, change := range configure {
		change(&cfg)
	}
	cert, key, err := ca.Issue(name, time.Hour, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	authority, _ := ca.PEM()
	cfg.ClusterCA, cfg.ClusterCert, cfg.ClusterKey = string(authority), string(cert), string(key)
	if first != nil {
		cfg.Dev, cfg.ClusterJoin = false, []string{first.cfg.ClusterListen}
		if cfg.ClusterToken, err = ca.Token(name, time.Hour, time.Now()); err != nil {
			t.Fatal(err)
		}
	}
	if first == nil {
		if _, err := InitCluster(cfg, ca.Cluster(), slog.New(slog.DiscardHandler), func(err error) { t.Error(err) }); err != nil {
			t.Fatal(err)
		}
	}
	n, err := Open(t.Context(), cfg, opts)
	if err != nil {
		t.Fatal(err)
	}
	closeAtEnd(t, n)
	return n
}

// three opens a cluster of three nodes. It returns when all of them vote in every shard, so a test may stop any.
func three(t *testing.T) []*Node {
	t.Helper()
	ca, err := peer.NewAuthority("testcluster", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	quiet := slog.New(slog.DiscardHandler)
	first := member(t, ca, "n1", nil, quiet)
	nodes := []*Node{first, member(t, ca, "n2", first, quiet), member(t, ca, "n3", first, quiet)}
	eventually(t, "every shard has three voters", func() bool { return allVote(first) })
	return nodes
}

// A node that leads only some of the shards, and follows others, takes a backup while another node accepts writes.
func TestBackupOfCluster(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	first := nodes[0]
	eventually(t, "several nodes lead something", func() bool {
		leads := map[string]bool{}
		m, _ := first.members.Current()
		for _, p := range m.Placements {
			if node := first.sys.Shard(p.Service, p.Shard).Leader(); node != "" {
				leads[node] = true
			}
		}
		return len(leads) > 1
	})
	w := newBackupFixture(t, nodes[1])
	stop := w.busy(21)
	eventually(t, "people write", func() bool { acked, _ := w.written(); return len(acked) > 100 })
	acked, keyed := w.written()
	path := filepath.Join(t.TempDir(), "b.tar.zst")
	v := newVisitor(t, nodes[2], w.users)
	v.backup(path, "")
	stop()

	fs := vfs.NewMem()
	out, err := Restore(t.Context(), smallConfig(0), path, Restoration{}, quietOptions(t, fs))
	if err != nil || out.Backup.Cluster != "testcluster" {
		t.Fatalf("%+v, %v", out, err)
	}
	n := openShards(t, fs, 0)
	settled(t, n, w.users, acked, keyed)
	newVisitor(t, n, w.users).post(rand.New(rand.NewPCG(22, 22)))
}
