package replica

import (
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// transport wraps the underlying Raft transport. It clamps the commit index in outgoing requests, refuses to send
// placeholders, skips received entries that are already compacted, and can trigger an immediate election. For
// [Replica.Verify], it also tracks each peer's latest acknowledgment of this replica's leadership.
type transport struct {
	raft.Transport
	preVote raft.WithPreVote
	inbox   chan raft.RPC
	// compacted returns the newest snapshot's last entry. The index is 0 if there is no snapshot.
	compacted func() (index, term uint64)
	quit      chan struct{}
	forwarded chan struct{} // closed when forwarding to inbox has stopped
	once      sync.Once
	noClamp   bool // tests only
	notifier  *commitNotifier
	pacer     *pacer
	// heartbeats holds received heartbeats until Raft is ready for them.
	heartbeats heartbeatReceiver
	// pinLog wraps the sending of a snapshot.
	pinLog func(id raft.ServerID, term uint64, send func() error) error
	// hasEntry reports whether an entry is in the log, or is the newest snapshot's last entry.
	hasEntry func(index, term uint64) bool
	// syncWAL makes the stored term durable.
	syncWAL func() error
	// silenced reports whether this replica must not send requests as the leader of a term.
	silenced func(term uint64) bool

	sent     atomic.Uint64 // sequence number of the last request
	mu       sync.Mutex
	answers  map[raft.ServerID]answer
	matches  map[raft.ServerID]match
	answered chan struct{} // closed at the next response; see nextResponse
}

// answer identifies the latest request for which a peer acknowledged this replica as the leader.
type answer struct{ term, request uint64 }

// match is a peer's match index: the index up to which its log agrees with this replica's, as the leader of a term.
type match struct{ term, index uint64 }

var (
	errAlone       = errors.New("replica: not connected")
	errSilenced    = errors.New("replica: this node has resigned, or its disk is stalled")
	errPlaceholder = errors.New("replica: the entry has been compacted")
)

func newTransport(c *Config, compacted func() (index, term uint64)) (*transport, error) {
	t := &transport{
		Transport: c.Transport,
		inbox:     make(chan raft.RPC),
		compacted: compacted,
		quit:      make(chan struct{}),
		forwarded: make(chan struct{}),
		noClamp:   c.hooks.noClamp,
		pinLog:    func(_ raft.ServerID, _ uint64, send func() error) error { return send() },
		hasEntry:  func(uint64, uint64) bool { return false },
		syncWAL:   func() error { return nil },
		silenced:  func(uint64) bool { return false },
		answers:   map[raft.ServerID]answer{},
		matches:   map[raft.ServerID]match{},
		answered:  make(chan struct{}),
	}
	t.heartbeats.due = make(chan struct{}, 1)

	switch {
	case c.Transport != nil:
	case c.Network != nil:
		n, err := newNetTransport(c)
		if err != nil {
			return nil, err
		}
		t.Transport = n
	default:
		t.Transport = &nullTransport{addr: raft.ServerAddress(c.Node)}
	}

	var ok bool
	if t.preVote, ok = t.Transport.(raft.WithPreVote); !ok {
		return nil, errors.New("the transport does not support pre-vote")
	}

	t.notifier, t.pacer = newCommitNotifier(t.quit), newPacer(c.Heartbeat, t.quit)
	t.notifier.send = t.Transport.AppendEntries
	if n, ok := t.Transport.(*netTransport); ok {
		t.notifier.send = n.append // unlike AppendEntries, does not wait for an unreachable node
	}
	if _, alone := t.Transport.(*nullTransport); !alone {
		go t.notifier.run()
	}
	if inner := t.Transport.Consumer(); inner != nil {
		go t.forward(inner)
	} else {
		close(t.forwarded)
	}
	return t, nil
}

// forward passes the inner transport's requests and the recorded heartbeats on to Raft.
func (t *transport) forward(inner <-chan raft.RPC) {
	defer close(t.forwarded)
	for {
		select {
		case rpc := <-inner:
			t.receive(rpc)
		case <-t.heartbeats.due:
			heartbeat := t.heartbeats.latest()
			t.inject(heartbeat)
			t.heartbeats.markSeen(heartbeat)
		case <-t.quit:
			return
		}
	}
}

// receive adapts a request to this replica's log, and delivers it unless it is a redundant snapshot.
func (t *transport) receive(rpc raft.RPC) {
	switch q := rpc.Command.(type) {
	case *raft.AppendEntriesRequest:
		rpc.Command = t.anchorAtSnapshot(t.skip(q))
	case *raft.InstallSnapshotRequest:
		if q.Size == unsized {
			own := *q // the sender may still read the original
			q = &own
			rpc.Command = q
			rpc.Reader = &chunkReader{src: rpc.Reader, q: q}
		}

		if !t.awaitIdle() { // the previous request may still be extending the log
			return
		}
		if t.isRedundant(q) {
			go decline(rpc, q)
			return
		}
	}
	t.deliver(rpc)
}

// deliver blocks until Raft's main goroutine takes a request. It returns false if the transport stops first.
func (t *transport) deliver(rpc raft.RPC) bool {
	select {
	case t.inbox <- rpc:
		return true
	case <-t.quit:
		return false
	}
}

// inject is like deliver for a request whose response is discarded.
func (t *transport) inject(command any) bool {
	return t.deliver(raft.RPC{Command: command, RespChan: make(chan raft.RPCResponse, 1)})
}

// awaitIdle waits until Raft's main goroutine has finished its current work, by giving it an empty request that has no
// effect. It returns false if the transport stops first.
func (t *transport) awaitIdle() bool { return t.inject(nil) }

// skip removes the entries that this replica's snapshot covers from a received request. They are committed, so they
// must match. Raft would look for them in the log, and reject the request if they were compacted. A leader that has
// only missed some responses would then back up further, and finally send a snapshot older than this replica's.
func (t *transport) skip(a *raft.AppendEntriesRequest) *raft.AppendEntriesRequest {
	index, term := t.compacted()
	if a.PrevLogEntry >= index || isHeartbeat(a) {
		return a // nothing to skip; heartbeats refer to no entry
	}

	c := *a
	c.PrevLogEntry = index
	c.PrevLogTerm = term
	c.Entries = nil
	if n := index - a.PrevLogEntry; n <= uint64(len(a.Entries)) {
		if l := a.Entries[n-1]; l.Index != index || l.Term != term {
			return a // a mismatch is left to Raft
		}
		c.Entries = a.Entries[n:]
	}
	return &c
}

// anchorAtSnapshot disables Raft's check of the previous entry if that is the snapshot's last entry, which is known to
// match. Raft caches the index and term of its last log entry, and keeps them when it installs a snapshot. If an
// uncommitted entry had the snapshot's index, Raft would compare with that entry's term. It would reject every request,
// and the leader would send the same snapshot forever.
func (t *transport) anchorAtSnapshot(a *raft.AppendEntriesRequest) *raft.AppendEntriesRequest {
	index, term := t.compacted()
	if index == 0 || a.PrevLogEntry != index || a.PrevLogTerm != term {
		return a
	}

	c := *a
	c.PrevLogEntry = 0
	c.PrevLogTerm = 0
	return &c
}

// isRedundant reports whether this replica already has every entry that an offered snapshot covers. A leader sends such
// a snapshot if it has missed responses, and has compacted its log beyond this replica's last known match index.
//
// Raft would reset the state and the members to the snapshot's, but keep its later entries and its commit index. It
// would never process the membership changes in those entries again, and would apply their commands only at the next
// commit.
func (t *transport) isRedundant(q *raft.InstallSnapshotRequest) bool {
	// Check the log first, so that a concurrent compaction cannot hide the entry from both checks.
	if t.hasEntry(q.LastLogIndex, q.LastLogTerm) {
		return true
	}
	index, _ := t.compacted()
	return q.LastLogIndex < index
}

// decline acknowledges a snapshot without installing it, so that the leader continues with the entries after it.
func decline(rpc raft.RPC, q *raft.InstallSnapshotRequest) {
	_, err := io.Copy(io.Discard, rpc.Reader) // drain the stream, because the connection is reused
	rpc.Respond(&raft.InstallSnapshotResponse{
		RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax},
		Term:      q.Term,
		Success:   err == nil,
	}, err)
}

