package system

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// Limits and retry timing of Ask.
const (
	maxWaiting   = 4096 // backpressure: concurrent callers per shard
	firstBackoff = time.Millisecond
	lastBackoff  = 64 * time.Millisecond
	askTimeout   = 10 * time.Second // for callers without a deadline
	// The timeout of an attempt on a remote node starts at firstAttempt, and doubles up to lastAttempt.
	firstAttempt = time.Second
	lastAttempt  = 4 * time.Second
	leaderPoll   = 50 * time.Millisecond // how often a waiting caller checks for a new leader
	// avoidFor is how long an unresponsive node is skipped, even if it is reported to be the leader.
	avoidFor = time.Second
)

type counter = atomic.Int64

// route implements Ask without tracing or stale reads.
func (s *System) route(ctx context.Context, service string, slot domain.Slot, code uint16,
	cmd any) (shard.Reply, error) {
	shards := s.Shards(service)
	if len(shards) == 0 {
		return shard.Reply{}, domain.Errorf(domain.Unavailable, "This node does not support service %s.", service)
	}

	sh := shards[slot.Shard(len(shards))]
	if sh.waiting.Add(1) > maxWaiting {
		sh.waiting.Add(-1)
		if a := sh.Local(); a != nil {
			a.Stats.Refused.Add(1)
		}
		return shard.Reply{}, shard.ErrBusy
	}
	defer sh.waiting.Add(-1)

	q := pendingRequest{code: code, cmd: cmd, timeout: firstAttempt}
	if _, ok := ctx.Deadline(); !ok {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, askTimeout)
		defer cancel()
	}

	var news <-chan struct{} // signals a new leader, from the second attempt on
	for backoff := firstBackoff; ; backoff = min(2*backoff, lastBackoff) {
		reply, answered := s.attempt(ctx, sh, &q)
		if !answered {
			return shard.Reply{}, shard.ErrUnknown
		}
		if !reply.Retry {
			return reply, reply.Err
		}
		q.tries++
		if !pause(ctx, backoff/2+rand.N(backoff), news) {
			return shard.Reply{}, shard.ErrUnknown
		}
		news = sh.leaderChanged()
	}
}

// pause backs off before another attempt, and returns false if ctx is done first. A new leader shortens the wait, but
// only to a quarter, so that nodes that name each other as the leader do not cause a busy loop.
func pause(ctx context.Context, d time.Duration, news <-chan struct{}) bool {
	for _, part := range [...]struct {
		d   time.Duration
		cut <-chan struct{}
	}{{d / 4, nil}, {d - d/4, news}} {
		t := time.NewTimer(part.d)
		select {
		case <-t.C:
		case <-part.cut:
		case <-ctx.Done():
			return false
		}
	}
	return true
}

// pendingRequest holds the state of a request across its attempts.
type pendingRequest struct {
	code    uint16
	cmd     any
	encoded []byte // encoded once, for remote attempts
	tries   int    // number of earlier attempts
	silent  string // the last node that did not respond; since is when that was detected
	since   time.Time
	timeout time.Duration
}

// avoids reports whether a node has recently failed to respond. Followers keep naming a dead node as their leader until
// the next election.
func (q *pendingRequest) avoids(node string) bool {
	return node == q.silent && time.Since(q.since) < avoidFor
}

// noAnswer records that a node did not respond.
func (q *pendingRequest) noAnswer(node string) { q.silent, q.since = node, time.Now() }

// attempt sends the request once, to the most likely leader. answered is false if ctx is done first.
func (s *System) attempt(ctx context.Context, sh *Shard, q *pendingRequest) (reply shard.Reply, answered bool) {
	l := sh.local.Load()
	node := s.target(sh, q)
	if l == nil && node == "" {
		return shard.Reply{Retry: true, Err: shard.ErrUnknown}, true
	}
	if node == "" {
		r := &shard.Request{Code: q.code, Cmd: q.cmd, Reply: make(chan shard.Reply, 1), Again: q.tries > 0}
		l.Send(r)
		select {
		case reply = <-r.Reply:
			sh.applyHint(s.name(), reply)
			return reply, true
		case <-ctx.Done():
		}
		return reply, false
	}
	return s.attemptAt(ctx, sh, node, q)
}

// target returns the node to try next, or "" for the local replica.
func (s *System) target(sh *Shard, q *pendingRequest) string {
	l := sh.local.Load()
	remote := s.remote.Load()
	if remote == nil || (l != nil && l.Actor.Leading()) {
		return ""
	}

	leader := sh.Leader()
	if leader == remote.cfg.Node {
		leader = ""
		if l != nil {
			return ""
		}
	}
	if leader != "" && !q.avoids(leader) {
		return leader
	}
	if l != nil && q.tries%2 == 0 { // the local replica may know the leader by now
		return ""
	}

	holders := remote.cfg.Holders(sh.Service, sh.Index)
	if len(holders) == 0 {
		return ""
	}
	if n := holders[(q.tries/2)%len(holders)]; !q.avoids(n) && (n != remote.cfg.Node || l == nil) {
		return n
	}
	return ""
}

