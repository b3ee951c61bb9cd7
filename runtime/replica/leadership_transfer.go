package replica

import (
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// errTransfer means that leadership was not transferred, so this replica may still lead.
var errTransfer = errors.New("leadership transfer failed")

// Transfer hands leadership to the voter with the given ID, or to the most up-to-date voter if id is empty. It takes up
// to three heartbeat timeouts plus the duration of Config.Heir, and may refuse proposals during two of them. After an
// error other than ErrNotLeader, this replica may still lead, or the target may still take over.
//
// Raft's own LeadershipTransfer is not used, because it can deadlock. If leadership is lost while it waits for a
// replication goroutine that has exited, it blocks forever (on the send to triggerDeferErrorCh in raft.go). In every
// later term as leader, the replica then refuses all requests because a transfer is in progress.
func (r *Replica) Transfer(id string) error {
	others, err := r.transferTargets(id)
	if err != nil {
		return err
	}

	term := r.raft.CurrentTerm()
	if r.closing.Load() || !r.leads(term) {
		return ErrNotLeader
	}

	r.cfg.hooks.at("transfer waits for a response")
	next, found := r.successor(others, term)
	if !found {
		return r.transferError(term, others[0], "is not responding")
	}

	// The lock is taken only now, so that repeated requests for an unreachable target cannot block other transfers.
	if !r.leads(term) || !r.transferMu.TryLock() {
		return ErrNotLeader
	}
	defer r.transferMu.Unlock()

	if r.cfg.Heir != nil {
		r.cfg.Heir(string(next.Address))
	}
	r.transferring.Store(true)
	defer r.transferring.Store(false)
	if !r.until(term, func() bool {
		return r.appending.Load() == 0 && r.transport.matched(next.ID, term) >= r.raft.LastIndex()
	}) {
		return r.transferError(term, next, "has not caught up")
	}

	r.cfg.hooks.at("transfer asks")
	asked := make(chan error, 1)
	go func() { // may block until the transport times out; a late request is harmless
		req := &raft.TimeoutNowRequest{RPCHeader: raft.RPCHeader{
			ProtocolVersion: raft.ProtocolVersionMax,
			ID:              []byte(r.cfg.ID),
			Addr:            r.transport.EncodePeer(raft.ServerID(r.cfg.ID), r.transport.LocalAddr()),
		}}
		asked <- r.transport.TimeoutNow(next.ID, next.Address, req, &raft.TimeoutNowResponse{})
	}()
	var failed error
	r.until(term, func() bool {
		select {
		case failed = <-asked:
		default:
		}
		return failed != nil
	})
	if failed != nil {
		return r.transferError(term, next, failed.Error())
	}
	return r.transferError(term, next, "did not take over")
}

// ReachOut opens the connections that this replica will need as a leader, and returns when each is established or has
// failed. Clients wait during a leader change, and on a busy machine, handshakes would take half of that time.
func (r *Replica) ReachOut() {
	var wg sync.WaitGroup
	for _, s := range r.raft.GetConfiguration().Configuration().Servers {
		for range idleConns {
			if string(s.ID) != r.cfg.ID {
				wg.Go(func() { r.transport.warmUp(raft.ServerID(r.cfg.ID), s.ID, s.Address) })
			}
		}
	}
	wg.Wait()
}

// beginAppend registers a call that appends to the log. It returns false during a leadership transfer. Otherwise the
// caller must call endAppend once it knows the entry's outcome.
//
// A transfer must drain these calls, because Raft counts an entry as the last one only after it is synced. An entry in
// flight could reach this node's disk, and perhaps others, but not the target's. Those nodes would deny the target
// their votes after this one has stepped down, leaving the group without a leader for an election timeout.
func (r *Replica) beginAppend() bool {
	r.appending.Add(1) // before reading transferring: Transfer sets that first, and then reads the count
	if r.transferring.Load() {
		r.endAppend()
		return false
	}
	return true
}

func (r *Replica) endAppend() {
	if r.appending.Add(-1) == 0 && r.transferring.Load() {
		r.transport.mu.Lock()
		defer r.transport.mu.Unlock()
		r.transport.broadcast()
	}
}

// transferError returns the error for a failed transfer, or nil if this replica no longer leads in term.
func (r *Replica) transferError(term uint64, next raft.Server, why string) error {
	if !r.leads(term) {
		return nil
	}
	return fmt.Errorf("replica %s: %w: %s %s", r.cfg.Name, errTransfer, next.ID, why)
}

// transferTargets returns the voter with the given ID, or all other voters if id is empty.
func (r *Replica) transferTargets(id string) (voters []raft.Server, err error) {
	for _, s := range r.raft.GetConfiguration().Configuration().Servers {
		if s.Suffrage == raft.Voter && string(s.ID) != r.cfg.ID && (id == "" || string(s.ID) == id) {
			voters = append(voters, s)
		}
	}
	switch {
	case len(voters) > 0:
		return voters, nil
	case id == "":
		return nil, fmt.Errorf("replica %s: %w: there is no other voter", r.cfg.Name, errTransfer)
	}
	return nil, fmt.Errorf("replica %s: %s is not another voter in the group", r.cfg.Name, id)
}

// successor selects the transfer target: the voter with the longest matching log among those that respond now.
func (r *Replica) successor(voters []raft.Server, term uint64) (next raft.Server, found bool) {
	since := r.transport.sent.Load()
	r.until(term, func() bool {
		for _, s := range voters {
			if r.transport.accepted(s.ID, term, since) &&
				(!found || r.transport.matched(s.ID, term) > r.transport.matched(next.ID, term)) {
				next = s
				found = true
			}
		}
		return found
	})
	return next, found
}

// until waits for cond, and rechecks it after each peer response. It gives up after a heartbeat timeout, or when this
// replica no longer leads in term.
func (r *Replica) until(term uint64, cond func() bool) bool {
	for end := time.Now().Add(r.cfg.Heartbeat); ; {
		news := r.transport.nextResponse()
		switch {
		case cond():
			return true
		case !r.leads(term), time.Now().After(end), !r.pause(news):
			return false
		}
	}
}
