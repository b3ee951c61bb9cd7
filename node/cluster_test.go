package node

import (
	"fmt"
	"log/slog"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/internal/freeport"
	"ticketing/node/rollout"
	"ticketing/runtime/peer"
	"ticketing/runtime/wire"
	"ticketing/test/testutil/cleanup"
)

// A data directory belongs to one cluster and one node. A conflicting config is rejected with the reason.
func TestRecord(t *testing.T) {
	is := clusterRecord{Format: formatVersion, Shards: 4, Cluster: "abc", Node: "n2", Incarnation: 7}
	for _, tc := range []struct {
		name, want string
		cfg        config.Config
		cluster    string
	}{
		{"nothing said", "", config.Config{}, ""},
		{"all said", "", config.Config{Shards: 4, NodeID: "n2"}, "abc"},
		{"other shards", "4 shards", config.Config{Shards: 8}, ""},
		{"another cluster", "the certificate is for cluster xyz", config.Config{}, "xyz"},
		{"another node", "belongs to node n2", config.Config{NodeID: "n3"}, ""},
	} {
		r := is
		changed, err := r.complete(tc.cfg, tc.cluster)
		if changed || tc.want == "" && err != nil || tc.want != "" && (err == nil || !strings.Contains(err.Error(), tc.want)) {
			t.Errorf("%s: %v, %v", tc.name, changed, err)
		}
	}
	old := clusterRecord{Format: formatVersion, Shards: 4} // written by a release without clustering
	if changed, err := old.complete(config.Config{}, ""); !changed || err != nil || old.Node != soleNode || old.Cluster == "" || old.control() != soleNode {
		t.Errorf("%+v, %v, %v", old, changed, err)
	}
	fs := vfs.NewMem()
	if _, found, err := readCluster(fs, ""); found || err != nil {
		t.Errorf("an empty directory: %v, %v", found, err)
	}
	newer := is
	newer.Format++
	if err := writeCluster(fs, "", newer); err != nil {
		t.Fatal(err)
	}
	if _, _, err := readCluster(fs, ""); err == nil || !strings.Contains(err.Error(), "format 2") {
		t.Errorf("a newer format: %v", err)
	}
}

func someMap() domain.ClusterMap {
	return domain.ClusterMap{Version: 5, Cluster: "abc", Format: domain.FirstFormat, Next: 20, Members: []domain.Member{
		{Node: "n1", Incarnation: 1, Address: "h1:7000", State: domain.MemberUp},
		{Node: "n2", Incarnation: 7, Address: "h2:7000", State: domain.MemberDraining},
		{Node: "n3", Incarnation: 9, Address: "h3:7000", State: domain.MemberRemoved},
	}, Placements: []domain.Placement{{Service: "posts", Shard: 0, Replicas: []domain.ReplicaPlace{
		{Node: "n3", ID: "n3.10", Stage: domain.StageLeaving}, {Node: "n2", ID: "n2.8", Stage: domain.StageAdding},
		{Node: "n4", ID: "n4.9", Stage: domain.StageLearner}, {Node: "n1", ID: "n1", Stage: domain.StageVoter}}}}}
}

// The cluster map determines the peers' addresses, which peers may connect, and which are polled for a shard's log.
func TestMembers(t *testing.T) {
	var n Node
	m := &n.members
	if _, ok := m.Resolve("n1"); ok || n.admit("n9", "raft") != nil {
		t.Error("without a map nobody is found, and everybody with a certificate may connect")
	}
	m.Set(someMap())
	if a, ok := m.Resolve("n2"); !ok || a != "h2:7000" {
		t.Errorf("%q, %v", a, ok)
	}
	for _, tc := range []struct {
		node, purpose string
		want          bool
	}{{"n1", "raft", true}, {"n2", "actors", true}, {"n3", "raft", false}, {"n9", "actors", false}, {"n9", joinPurpose, true}, {"n3", joinPurpose, true}} {
		if err := n.admit(tc.node, tc.purpose); (err == nil) != tc.want {
			t.Errorf("%s for %s: %v", tc.node, tc.purpose, err)
		}
	}
	if got := strings.Join(m.Holders("posts", 0), " "); got != "n1 n4 n3" {
		t.Errorf("holders %q: voters come first, and who has nothing yet is not asked", got)
	}
}

