package system

import (
	"context"
	"encoding/binary"
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// maxCalls limits the concurrent calls from other nodes. Further calls are refused as Unavailable.
const maxCalls = 1024

// callTimeout is for callers without a deadline.
const callTimeout = 10 * time.Second

// A Handler serves a call from another node, on its own goroutine. ctx carries the caller's deadline. The handler owns
// request.
type Handler func(ctx context.Context, from string, request []byte) ([]byte, error)

// HandleCall registers the handler for an operation. Operation numbers are part of the wire protocol, and must never be
// reused.
func (s *System) HandleCall(op byte, h Handler) { s.handlers[op].Store(&h) }

// Call makes an RPC to a node, which may be this one, rather than to a shard. Any error that does not come from the
// handler is Unavailable, and means that the outcome is unknown.
func (s *System) Call(ctx context.Context, node string, op byte, request []byte) ([]byte, error) {
	if _, ok := ctx.Deadline(); !ok {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, callTimeout)
		defer cancel()
	}
	if node == s.name() {
		return s.handle(ctx, node, op, request)
	}

	r := s.remote.Load()
	if r == nil {
		return nil, domain.Errorf(domain.Unavailable, "This is a standalone node.")
	}

	number, answers := s.expect(node)
	defer s.pending.Delete(number)
	b := append(appendEnvelope(make([]byte, 0, envelopeHeader+16+len(request)), isCall, number), op)
	b = binary.AppendUvarint(b, uint64(max(remaining(ctx).Milliseconds(), 1)))
	r.send(node, nodeActor, append(b, request...))
	select {
	case a := <-answers:
		return a.value, a.err
	case <-ctx.Done():
		return nil, &domain.Error{
			Kind: domain.Unavailable,
			Msg:  "Node " + node + " is not responding.",
			Op:   "system.Call",
			Err:  ctx.Err(),
		}
	}
}

// handleCall starts a goroutine that serves a call from another node.
func (s *System) handleCall(msg []byte, from *actor.PID) {
	kind, number, body, err := openEnvelope(msg)
	if kind != isCall || from == nil {
		s.refuse(from, "message is not a call")
		return
	}

	reply := func(value []byte, err error) {
		b := appendAnswer(appendEnvelope(nil, isAnswer, number), shard.Reply{Err: err}, value)
		s.actors.Root.Send(from, wrapperspb.Bytes(b))
	}
	ms := uint64(0)
	n := 0
	if err == nil && len(body) > 1 {
		ms, n = binary.Uvarint(body[1:])
	}
	if n <= 0 {
		s.refuse(from, "unknown call format")
		reply(nil, domain.Errorf(domain.Unavailable,
			"This node does not support this call format. The nodes may be running different versions."))
		return
	}

	select {
	case s.calls <- struct{}{}:
	default:
		reply(nil, shard.ErrBusy)
		return
	}

	if !s.inbound.begin() {
		<-s.calls
		reply(nil, domain.Errorf(domain.Unavailable, "This node is stopping."))
		return
	}

	go func() {
		defer func() { s.inbound.running.Done(); <-s.calls }()
		s.guard(nodeActor, func() {
			ctx, cancel := context.WithTimeout(s.inbound.ctx, min(time.Duration(ms)*time.Millisecond, 10*time.Minute))
			defer cancel()
			reply(s.handle(ctx, from.Address, body[0], body[1+n:]))
		})
	}()
}

// inboundCalls tracks the calls from other nodes that are in progress.
type inboundCalls struct {
	ctx     context.Context // canceled when the node stops
	cancel  context.CancelFunc
	mu      sync.Mutex
	stopped bool           // guarded by mu
	running sync.WaitGroup // incremented only under mu, while stopped is false
}

// begin admits a call unless the node is stopping. If it returns true, the caller must call running.Done.
func (a *inboundCalls) begin() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if !a.stopped {
		a.running.Add(1)
	}
	return !a.stopped
}

// stop cancels the calls in progress, and waits for them.
func (a *inboundCalls) stop() {
	a.mu.Lock()
	a.stopped = true
	a.mu.Unlock()
	a.cancel()
	a.running.Wait()
}

func (s *System) handle(ctx context.Context, from string, op byte, request []byte) ([]byte, error) {
	h := s.handlers[op].Load()
	if h == nil {
		return nil, domain.Errorf(domain.Unavailable,
			"This node does not support call %d. It may be running a different version, or still starting.", op)
	}
	return (*h)(ctx, from, request)
}

