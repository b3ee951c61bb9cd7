package replica

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"ticketing/runtime/peer"
	"ticketing/runtime/store"
	"ticketing/test/testutil/storetest"
)

// host is a node of a cluster over real connections, with one group.
type host struct {
	*Replica
	store   *store.Node
	peers   *peer.Peers
	machine *counting
	changed atomic.Int64
}

// hosts is a cluster over real connections on loopback.
type hosts struct {
	t  *testing.T
	ca *peer.Authority
	mu sync.Mutex
	at map[string]string // addresses by node
	no map[string]string // whom a node refuses
}

const groupShard = 3

func newHosts(t *testing.T) *hosts {
	ca, err := peer.NewAuthority("test", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	return &hosts{t: t, ca: ca, at: map[string]string{}, no: map[string]string{}}
}

func (h *hosts) resolve(node string) (string, bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	a, ok := h.at[node]
	return a, ok
}

func (h *hosts) admit(at, node string) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.no[at] == node {
		return errors.New("not now")
	}
	return nil
}

// connect opens a node's port.
func (h *hosts) connect(name string) *peer.Peers {
	h.t.Helper()
	cert, key, err := h.ca.Issue(name, 0, time.Now())
	if err != nil {
		h.t.Fatal(err)
	}
	caPEM, _ := h.ca.PEM()
	dir := h.t.TempDir()
	var files [3]string
	for i, data := range [][]byte{caPEM, cert, key} {
		files[i] = filepath.Join(dir, fmt.Sprint(i))
		if err := os.WriteFile(files[i], data, 0o600); err != nil {
			h.t.Fatal(err)
		}
	}
	p, err := peer.New(peer.Config{Cluster: "test", Node: name, CA: files[0], Cert: files[1], Key: files[2],
		Resolve: h.resolve,
		Admit:   func(node, _ string) error { return h.admit(name, node) }, Log: quiet()})
	if err != nil {
		h.t.Fatal(err)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		h.t.Fatal(err)
	}
	h.mu.Lock()
	h.at[name] = ln.Addr().String()
	h.mu.Unlock()
	go func() { _ = p.Serve(ln) }()
	h.t.Cleanup(func() { _ = p.Close() })
	return p
}

// up starts a node with a replica.
func (h *hosts) up(name, id string, fs vfs.FS, change func(*Config)) *host {
	h.t.Helper()
	n := &host{store: openStore(h.t, fs, nil), peers: h.connect(name)}
	n.machine = &counting{shard: groupShard, db: n.store.State(service)}
	c := Config{Node: name, ID: id, Shard: groupShard, Store: n.store, Service: service, Machine: n.machine,
		Network: n.peers.Groups(), Logger: quiet(),
		Heartbeat: 300 * time.Millisecond, CommitTimeout: 10 * time.Millisecond, Join: true,
		Changed: func() { n.changed.Add(1) }}
	if change != nil {
		change(&c)
	}
	var err error
	if n.Replica, err = Open(c); err != nil {
		h.t.Fatal(err)
	}
	return n
}

func creator(c *Config) { c.Bootstrap, c.Join, c.Single = true, false, true }

// down stops a node, as a crash would for the others.
func (h *hosts) down(n *host) {
	h.t.Helper()
	if err := errors.Join(n.peers.Close(), n.stop(), n.store.Close()); err != nil {
		h.t.Error(err)
	}
}

func (h *hosts) leader(of ...*host) (found *host) {
	h.t.Helper()
	eventually(h.t, "one leads", func() bool {
		for _, n := range of {
			ctx, cancel := context.WithTimeout(h.t.Context(), 5*time.Second)
			if n.Lead(ctx) == nil && n.Verify() == nil {
				found = n
			}
			cancel()
		}
		return found != nil
	})
	return found
}

// commit commits a command, through whoever leads.
func (h *hosts) commit(id uint64, of ...*host) {
	h.t.Helper()
	eventually(h.t, "it is committed", func() bool {
		for _, n := range of {
			if _, _, err := n.Propose(command(id)); err == nil {
				return true
			}
		}
		return false
	})
}

