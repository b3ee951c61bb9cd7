package replica

import (
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"
)

// gateFS blocks writes while a node's disk is cloned, so that a write missing from the clone cannot count as
// acknowledged before the crash.
type gateFS struct {
	vfs.FS
	mu sync.RWMutex
}

type gateFile struct {
	vfs.File
	g *gateFS
}

func (f gateFile) Write(p []byte) (int, error) {
	f.g.mu.RLock()
	defer f.g.mu.RUnlock()
	return f.File.Write(p)
}

func (f gateFile) Sync() error {
	f.g.mu.RLock()
	defer f.g.mu.RUnlock()
	return f.File.Sync()
}

func (f gateFile) SyncData() error {
	f.g.mu.RLock()
	defer f.g.mu.RUnlock()
	return f.File.SyncData()
}

func (s *gateFS) wrap(f vfs.File, err error) (vfs.File, error) {
	if err != nil {
		return nil, err
	}
	return gateFile{f, s}, nil
}

func (s *gateFS) Create(n string, c vfs.DiskWriteCategory) (vfs.File, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.wrap(s.FS.Create(n, c))
}

func (s *gateFS) OpenReadWrite(n string, c vfs.DiskWriteCategory, o ...vfs.OpenOption) (vfs.File, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.wrap(s.FS.OpenReadWrite(n, c, o...))
}

func (s *gateFS) OpenDir(n string) (vfs.File, error) { return s.wrap(s.FS.OpenDir(n)) }

func (s *gateFS) ReuseForWrite(a, b string, c vfs.DiskWriteCategory) (vfs.File, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.wrap(s.FS.ReuseForWrite(a, b, c))
}

func (s *gateFS) Rename(a, b string) error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.FS.Rename(a, b)
}

func (s *gateFS) Remove(n string) error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.FS.Remove(n)
}

// wire is a node's in-memory transport for one group. After a crash, it drops traffic in both directions.
type wire struct {
	*raft.InmemTransport
	n     *node
	inbox chan raft.RPC
	// asks, if set, is called before each outgoing vote request with a nil response, and again with the response.
	asks atomic.Pointer[func(of string, q *raft.RequestVoteRequest, r *raft.RequestVoteResponse)]
}

var errDead = errors.New("dead")

func newWire(n *node, timeout time.Duration) *wire {
	_, t := raft.NewInmemTransportWithTimeout(n.address(), timeout)
	w := &wire{InmemTransport: t, n: n, inbox: make(chan raft.RPC, 16)}
	go w.receive()
	return w
}

func (w *wire) receive() {
	for {
		select {
		case rpc := <-w.InmemTransport.Consumer():
			if !w.n.dead.Load() {
				w.hand(rpc)
			}
		case <-w.n.gone:
			return
		}
	}
}

// hand forwards a request to Raft, and relays the response unless the node has crashed in the meantime.
func (w *wire) hand(rpc raft.RPC) {
	in, out := make(chan raft.RPCResponse, 1), rpc.RespChan
	rpc.RespChan = in
	select {
	case w.inbox <- rpc:
	case <-w.n.gone:
		return
	}
	go func() {
		select {
		case r := <-in:
			if !w.n.dead.Load() {
				out <- r
			}
		case <-w.n.gone:
		}
	}()
}

func (w *wire) Consumer() <-chan raft.RPC { return w.inbox }

// sent calls send, but returns errDead if the node crashed before or during the call.
func (w *wire) sent(send func() error) error {
	if w.n.dead.Load() {
		return errDead
	}
	if err := send(); err != nil {
		return err
	}
	if w.n.dead.Load() {
		return errDead
	}
	return nil
}

func (w *wire) AppendEntries(id raft.ServerID, a raft.ServerAddress, q *raft.AppendEntriesRequest,
	r *raft.AppendEntriesResponse) error {
	if len(q.Entries) > 0 && w.n.dropsEntries.Load() {
		return errDead
	}

	c := *q // Raft reuses the request after a timeout, while the receiver may still be reading it
	return w.sent(func() error { return w.InmemTransport.AppendEntries(id, a, &c, r) })
}

func (w *wire) RequestVote(id raft.ServerID, a raft.ServerAddress, q *raft.RequestVoteRequest,
	r *raft.RequestVoteResponse) error {
	asks := w.asks.Load()
	if asks == nil {
		return w.sent(func() error { return w.InmemTransport.RequestVote(id, a, q, r) })
	}
	(*asks)(string(id), q, nil)
	err := w.sent(func() error { return w.InmemTransport.RequestVote(id, a, q, r) })
	if err == nil {
		(*asks)(string(id), q, r)
	}
	return err
}

func (w *wire) RequestPreVote(id raft.ServerID, a raft.ServerAddress, q *raft.RequestPreVoteRequest,
	r *raft.RequestPreVoteResponse) error {
	return w.sent(func() error { return w.InmemTransport.RequestPreVote(id, a, q, r) })
}

func (w *wire) InstallSnapshot(id raft.ServerID, a raft.ServerAddress, q *raft.InstallSnapshotRequest,
	r *raft.InstallSnapshotResponse, d io.Reader) error {
	return w.sent(func() error { return w.InmemTransport.InstallSnapshot(id, a, q, r, d) })
}

func (w *wire) TimeoutNow(id raft.ServerID, a raft.ServerAddress, q *raft.TimeoutNowRequest,
	r *raft.TimeoutNowResponse) error {
	return w.sent(func() error { return w.InmemTransport.TimeoutNow(id, a, q, r) })
}

func (w *wire) AppendEntriesPipeline(id raft.ServerID, a raft.ServerAddress) (raft.AppendPipeline, error) {
	p, err := w.InmemTransport.AppendEntriesPipeline(id, a)
	if err != nil {
		return nil, err
	}
	return &mortalPipeline{p, w.n}, nil
}

type mortalPipeline struct {
	raft.AppendPipeline
	n *node
}

func (p *mortalPipeline) AppendEntries(q *raft.AppendEntriesRequest,
	r *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	if p.n.dead.Load() || (len(q.Entries) > 0 && p.n.dropsEntries.Load()) {
		return nil, errDead
	}
	return p.AppendPipeline.AppendEntries(q, r)
}