// expected is a response that a caller is waiting for.
type expected struct {
	node    string // the node that was called
	answers chan answer
}

// expect registers a pending response from a node under a new correlation ID. The caller must delete it from s.pending.
func (s *System) expect(node string) (number uint64, answers chan answer) {
	number = s.next.Add(1)
	answers = make(chan answer, 1)
	s.pending.Store(number, expected{node, answers})
	return number, answers
}

// failPending fails all pending requests to a node whose connection was lost. Their outcome is unknown.
func (s *System) failPending(node string) {
	s.pending.Range(func(number, e any) bool {
		if e.(expected).node == node {
			if e, ok := s.pending.LoadAndDelete(number); ok {
				e.(expected).answers <- answer{retry: true, err: errLost}
			}
		}
		return true
	})
}

var errLost error = &domain.Error{
	Kind:       domain.Unavailable,
	Code:       domain.CodeOutcomeUnknown,
	RetryAfter: time.Second,
	Msg:        "The connection to another node was lost. The request may or may not have taken effect.",
}

// handleResponse passes a response to its waiting caller. It drops the response if the caller has given up.
func (s *System) handleResponse(msg []byte, from *actor.PID) {
	kind, number, body, err := openEnvelope(msg)
	if kind != isAnswer || err != nil {
		s.refuse(from, "message is not a response")
		return
	}

	e, ok := s.pending.LoadAndDelete(number)
	if !ok {
		return
	}

	a, err := readAnswer(body)
	if err != nil {
		s.refuse(from, "unknown response format")
		a = answer{err: domain.Wrap("system", err)}
	}
	e.(expected).answers <- a
}

// handleRequest passes a remote request to a shard's actor. It runs on the actor's goroutine.
func (s *System) handleRequest(a *shard.Actor, msg []byte, from *actor.PID) {
	kind, number, body, err := openEnvelope(msg)
	if kind != isRequest || from == nil {
		s.refuse(from, "message is not a request")
		return
	}

	reply := func(r shard.Reply) {
		var value []byte
		if r.Err == nil {
			value = encode(r.Value)
		}
		s.actors.Root.Send(from, wrapperspb.Bytes(appendAnswer(appendEnvelope(nil, isAnswer, number), r, value)))
	}
	if err != nil || len(body) < 3 {
		s.refuse(from, "unknown request format")
		reply(shard.Reply{Err: domain.Errorf(domain.Unavailable,
			"This node does not support this request format. The nodes may be running different versions.")})
		return
	}

	code := binary.BigEndian.Uint16(body)
	cmd, err := a.Decode(code, body[3:])
	if err != nil {
		s.refuse(from, "malformed request: "+err.Error())
		reply(shard.Reply{Err: err})
		return
	}

	a.Receive(&shard.Request{Code: code, Cmd: cmd, Answer: reply, Again: body[2]&flagAgain != 0})
}

// undelivered responds to a remote request for an actor that is not running on this node, so that the caller can retry
// elsewhere without waiting for a timeout. The request was not evaluated.
func (s *System) undelivered(e *actor.DeadLetterEvent) {
	m, ok := e.Message.(*wrapperspb.BytesValue)
	if !ok || e.PID == nil || e.Sender == nil || e.Sender.Address == s.name() {
		return // includes this node's own messages that did not reach a peer
	}

	kind, number, _, _ := openEnvelope(m.Value)
	service, index, ok := parseName(e.PID.Id)
	if kind != isRequest || !ok {
		return
	}

	r := shard.Reply{
		Retry: true,
		Err: &domain.Error{
			Kind:       domain.Unavailable,
			RetryAfter: time.Second,
			Msg:        "This node has no replica of " + e.PID.Id + ".",
		},
	}
	if sh := s.Shard(service, index); sh != nil {
		r.Leader = sh.Leader()
	}
	s.actors.Root.Send(e.Sender, wrapperspb.Bytes(appendAnswer(appendEnvelope(nil, isAnswer, number), r, nil)))
}

// refuse logs an invalid message from a peer, at most once a minute for each node and reason.
func (s *System) refuse(from *actor.PID, what string) {
	node := "nobody"
	if from != nil {
		node = from.Address
	}
	if s.faults.first(node + what) {
		s.log.Warn("rejected an unrecognized message from a node", "node", node, "what", what)
	}
}
