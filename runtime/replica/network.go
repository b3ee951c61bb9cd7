package replica

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"ticketing/runtime/store"
)

// Network connects the replicas of a group.
type Network interface {
	// Dial connects to the shard's replica with the given ID on a node, within timeout. It must not connect to a
	// replica with another ID, or a newly created replica could vote in place of a removed one.
	Dial(node, id string, shard store.ShardID, timeout time.Duration) (net.Conn, error)
	// Listen accepts connections to this node's replica of a shard, which has the given ID. A shard has at most one
	// listener at a time.
	Listen(shard store.ShardID, id string) (net.Listener, error)
}

const (
	// rpcTimeout limits a round trip, including an fsync on the peer.
	rpcTimeout = 5 * time.Second
	// stallTimeout is how long a snapshot transfer may make no progress. Raft's own timeout for a large one is hours.
	stallTimeout = 10 * time.Second
	// idleConns is the size of a group's pool of idle connections to each node.
	idleConns = 2
	// inFlight is the pipeline depth to a follower: the request being handled, and the next one. A shard proposes one
	// entry at a time, and Raft batches waiting entries into the next request, so more would only queue at the
	// follower.
	inFlight = 2
	// returnTimeout is how long a request with entries waits for an unreachable node. See netTransport.AppendEntries.
	returnTimeout = time.Minute
)

// netTransport is Raft's transport over a Network. Its addresses are node names.
type netTransport struct {
	*raft.NetworkTransport
	layer *streamLayer

	mu      sync.Mutex
	reached map[raft.ServerAddress]chan struct{} // closed at the node's next response
	waiting int                                  // requests that wait for such a response
}

func newNetTransport(c *Config) (*netTransport, error) {
	ln, err := c.Network.Listen(c.Shard, c.ID)
	if err != nil {
		return nil, err
	}
	layer := &streamLayer{
		Listener: ln,
		network:  c.Network,
		shard:    c.Shard,
		node:     c.Node,
		stall:    stallTimeout,
		links:    map[*link]struct{}{},
		done:     make(chan struct{}),
		ended:    make(chan struct{}, 1),
	}
	conf := &raft.NetworkTransportConfig{
		Stream:                  layer,
		MaxPool:                 idleConns,
		MaxRPCsInFlight:         inFlight,
		Timeout:                 rpcTimeout,
		MsgpackUseNewTimeFormat: true,
		Logger:                  newLogger(c.Logger, c.Name, dropsConnection),
	}
	return &netTransport{
		NetworkTransport: raft.NewNetworkTransportWithConfig(conf),
		layer:            layer,
		reached:          map[raft.ServerAddress]chan struct{}{},
	}, nil
}

// sever closes all connections, because Raft waits for in-flight requests before it closes the transport.
func (t *netTransport) sever() { t.layer.sever() }

// Close implements raft.WithClose.
func (t *netTransport) Close() error {
	err := t.NetworkTransport.Close()
	t.CloseStreams() // closes the idle connections
	t.sever()
	return err
}

// AppendEntries implements raft.Transport. Raft retries an unreachable node with exponential backoff of up to ten
// seconds, which would delay a restarted node that long. Heartbeats are more frequent, so a request with entries that
// fails to dial waits for a successful heartbeat, and is then retried.
func (t *netTransport) AppendEntries(id raft.ServerID, target raft.ServerAddress, a *raft.AppendEntriesRequest,
	resp *raft.AppendEntriesResponse) error {
	back := t.nextResponse(target)
	err := t.append(id, target, a, resp)
	if err == nil {
		t.answered(target)
		return nil
	}

	var d *dialError
	if isHeartbeat(a) || !errors.As(err, &d) {
		return err
	}

	t.wait(1)
	defer t.wait(-1)
	timer := time.NewTimer(returnTimeout)
	defer timer.Stop()
	select {
	case <-back:
		return t.append(id, target, a, resp)
	case <-timer.C:
	case <-t.layer.done:
	}
	return err
}