// A node exits if the map shows that it was replaced or removed, unless the map predates the node's incarnation.
func TestBelongs(t *testing.T) {
	m := someMap()
	for _, tc := range []struct {
		node        string
		incarnation uint64
		joining     bool
		want        string
	}{
		{"n1", 1, false, ""},
		{"n2", 7, false, ""},
		{"n2", 6, false, "has rejoined"},
		{"n2", 8, false, ""},             // the map is older
		{"n3", 9, false, "was removed"},  // removal in progress
		{"n4", 12, false, "was removed"}, // no longer in the map
		{"n4", 20, false, ""},            // the map is older
		{"n4", 12, true, ""},
		{"n1", 0, false, ""}, // no incarnation assigned yet
	} {
		n := &Node{name: tc.node, record: clusterRecord{Incarnation: tc.incarnation, Joining: tc.joining}}
		err := n.checkMembership(&m)
		if tc.want == "" && err != nil || tc.want != "" && (err == nil || !strings.Contains(err.Error(), tc.want)) {
			t.Errorf("%s of incarnation %d: %v", tc.node, tc.incarnation, err)
		}
		if err != nil && !Forever(err) {
			t.Errorf("%v: another start is thought to help", err)
		}
	}
}

// The saved cluster map is loaded at startup, and a corrupt file prevents the start.
func TestMapFile(t *testing.T) {
	fs := vfs.NewMem()
	n := &Node{opts: Options{FS: fs}, log: slog.New(slog.DiscardHandler)}
	if err := n.loadMap(); err != nil || n.members.Version() != 0 {
		t.Errorf("without a file: %v", err)
	}
	if err := n.writeMap(someMap()); err != nil {
		t.Fatal(err)
	}
	again := &Node{opts: Options{FS: fs}}
	if err := again.loadMap(); err != nil || again.members.Version() != 5 {
		t.Errorf("version %d, %v", again.members.Version(), err)
	}
	newer := someMap()
	newer.Format = wire.Formats().Newest + 1
	if err := n.writeMap(newer); err != nil {
		t.Fatal(err)
	}
	if err := again.loadMap(); err == nil || !strings.Contains(err.Error(), "uses format") || !Forever(err) {
		t.Errorf("a map of a format that is not known: %v", err)
	}
	if err := writeFile(fs, "", mapFile, []byte("nonsense")); err != nil {
		t.Fatal(err)
	}
	if err := again.loadMap(); err == nil || !strings.Contains(err.Error(), mapFile) {
		t.Errorf("a damaged file: %v", err)
	}
}

// A node reports more often during replica moves, and retries promptly if its report did not reach the control leader.
func TestNextReport(t *testing.T) {
	place := func(service string, stages ...domain.ReplicaStage) domain.ClusterMap {
		p := domain.Placement{Service: service}
		for i, stage := range stages {
			p.Replicas = append(p.Replicas, domain.ReplicaPlace{Node: fmt.Sprint("n", i+1), Stage: stage})
		}
		return domain.ClusterMap{Version: 1, Placements: []domain.Placement{p}}
	}
	for _, tc := range []struct {
		name string
		m    domain.ClusterMap
		last reportReply
		want time.Duration
	}{
		{"nothing happens", place("posts", domain.StageVoter, domain.StageVoter), reportReply{}, reportEvery},
		{"it gets data", place("posts", domain.StageLearner, domain.StageVoter), reportReply{}, reportOften},
		{"a learner of control may stay one", place(domain.ServiceControl, domain.StageLearner), reportReply{}, reportEvery},
		{"another replica leaves", place("posts", domain.StageVoter, domain.StageLeaving), reportReply{}, reportOften},
		{"somebody else leads control", place("posts", domain.StageVoter), reportReply{Leader: "n2"}, reportSoon},
	} {
		n := &Node{name: "n1"}
		n.members.Set(tc.m)
		if got := n.nextReport(tc.last); got != tc.want {
			t.Errorf("%s: %v, want %v", tc.name, got, tc.want)
		}
	}
}

