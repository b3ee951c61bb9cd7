package replica

import (
	"context"
	"fmt"
	"time"

	"github.com/hashicorp/raft"
)

// Lead implements [Log]. It commits a barrier entry, once per term.
func (r *Replica) Lead(ctx context.Context) error {
	term := r.raft.CurrentTerm()
	if r.raft.State() != raft.Leader || r.closing.Load() || !r.beginAppend() {
		return ErrNotLeader
	}
	if r.led.Load() == term && !r.broken.Load() && r.leads(term) {
		r.endAppend()
		return nil
	}

	answer := make(chan error, 1)
	go func() {
		defer r.endAppend()
		answer <- r.await(r.raft.Barrier(0))
	}()
	select {
	case err := <-answer:
		if err != nil || r.broken.Load() || !r.leads(term) {
			return ErrNotLeader
		}
		r.led.Store(term)
		return nil
	case <-ctx.Done():
		return fmt.Errorf("%w: %w", ErrNotLeader, ctx.Err())
	}
}

func (r *Replica) leads(term uint64) bool {
	return r.raft.State() == raft.Leader && r.raft.CurrentTerm() == term && !r.diskStalled()
}

// Verify implements [Log]. It confirms leadership with a quorum, as a linearizable read requires. Raft's VerifyLeader
// is not enough: it accepts responses to earlier requests, so another leader may have been elected and have committed
// entries between such a response and this call. Verify counts only responses to requests sent after the call.
func (r *Replica) Verify() error {
	if r.closing.Load() || r.broken.Load() {
		return ErrNotLeader
	}

	term := r.raft.CurrentTerm()
	if r.led.Load() != term { // a new term: other leaders' commits may not be applied here yet
		return r.Lead(context.Background())
	}

	since := r.transport.sent.Load()
	defer r.transport.pacer.hurry()()
	for {
		news := r.transport.nextResponse()
		if r.await(r.raft.VerifyLeader()) != nil || !r.leads(term) {
			return ErrNotLeader
		}
		if r.confirmed(term, since) {
			return nil
		}
		if !r.pause(news) {
			return ErrNotLeader
		}
	}
}

// LeadsAlone implements [Log]. Another replica can be elected only with this one's vote, which would end its term.
func (r *Replica) LeadsAlone() bool {
	return r.onlyVoter() && r.leads(r.led.Load()) && !r.closing.Load() && !r.broken.Load()
}

// confirmed reports whether a quorum has acknowledged this replica as the leader of term, in responses to requests
// numbered above since.
func (r *Replica) confirmed(term, since uint64) bool {
	voters := 0
	yes := 0
	for _, s := range r.raft.GetConfiguration().Configuration().Servers {
		if s.Suffrage != raft.Voter {
			continue
		}
		voters++
		if string(s.ID) == r.cfg.ID || r.transport.accepted(s.ID, term, since) {
			yes++
		}
	}
	return yes > voters/2
}

// pause waits for a peer's response, for at most a tenth of the heartbeat timeout. It returns false if Raft stops.
func (r *Replica) pause(news <-chan struct{}) bool {
	t := time.NewTimer(r.cfg.Heartbeat / 10)
	defer t.Stop()
	select {
	case <-news:
	case <-t.C:
	case <-r.done:
		return false
	}
	return true
}