// applyHint updates the cached leader from a reply's leader hint.
func (sh *Shard) applyHint(from string, reply shard.Reply) {
	switch {
	case !reply.Retry:
	case reply.Leader != "" && reply.Leader != from:
		sh.SetLeader(reply.Leader)
	case reply.Leader == "":
		sh.invalidateLeader(from)
	}
}

// attemptAt sends the request to a remote node. If the attempt times out or another leader appears, the outcome is
// unknown, and the reply asks for a retry elsewhere.
func (s *System) attemptAt(ctx context.Context, sh *Shard, node string,
	q *pendingRequest) (reply shard.Reply, answered bool) {
	if q.encoded == nil {
		q.encoded = wire.Marshal(q.cmd)
	}
	number, answers := s.expect(node)
	defer s.pending.Delete(number)
	s.remote.Load().send(node, Name(sh.Service, sh.Index),
		appendRequest(appendEnvelope(make([]byte, 0, envelopeHeader+3+len(q.encoded)), isRequest, number), q.code,
			q.tries > 0, q.encoded))
	until := time.Now().Add(q.timeout)
	look := time.NewTimer(leaderPoll)
	defer look.Stop()
	for {
		select {
		case a := <-answers:
			return s.remoteReply(sh, node, q, a), true
		case <-look.C:
			leader := sh.Leader()
			if late := time.Now().After(until); late || (leader != "" && leader != node && !q.avoids(leader)) {
				if late {
					q.timeout = min(2*q.timeout, lastAttempt)
				}
				sh.invalidateLeader(node)
				q.noAnswer(node)
				return shard.Reply{Retry: true, Err: shard.ErrUnknown}, true
			}
			look.Reset(leaderPoll)
		case <-ctx.Done():
			return reply, false
		}
	}
}

// remoteReply converts a remote node's response to a reply, and updates the cached leader.
func (s *System) remoteReply(sh *Shard, node string, q *pendingRequest, a answer) shard.Reply {
	reply := shard.Reply{
		Err:      a.err,
		Retry:    a.retry,
		Leader:   a.leader,
		Value:    encoded(a.value),
		Audited:  a.audited,
		Position: domain.Position{Service: sh.Service, Shard: sh.Index, Epoch: a.epoch, Seq: a.seq},
	}
	if !a.retry {
		sh.SetLeader(node)
	}
	if a.err == errLost {
		q.noAnswer(node)
	}
	sh.applyHint(node, reply)
	return reply
}

// encoded is a reply value from a remote node that has not been decoded yet.
type encoded []byte

func remaining(ctx context.Context) time.Duration {
	if d, ok := ctx.Deadline(); ok {
		return time.Until(d)
	}
	return askTimeout
}

// Command sends a command to a service, and returns the reply and the position of its effects in the shard's event log.
// It sets the command's ID and time if they are missing. A command that already has an ID also carries the context's
// audit record, if there is one.
func Command[R any](ctx context.Context, s *System, service string, slot domain.Slot, code uint16,
	c interface{ CommandMeta() *domain.Meta }) (R, domain.Position, error) {
	m := c.CommandMeta()
	if m.At.IsZero() {
		m.At = time.Now().UTC().Truncate(time.Millisecond)
	}
	if m.ID.IsZero() {
		m.ID = domain.NewCommandID(time.Now(), rand.Uint64())
		m.Fresh = true
	} else if auditor := domain.AuditorFrom(ctx); auditor != nil {
		m.Audit = auditor.Record(m.ID)
	}
	reply, position, err := ask[R](ctx, s, service, slot, code, c)
	domain.RecordPosition(ctx, position)
	return reply, position, err
}

// Query sends the query q, which must be a pointer, to a service. With [domain.AllowStale] in ctx, it falls back to the
// local replica if no leader responds.
func Query[R any](ctx context.Context, s *System, service string, slot domain.Slot, code uint16, q any) (R, error) {
	r, _, err := ask[R](ctx, s, service, slot, code, q)
	return r, err
}

// QueryWithPosition is [Query], and also returns the end of the shard's event log at the time of the read. A stale read
// has no position.
func QueryWithPosition[R any](ctx context.Context, s *System, service string, slot domain.Slot, code uint16,
	q any) (R, domain.Position, error) {
	return ask[R](ctx, s, service, slot, code, q)
}

func ask[R any](ctx context.Context, s *System, service string, slot domain.Slot, code uint16, c any) (R,
	domain.Position, error) {
	var r R
	reply, err := s.Ask(ctx, service, slot, code, c)
	if err != nil {
		return r, domain.Position{}, domain.Wrap(service, err)
	}
	if reply.Audited {
		if auditor := domain.AuditorFrom(ctx); auditor != nil {
			auditor.Committed()
		}
	}
	if b, ok := reply.Value.(encoded); ok {
		var decoded R // escapes to the heap, which a local reply need not
		err := wire.Unmarshal(b, &decoded)
		return decoded, reply.Position, domain.Wrap(service, err)
	}

	r, ok := reply.Value.(R)
	if !ok {
		return r, domain.Position{}, domain.Wrap(service,
			fmt.Errorf("operation %d returned %T, not %T", code, reply.Value, r))
	}
	return r, reply.Position, nil
}