// elect starts an election immediately, by injecting the TimeoutNow request of a leadership transfer.
func (t *transport) elect(self raft.ServerID) {
	req := &raft.TimeoutNowRequest{RPCHeader: raft.RPCHeader{
		ProtocolVersion: raft.ProtocolVersionMax,
		ID:              []byte(self),
		Addr:            t.EncodePeer(self, t.LocalAddr()),
	}}
	t.inject(req)
}

// warmUp opens a connection to a peer, by sending a pre-vote request for term 0, which has no effect.
func (t *transport) warmUp(self, id raft.ServerID, target raft.ServerAddress) {
	req := &raft.RequestPreVoteRequest{RPCHeader: raft.RPCHeader{
		ProtocolVersion: raft.ProtocolVersionMax,
		ID:              []byte(self),
		Addr:            t.EncodePeer(self, t.LocalAddr()),
	}}
	_ = t.preVote.RequestPreVote(id, target, req, &raft.RequestPreVoteResponse{})
}

// stop stops delivering inbound requests. Outbound requests continue.
func (t *transport) stop() {
	t.once.Do(func() { close(t.quit) })
	<-t.forwarded
}

// Consumer implements raft.Transport.
func (t *transport) Consumer() <-chan raft.RPC { return t.inbox }

// guard returns a request in a form that is safe to send.
//
// A follower sets its commit index to the minimum of the leader's and its own last index, even if its entries after
// this request's are from an old term and will be overwritten. So guard clamps the commit index to the last entry that
// the request proves to match.
//
// A placeholder stands for an entry that was compacted while the request was being built. Sending it would replace a
// command with a no-op. guard fails instead, and Raft retries with a snapshot.
func (t *transport) guard(a *raft.AppendEntriesRequest) (*raft.AppendEntriesRequest, error) {
	if t.silenced(a.Term) {
		return nil, errSilenced
	}
	for _, e := range a.Entries {
		if len(e.Extensions) > 0 {
			return nil, errPlaceholder
		}
	}
	if shown := a.PrevLogEntry + uint64(len(a.Entries)); a.LeaderCommitIndex > shown && !t.noClamp {
		c := *a // Raft reuses the request
		c.LeaderCommitIndex = shown
		a = &c
	}
	return a, nil
}