func (t *netTransport) wait(n int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.waiting += n
}

// append sends a request once, without waiting for an unreachable node.
func (t *netTransport) append(id raft.ServerID, target raft.ServerAddress, a *raft.AppendEntriesRequest,
	resp *raft.AppendEntriesResponse) error {
	return t.NetworkTransport.AppendEntries(id, replicaAddr(id, target), a, resp)
}

// nextResponse returns a channel that is closed at the node's next response.
func (t *netTransport) nextResponse(target raft.ServerAddress) <-chan struct{} {
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.reached[target]
	if c == nil {
		c = make(chan struct{})
		t.reached[target] = c
	}
	return c
}

func (t *netTransport) answered(target raft.ServerAddress) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if c := t.reached[target]; c != nil {
		close(c)
		delete(t.reached, target)
	}
}

// RequestVote implements raft.Transport.
func (t *netTransport) RequestVote(id raft.ServerID, target raft.ServerAddress, a *raft.RequestVoteRequest,
	resp *raft.RequestVoteResponse) error {
	return retryStale(func() error { return t.NetworkTransport.RequestVote(id, replicaAddr(id, target), a, resp) })
}

// RequestPreVote implements raft.WithPreVote.
func (t *netTransport) RequestPreVote(id raft.ServerID, target raft.ServerAddress, a *raft.RequestPreVoteRequest,
	resp *raft.RequestPreVoteResponse) error {
	return retryStale(func() error { return t.NetworkTransport.RequestPreVote(id, replicaAddr(id, target), a, resp) })
}

// TimeoutNow implements raft.Transport.
func (t *netTransport) TimeoutNow(id raft.ServerID, target raft.ServerAddress, a *raft.TimeoutNowRequest,
	resp *raft.TimeoutNowResponse) error {
	return retryStale(func() error { return t.NetworkTransport.TimeoutNow(id, replicaAddr(id, target), a, resp) })
}

// AppendEntriesPipeline implements raft.Transport.
func (t *netTransport) AppendEntriesPipeline(id raft.ServerID, target raft.ServerAddress) (raft.AppendPipeline, error) {
	return t.NetworkTransport.AppendEntriesPipeline(id, replicaAddr(id, target))
}

// InstallSnapshot implements raft.Transport.
func (t *netTransport) InstallSnapshot(id raft.ServerID, target raft.ServerAddress, a *raft.InstallSnapshotRequest,
	resp *raft.InstallSnapshotResponse, data io.Reader) error {
	return t.NetworkTransport.InstallSnapshot(id, replicaAddr(id, target), a, resp, data)
}

// retryStale retries a request that may have failed only because a pooled connection was closed. Raft requests each
// vote once per election, so a lost request would cost another election timeout. The requests are idempotent.
func retryStale(send func() error) error {
	began := time.Now()
	for try := 0; ; try++ {
		err := send()
		var d *dialError
		if err == nil || errors.As(err, &d) || try == idleConns || time.Since(began) > rpcTimeout/2 {
			return err
		}
	}
}

// A dialError means that a node could not be reached.
type dialError struct{ err error }

func (e *dialError) Error() string { return e.err.Error() }
func (e *dialError) Unwrap() error { return e.err }

// streamLayer implements raft.StreamLayer.
type streamLayer struct {
	net.Listener
	network Network
	shard   store.ShardID
	node    string
	stall   time.Duration

	mu    sync.Mutex
	links map[*link]struct{}
	over  bool
	done  chan struct{}
	ended chan struct{} // capacity 1; signals that a peer closed an inbound connection
}

// Addr implements net.Listener.
func (s *streamLayer) Addr() net.Addr { return nodeAddr(s.node) }

// nodeAddr is a node's name as an address.
type nodeAddr string

func (a nodeAddr) Network() string { return "node" }
func (a nodeAddr) String() string  { return string(a) }

// Accept implements net.Listener.
func (s *streamLayer) Accept() (net.Conn, error) {
	c, err := s.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return s.link(&link{Conn: c, layer: s})
}