// TestOverPeers: replicas whose IDs are not their nodes' names elect, commit, follow a leader's stop and take it back.
func TestOverPeers(t *testing.T) {
	h := newHosts(t)
	disks := map[string]*storetest.Disk{}
	for _, name := range []string{"n1", "n2", "n3"} {
		disks[name] = storetest.NewDisk()
	}
	// nobody takes over because the machine stands still for a moment
	slow := func(c *Config) { c.Heartbeat = 2 * time.Second }
	a := h.up("n1", "", disks["n1"], func(c *Config) { creator(c); slow(c) })
	h.leader(a)
	if a.log.recent != nil || a.trailing.Load() != trailingAlone {
		t.Error("a group that is alone keeps entries for others")
	}
	for id := range uint64(20) {
		h.commit(id, a)
	}
	b, c := h.up("n2", "n2.7", disks["n2"], slow), h.up("n3", "n3.8", disks["n3"], slow)
	for id, node := range map[string]string{"n2.7": "n2", "n3.8": "n3"} {
		if err := a.AddLearner(id, node); err != nil {
			t.Fatal(err)
		}
		if a.log.recent == nil || a.trailing.Load() != trailingShared {
			t.Error("a group that was alone keeps nothing for others")
		}
		if err := a.Promote(id, node); err != nil {
			t.Fatal(err)
		}
	}
	for id := uint64(20); id < 40; id++ {
		h.commit(id, a)
	}
	for _, n := range []*host{a, b, c} {
		eventually(t, "all is applied", func() bool { return n.machine.total() == 40 })
		if node, self := n.Leader(); node != "n1" || self != (n == a) {
			t.Errorf("%s: leader %q, self %v", n.cfg.ID, node, self)
		}
	}
	s := b.Status()
	eventually(t, "the follower knows it", func() bool { s = b.Status(); return s.Commit == a.Status().Commit })
	if s.ID != "n2.7" || s.State != "follower" || s.Leader != "n1" || s.Last != s.Commit || s.Applied == 0 ||
		s.Term == 0 || len(s.Members) != 3 {
		t.Errorf("status %+v", s)
	}
	for _, m := range s.Members {
		if !m.Voter || !strings.HasPrefix(m.ID, m.Node) {
			t.Errorf("member %+v", m)
		}
	}
	if err := a.Verify(); err != nil {
		t.Error(err)
	}
	// a follower learns of another leader
	for len(c.Leadership()) > 0 {
		<-c.Leadership()
	}
	before := c.changed.Load()
	if err := a.Transfer("n2.7"); err != nil {
		t.Fatal(err)
	}
	eventually(t, "n3 knows the leader", func() bool { node, _ := c.Leader(); return node == "n2" })
	<-c.Leadership()
	if c.changed.Load() == before {
		t.Error("Changed was not called")
	}
	h.leader(b)
	h.down(b)
	h.commit(40, a, c)
	for id := uint64(41); id < 60; id++ {
		h.commit(id, a, c)
	}
	b = h.up("n2", "n2.7", disks["n2"], slow)
	eventually(t, "all is applied", func() bool { return b.machine.get(countKey(groupShard, 59)) == 1 })
	leader := h.leader(a, b, c)
	for _, n := range []*host{a, b, c} {
		if n != leader {
			if err := leader.Remove(n.cfg.ID); err != nil {
				t.Error(err)
			}
			break
		}
	}
	for _, n := range []*host{a, b, c} {
		if err := errors.Join(n.Close(), n.peers.Close(), n.store.Close()); err != nil {
			t.Error(err)
		}
	}
}

// TestSnapshotOverPeers: a learner of a compacted log gets a snapshot of several frames; a leader that stops in
// the middle does not hang.
func TestSnapshotOverPeers(t *testing.T) {
	h := newHosts(t)
	a := h.up("n1", "", storetest.NewDisk(), creator)
	h.leader(a)
	var wg sync.WaitGroup
	for w := range uint64(8) {
		wg.Go(func() {
			for i := range uint64(500) {
				h.commit(w*1000+i, a)
			}
		})
	}
	wg.Wait()
	a.trailing.Store(1)
	if err := a.compact(); err != nil {
		t.Fatal(err)
	}
	b := h.up("n2", "n2.1", storetest.NewDisk(), nil)
	if err := a.AddLearner("n2.1", "n2"); err != nil {
		t.Fatal(err)
	}
	eventually(t, "all is applied", func() bool { return b.machine.total() == 4000 && b.Status().Last == a.Status().Last })
	if b.machine.restores() == 0 {
		t.Error("there was no snapshot")
	}
	h.down(b)
	h.down(a)
}

// pipes is a Network in memory, whose connections the test can break.
type pipes struct {
	mu    sync.Mutex
	conns chan net.Conn
	fail  error
	made  []net.Conn
}

func (p *pipes) Dial(_, _ string, _ store.ShardID, _ time.Duration) (net.Conn, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.fail != nil {
		return nil, p.fail
	}
	a, b := net.Pipe()
	p.made = append(p.made, a)
	p.conns <- b
	return a, nil
}

func (p *pipes) broken(err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.fail = err
	for _, c := range p.made {
		_ = c.Close()
	}
	p.made = nil
}

func (p *pipes) Listen(store.ShardID, string) (net.Listener, error) {
	return &pipeListener{p, make(chan struct{}), sync.Once{}}, nil
}

type pipeListener struct {
	p    *pipes
	done chan struct{}
	once sync.Once
}

func (l *pipeListener) Accept() (net.Conn, error) {
	select {
	case c := <-l.p.conns:
		return c, nil
	case <-l.done:
		return nil, net.ErrClosed
	}
}
func (l *pipeListener) Close() error   { l.once.Do(func() { close(l.done) }); return nil }
func (l *pipeListener) Addr() net.Addr { return nodeAddr("anything") }

