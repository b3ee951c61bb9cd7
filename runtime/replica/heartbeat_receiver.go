package replica

import (
	"sync"

	"github.com/hashicorp/raft"
)

// heartbeatReceiver replaces Raft's fast path for heartbeats, which keeps them from waiting behind disk writes.
//
// Raft's own handler changes the term and the role on the connection's goroutine, unnoticed by the main goroutine. A
// deposed leader then appends its next proposal in its successor's term. That entry passes for the successor's entry at
// the same index, so the replicas diverge. The receiver only responds, and leaves all changes to the main goroutine.
type heartbeatReceiver struct {
	due chan struct{} // capacity 1; signals that Raft has not seen the latest heartbeat

	mu     sync.Mutex
	last   *raft.AppendEntriesRequest // guarded by mu; the latest heartbeat of the highest term
	unseen bool                       // guarded by mu; Raft has not taken last yet
}

// record queues a heartbeat for Raft without blocking. It reports whether the heartbeat is the first of its term.
func (h *heartbeatReceiver) record(a *raft.AppendEntriesRequest) (first bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.last != nil && a.Term < h.last.Term {
		return false
	}

	first = h.last == nil || a.Term > h.last.Term
	h.last = a
	h.unseen = true
	select {
	case h.due <- struct{}{}:
	default:
	}
	return first
}

// latest returns the latest heartbeat of the highest term, or nil if there has been none.
func (h *heartbeatReceiver) latest() *raft.AppendEntriesRequest {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.last
}

// markSeen notes that Raft has taken a heartbeat.
func (h *heartbeatReceiver) markSeen(a *raft.AppendEntriesRequest) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.last == a {
		h.unseen = false
	}
}

// aheadOf returns the latest heartbeat if Raft, which is in the given term, has yet to process it. Otherwise it returns
// nil.
func (h *heartbeatReceiver) aheadOf(term uint64) *raft.AppendEntriesRequest {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.last == nil || h.last.Term < term || (h.last.Term == term && !h.unseen) {
		return nil
	}
	return h.last
}

// currentLeader is like Raft's LeaderWithID, but stays up to date while Raft's main goroutine is blocked.
func (r *Replica) currentLeader() (raft.ServerAddress, raft.ServerID) {
	if a := r.transport.heartbeats.aheadOf(r.raft.CurrentTerm()); a != nil {
		return r.transport.DecodePeer(a.Addr), raft.ServerID(a.ID)
	}
	return r.raft.LeaderWithID()
}

// SetHeartbeatHandler implements raft.Transport. It discards Raft's handler; see [heartbeatReceiver].
func (t *transport) SetHeartbeatHandler(func(raft.RPC)) {}

// receiveHeartbeat responds to a heartbeat on the connection's goroutine. Success means that this replica has not voted
// in a later term, which is all that [Replica.Verify] needs: Raft raises its term before it votes.
func (r *Replica) receiveHeartbeat(rpc raft.RPC) {
	select {
	case <-r.transport.quit:
		return
	default:
	}

	a := rpc.Command.(*raft.AppendEntriesRequest)
	term := r.raft.CurrentTerm()
	accepted := a.Term >= term
	if accepted {
		first := r.transport.heartbeats.record(a)
		if first {
			r.signal() // Leader now returns the sender
		}
	}

	header := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(r.cfg.ID), Addr: []byte(r.cfg.Node)}
	rpc.Respond(&raft.AppendEntriesResponse{
		RPCHeader: header,
		Term:      max(term, a.Term),
		LastLog:   r.raft.LastIndex(),
		Success:   accepted,
	}, nil)
}