// A cluster node with an empty disk must not bootstrap a new cluster, even in development mode. Its peers would mistake
// it for the existing member.
func TestNoSecondCluster(t *testing.T) {
	cfg := smallConfig(1)
	ca, err := peer.NewAuthority("abc", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	cert, key, err := ca.Issue("n1", time.Hour, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	authority, _ := ca.PEM()
	cfg.Data, cfg.NodeID, cfg.ClusterListen = filepath.Join(t.TempDir(), "n1"), "n1", "127.0.0.1:7009"
	cfg.ClusterCA, cfg.ClusterCert, cfg.ClusterKey = string(authority), string(cert), string(key)
	_, err = Open(t.Context(), cfg, quietOptions(t, nil))
	if err == nil || !strings.Contains(err.Error(), "cluster init") {
		t.Errorf("%v", err)
	}
}

// Several goroutines of a node refresh the cluster map. None may observe another's partial update.
func TestMapIsTakenOverAtOnce(t *testing.T) {
	cfg := smallConfig(1)
	cfg.Data = filepath.Join(t.TempDir(), "n1") // slower writes on a real disk widen the race
	n, err := Open(t.Context(), cfg, quietOptions(t, nil))
	if err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() { closeNode(t, n) })
	before, changed := n.members.Version(), make(chan struct{})
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			for ok := true; ok; {
				n.readMap()
				select {
				case <-changed:
					ok = false
				default:
				}
			}
		})
	}
	for round := range 40 {
		c := domain.AnnounceMember{Node: n.name, Incarnation: n.record.Incarnation, Address: fmt.Sprintf("h%d:7000", round), Formats: wire.Formats()}
		if err := n.control.Announce(t.Context(), c); err != nil {
			t.Error(err)
		}
	}
	close(changed)
	wg.Wait()
	n.readMap()
	if got := n.members.Version(); got <= before {
		t.Errorf("version %d, before %d", got, before)
	}
}

// The first node of a cluster reports its status while it completes its cluster record.
func TestFirstNodeOfCluster(t *testing.T) {
	n := firstNode(t)
	if r := n.report(); r.Incarnation == 0 || !r.Ready {
		t.Errorf("%+v", r)
	}
}

// The status reflects a membership change as soon as the call returns. Otherwise, a caller that polls the status would
// mistake the old state for a concurrent change.
func TestStatusHasTheChange(t *testing.T) {
	n := firstNode(t)
	for round := range 40 {
		want := []domain.MemberState{domain.MemberDraining, domain.MemberUp}[round%2]
		c := domain.SetMember{By: rollout.System, Node: n.name, State: want}
		err := n.SetMember(t.Context(), c)
		s, statusErr := n.ClusterStatus(t.Context())
		if err != nil || statusErr != nil || s.Nodes[0].State != want {
			t.Fatalf("change %d: %v, want %v; %v, %v", round, s.Nodes, want, err, statusErr)
		}
	}
}

// A new control leader can drain a node immediately, but waits for status reports before it removes a node as dead.
func TestNewLeaderSetsMembers(t *testing.T) {
	n := firstNode(t)
	anew := func() {
		n.reports.Lead(false)
		n.reports.Lead(true)
	}
	for _, to := range []domain.MemberState{domain.MemberDraining, domain.MemberUp} {
		anew()
		if err := n.SetMember(t.Context(), domain.SetMember{By: rollout.System, Node: n.name, State: to}); err != nil {
			t.Errorf("%v: %v", to, err)
		}
	}
	anew()
	err := n.SetMember(t.Context(), domain.SetMember{By: rollout.System, Node: n.name, State: domain.MemberRemoved})
	if domain.KindOf(err) != domain.Conflict || !strings.Contains(err.Error(), "is still running") {
		t.Errorf("a live node is given up: %v", err)
	}
}

// firstNode opens the first node of a cluster, and closes it when the test ends.
func firstNode(t *testing.T) *Node {
	t.Helper()
	ca, err := peer.NewAuthority("testcluster", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	cert, key, err := ca.Issue("n1", time.Hour, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	address, err := freeport.Address()
	if err != nil {
		t.Fatal(err)
	}
	cfg := smallConfig(1)
	cfg.Data, cfg.NodeID, cfg.ClusterListen = filepath.Join(t.TempDir(), "n1"), "n1", address
	authority, _ := ca.PEM()
	cfg.ClusterCA, cfg.ClusterCert, cfg.ClusterKey = string(authority), string(cert), string(key)
	if _, err := InitCluster(cfg, ca.Cluster(), slog.New(slog.DiscardHandler), func(err error) { t.Error(err) }); err != nil {
		t.Fatal(err)
	}
	n, err := Open(t.Context(), cfg, quietOptions(t, nil))
	if err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() { closeNode(t, n) })
	return n
}