// wired is a transport that reaches itself; requests are answered by answer.
func wired(t *testing.T, answer func(raft.RPC)) (*netTransport, *pipes) {
	p := &pipes{conns: make(chan net.Conn, 10)}
	tr, err := newNetTransport(&Config{Node: "n1", Shard: groupShard, Network: p, Logger: quiet()})
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan struct{})
	go func() {
		for {
			select {
			case rpc := <-tr.Consumer():
				answer(rpc)
			case <-done:
				return
			}
		}
	}()
	t.Cleanup(func() { _ = tr.Close(); close(done) })
	return tr, p
}

func accepting(rpc raft.RPC) {
	switch rpc.Command.(type) {
	case *raft.AppendEntriesRequest:
		rpc.Respond(&raft.AppendEntriesResponse{Success: true}, nil)
	default:
		rpc.Respond(&raft.RequestPreVoteResponse{Granted: true}, nil)
	}
}

// TestIdleConnections: a vote is not lost because connections from before a restart of the other node are no more.
func TestIdleConnections(t *testing.T) {
	tr, p := wired(t, accepting)
	if got := tr.LocalAddr(); got != "n1" {
		t.Errorf("address %s", got)
	}
	vote := func() error {
		var resp raft.RequestPreVoteResponse
		err := tr.RequestPreVote("n2", "n2", &raft.RequestPreVoteRequest{Term: 1}, &resp)
		if err == nil && !resp.Granted {
			err = errors.New("not granted")
		}
		return err
	}
	var wg sync.WaitGroup
	for range idleConns {
		wg.Go(func() {
			if err := vote(); err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	p.broken(nil)
	if err := vote(); err != nil {
		t.Errorf("after a restart: %v", err)
	}
	p.broken(errors.New("unreachable"))
	if err := vote(); err == nil || !strings.Contains(err.Error(), "unreachable") {
		t.Errorf("nobody is there: %v", err)
	}
}

// TestReturn: entries for a node that cannot be reached wait for its next answer, and no longer than the transport.
func TestReturn(t *testing.T) {
	tr, p := wired(t, accepting)
	p.broken(errors.New("unreachable"))
	entries := func() <-chan error {
		done := make(chan error, 1)
		go func() {
			req := &raft.AppendEntriesRequest{Term: 1, PrevLogEntry: 4, Entries: []*raft.Log{{Index: 5, Data: []byte("x")}}}
			done <- tr.AppendEntries("n2", "n2", req, &raft.AppendEntriesResponse{})
		}()
		return done
	}
	heartbeat := func() error {
		return tr.AppendEntries("n2", "n2", &raft.AppendEntriesRequest{Term: 1}, &raft.AppendEntriesResponse{})
	}
	waiting := func() bool { tr.mu.Lock(); defer tr.mu.Unlock(); return tr.waiting > 0 }
	done := entries()
	eventually(t, "they wait", waiting)
	if err := heartbeat(); err == nil {
		t.Error("a heartbeat reaches nobody and succeeds")
	}
	p.broken(nil)
	if err := heartbeat(); err != nil {
		t.Fatal(err)
	}
	if err := <-done; err != nil {
		t.Errorf("entries after the return: %v", err)
	}
	p.broken(errors.New("unreachable"))
	for range idleConns {
		_ = heartbeat() // until no idle connection is left that has ended
	}
	done = entries()
	eventually(t, "they wait", waiting)
	tr.sever()
	if err := <-done; err == nil {
		t.Error("entries reach nobody and succeed")
	}
}

// TestReachOut: a replica that is about to lead has its connections before, while the old leader still commits.
func TestReachOut(t *testing.T) {
	h := newHosts(t)
	var a, b *host
	var announced string
	a = h.up("n1", "", storetest.NewDisk(), func(c *Config) {
		creator(c)
		c.Heir = func(node string) {
			announced = node
			h.commit(2, a)
			b.ReachOut()
		}
	})
	b = h.up("n2", "n2.1", storetest.NewDisk(), nil)
	h.leader(a)
	if err := errors.Join(a.AddLearner("n2.1", "n2"), a.Promote("n2.1", "n2")); err != nil {
		t.Fatal(err)
	}
	h.commit(1, a)
	eventually(t, "it follows", func() bool { return b.machine.total() == 1 })
	layer := b.transport.Transport.(*netTransport).layer
	dialed := func() (n int) {
		layer.mu.Lock()
		defer layer.mu.Unlock()
		for l := range layer.links {
			if l.dialed {
				n++
			}
		}
		return n
	}
	term := a.raft.CurrentTerm()
	b.ReachOut()
	if dialed() == 0 {
		t.Error("the replica has no connection")
	}
	// A request that starts after another has finished reuses its connection, so one call may not fill the pool.
	eventually(t, "the pool is full", func() bool {
		b.ReachOut()
		return dialed() == idleConns
	})
	if err := a.Verify(); err != nil || a.raft.CurrentTerm() != term {
		t.Errorf("the leader of term %d is in term %d: %v", term, a.raft.CurrentTerm(), err)
	}
	if err := a.Transfer(""); err != nil || announced != "n2" {
		t.Errorf("handed over to %q: %v", announced, err)
	}
	if h.leader(a, b) != b {
		t.Error("n2 does not lead")
	}
	h.down(b)
	h.down(a)
}