// AppendEntries implements raft.Transport. It also carries heartbeats.
func (t *transport) AppendEntries(id raft.ServerID, target raft.ServerAddress, a *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (err error) {
	if isHeartbeat(a) {
		t.pacer.hold(id)
		defer func(sent time.Time) { t.pacer.record(id, sent, err) }(time.Now())
	}
	if a, err = t.guard(a); err != nil {
		return err
	}

	request := t.sent.Add(1)
	t.notifier.sending(id, target, a)
	if quorum || len(a.Entries) == 0 {
		err = t.Transport.AppendEntries(id, target, a, resp)
	} else {
		t.assume(id, target, a, resp)
	}
	if err == nil && resp.Success && resp.Term == a.Term {
		t.accept(id, answer{a.Term, request})
		t.advanceMatch(id, a)
		t.notifier.acknowledged(id, a)
	}
	return err
}

// InstallSnapshot implements raft.Transport.
func (t *transport) InstallSnapshot(id raft.ServerID, target raft.ServerAddress, a *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader) error {
	if a.Size == unsized {
		sent := chunked(data)
		defer sent.Close()
		data = sent
	}
	return t.pinLog(id, a.Term, func() error { return t.Transport.InstallSnapshot(id, target, a, resp, data) })
}

// advanceMatch updates a peer's match index after it has accepted a request.
func (t *transport) advanceMatch(id raft.ServerID, a *raft.AppendEntriesRequest) {
	m := match{a.Term, a.PrevLogEntry + uint64(len(a.Entries))}
	t.mu.Lock()
	defer t.mu.Unlock()
	if was := t.matches[id]; m.term > was.term || (m.term == was.term && m.index > was.index) {
		t.matches[id] = m
		t.broadcast()
	}
}

// matched returns a peer's match index for this replica's leadership in term, or 0.
func (t *transport) matched(id raft.ServerID, term uint64) uint64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	if m := t.matches[id]; m.term == term {
		return m.index
	}
	return 0
}

func (t *transport) accept(id raft.ServerID, a answer) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if was := t.answers[id]; a.request > was.request {
		t.answers[id] = a
	}
	t.broadcast()
}

// broadcast wakes the callers that wait on nextResponse. t.mu must be held.
func (t *transport) broadcast() {
	close(t.answered)
	t.answered = make(chan struct{})
}

// accepted reports whether a peer has acknowledged this replica as the leader of term, in a response to a request
// numbered above since.
func (t *transport) accepted(id raft.ServerID, term, since uint64) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	a := t.answers[id]
	return a.term == term && a.request > since
}

// nextResponse returns a channel that is closed at the next response from any peer, or when the appends that a
// leadership transfer waits for have drained.
func (t *transport) nextResponse() <-chan struct{} {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.answered
}