// pulse signals that a peer closed a connection.
func (s *streamLayer) pulse() {
	select {
	case s.ended <- struct{}{}:
	default:
	}
}

// replicaAddr returns "id@node", because Raft's transport identifies connections by address alone. IDs contain no "@".
func replicaAddr(id raft.ServerID, node raft.ServerAddress) raft.ServerAddress {
	return raft.ServerAddress(string(id) + "@" + string(node))
}

// Dial implements raft.StreamLayer.
func (s *streamLayer) Dial(address raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	id, node, _ := strings.Cut(string(address), "@")
	c, err := s.network.Dial(node, id, s.shard, timeout)
	if err != nil {
		return nil, &dialError{fmt.Errorf("node %s: %w", node, err)}
	}
	return s.link(&link{Conn: c, layer: s, dialed: true, id: id, node: node})
}

func (s *streamLayer) link(l *link) (net.Conn, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.over {
		_ = l.Conn.Close()
		return nil, net.ErrClosed
	}
	s.links[l] = struct{}{}
	return l, nil
}

// sever closes all connections and refuses new ones.
func (s *streamLayer) sever() {
	s.mu.Lock()
	links := s.links
	s.links = map[*link]struct{}{}
	if !s.over {
		s.over = true
		close(s.done)
	}
	s.mu.Unlock()
	var wg sync.WaitGroup
	for l := range links { // in parallel: Close can block on a peer that does not read
		wg.Go(func() { _ = l.Conn.Close() })
	}
	wg.Wait()
}

// A link is a connection that times out if it stalls in the middle of a message. Raft's transport has deadlines only on
// the sending side, where a snapshot gets hours. A receiver would block for as long as the sender is silent, and would
// not even vote in the meantime.
type link struct {
	net.Conn
	layer  *streamLayer
	dialed bool
	id     string // outbound: the target replica
	node   string // outbound: its node

	until time.Time // outbound: the write deadline that Raft has set
	begun bool      // inbound: a request has started to arrive, and has no response yet
	armed bool      // a read deadline is set
}

// Read implements net.Conn.
func (l *link) Read(p []byte) (int, error) {
	if l.dialed {
		return l.Conn.Read(p)
	}
	if l.begun {
		_ = l.Conn.SetReadDeadline(time.Now().Add(l.layer.stall))
	} else if l.armed {
		_ = l.Conn.SetReadDeadline(time.Time{})
	}

	l.armed = l.begun
	n, err := l.Conn.Read(p)
	l.begun = l.begun || n > 0
	if err != nil {
		if !errors.Is(err, net.ErrClosed) && !errors.Is(err, os.ErrDeadlineExceeded) {
			l.layer.pulse()
		}
		_ = l.Close() // further bytes would start in the middle of a message
	}
	return n, err
}

// Write implements net.Conn.
func (l *link) Write(p []byte) (int, error) {
	by := time.Now().Add(l.layer.stall)
	switch {
	case !l.dialed:
		l.begun = false
		_ = l.Conn.SetWriteDeadline(by)
	case l.until.IsZero() || by.Before(l.until):
		_ = l.Conn.SetWriteDeadline(by)
	default: // a request: progress extends the deadline, and the response's timeout starts after the write
		_ = l.SetDeadline(time.Now().Add(rpcTimeout))
		defer func() { _ = l.SetDeadline(time.Now().Add(rpcTimeout)) }()
	}
	return l.Conn.Write(p)
}

// SetDeadline implements net.Conn.
func (l *link) SetDeadline(t time.Time) error {
	l.until = t
	return l.Conn.SetDeadline(t)
}

// SetWriteDeadline implements net.Conn.
func (l *link) SetWriteDeadline(t time.Time) error {
	l.until = t
	return l.Conn.SetWriteDeadline(t)
}

// Close implements net.Conn.
func (l *link) Close() error {
	l.layer.mu.Lock()
	delete(l.layer.links, l)
	l.layer.mu.Unlock()
	return l.Conn.Close()
}