// AppendEntriesPipeline implements raft.Transport.
func (t *transport) AppendEntriesPipeline(id raft.ServerID, target raft.ServerAddress) (raft.AppendPipeline, error) {
	if !quorum {
		return nil, raft.ErrPipelineReplicationNotSupported
	}
	inner, err := t.Transport.AppendEntriesPipeline(id, target)
	if err != nil {
		return nil, err
	}
	p := &pipeline{
		AppendPipeline: inner,
		t:              t,
		id:             id,
		target:         target,
		done:           make(chan raft.AppendFuture),
		quit:           make(chan struct{}),
	}
	go p.collect()
	return p, nil
}

// pipeline applies guard to every request, and closes itself at the first failed response. Raft stops reading responses
// after a failure, but its select may still choose to send. That send would block forever behind the unread responses,
// and the peer would get no more entries.
type pipeline struct {
	raft.AppendPipeline
	t      *transport
	id     raft.ServerID
	target raft.ServerAddress
	done   chan raft.AppendFuture
	quit   chan struct{}
	once   sync.Once
	last   probe // used only by the sender
}

func (p *pipeline) AppendEntries(a *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	a, err := p.t.guard(a)
	if err != nil {
		return nil, err
	}
	if p.t.pacer.redundant(p.id, &p.last, a) {
		return nil, nil // Raft reads futures only from Consumer
	}
	p.t.notifier.sending(p.id, p.target, a)
	return p.AppendPipeline.AppendEntries(a, resp)
}

// Consumer implements raft.AppendPipeline.
func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.done }

// collect forwards responses, up to and including the first failure.
func (p *pipeline) collect() {
	for {
		select {
		case f := <-p.AppendPipeline.Consumer():
			bad := f.Error() != nil || !f.Response().Success
			if !bad {
				p.t.advanceMatch(p.id, f.Request())
			}
			if !bad && f.Response().Term == f.Request().Term {
				p.t.notifier.acknowledged(p.id, f.Request())
			}
			select {
			case p.done <- f:
			case <-p.quit:
				return
			}
			if bad {
				_ = p.AppendPipeline.Close() // unblocks a send in progress
				return
			}
		case <-p.quit:
			return
		}
	}
}

// Close implements raft.AppendPipeline.
func (p *pipeline) Close() error {
	p.once.Do(func() { close(p.quit) })
	return p.AppendPipeline.Close()
}

// RequestPreVote implements raft.WithPreVote.
func (t *transport) RequestPreVote(id raft.ServerID, target raft.ServerAddress, a *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	return t.preVote.RequestPreVote(id, target, a, resp)
}

// sever closes all connections, which fails their in-flight requests.
func (t *transport) sever() {
	if n, ok := t.Transport.(*netTransport); ok {
		n.sever()
	}
}

// discard releases a transport that Raft was never started with. It leaves Config.Transport open for its owner.
func (t *transport) discard() {
	t.stop()
	if n, ok := t.Transport.(*netTransport); ok {
		_ = n.Close()
	}
}

// Close implements raft.WithClose.
func (t *transport) Close() error {
	if c, ok := t.Transport.(raft.WithClose); ok {
		return c.Close()
	}
	return nil
}

// nullTransport is the transport of a replica without a network.
type nullTransport struct{ addr raft.ServerAddress }

func (l *nullTransport) Consumer() <-chan raft.RPC     { return nil }
func (l *nullTransport) LocalAddr() raft.ServerAddress { return l.addr }

func (l *nullTransport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, errAlone
}

func (l *nullTransport) AppendEntries(raft.ServerID, raft.ServerAddress, *raft.AppendEntriesRequest,
	*raft.AppendEntriesResponse) error {
	return errAlone
}

func (l *nullTransport) RequestVote(raft.ServerID, raft.ServerAddress, *raft.RequestVoteRequest,
	*raft.RequestVoteResponse) error {
	return errAlone
}

func (l *nullTransport) RequestPreVote(raft.ServerID, raft.ServerAddress, *raft.RequestPreVoteRequest,
	*raft.RequestPreVoteResponse) error {
	return errAlone
}

func (l *nullTransport) InstallSnapshot(raft.ServerID, raft.ServerAddress, *raft.InstallSnapshotRequest,
	*raft.InstallSnapshotResponse, io.Reader) error {
	return errAlone
}

func (l *nullTransport) TimeoutNow(raft.ServerID, raft.ServerAddress, *raft.TimeoutNowRequest,
	*raft.TimeoutNowResponse) error {
	return errAlone
}

func (l *nullTransport) EncodePeer(_ raft.ServerID, addr raft.ServerAddress) []byte {
	return []byte(addr)
}
func (l *nullTransport) DecodePeer(b []byte) raft.ServerAddress { return raft.ServerAddress(b) }
func (l *nullTransport) SetHeartbeatHandler(func(raft.RPC))     {}
