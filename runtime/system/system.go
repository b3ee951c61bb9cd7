// Package system routes requests to shard actors, and is the only package that imports proto.actor. Every shard has a
// mailbox whose name is the same on all nodes. [System.Ask] routes a request by slot to the actor on the shard's
// leader, which may be on another node ([System.Connect]). Correctness does not depend on routing: the shard engine
// ensures that a command takes effect once, and only through the current leader.
//
// # Remote calls
//
// proto.actor's remoting carries only one message type, google.protobuf.BytesValue, encoded as in envelope.go. An
// unknown type name would crash the receiver, so an interceptor rejects all other types. Delivery is at most once:
// callers set their own deadlines and retry with the same command ID. PIDs contain node names, which the dialer
// resolves to addresses.
//
// The leader table is updated by local replicas and by hints in replies. proto.actor's cluster reads it through our
// IdentityLookup, and gets the control service's member list through our ClusterProvider. A member is never dropped for
// being unresponsive.
package system

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"ticketing/runtime/shard"
)

// System is the actor system of a node.
type System struct {
	actors *actor.ActorSystem
	run    dispatcher
	log    *slog.Logger
	tracer Tracer                              // nil if tracing is off
	shards atomic.Pointer[map[string][]*Shard] // by service; copy-on-write in Define
	remote atomic.Pointer[remoting]            // nil on a standalone node

	pending  sync.Map                     // correlation ID → expected
	next     atomic.Uint64                // the last correlation ID; see New
	handlers [256]atomic.Pointer[Handler] // by operation
	calls    chan struct{}                // semaphore for inbound calls
	inbound  inboundCalls                 // inbound calls in progress
	faults   logLimiter                   // rate-limits warnings about invalid messages
}

// A Receiver handles an actor's messages, one at a time.
type Receiver interface{ Receive(msg any) }

// A Ref is an actor's mailbox.
type Ref struct {
	sys     *actor.ActorSystem
	pid     *actor.PID
	stopped <-chan struct{} // closed after the actor has handled its last message
}

// Send puts a message into the mailbox. It never blocks; a message to a stopped actor is dropped.
func (r Ref) Send(msg any) { r.sys.Root.Send(r.pid, msg) }

// New starts an actor system.
func New(log *slog.Logger) *System {
	// proto.actor logs every message to a stopped actor, which is normal during shutdown.
	quiet := actor.WithLoggerFactory(func(*actor.ActorSystem) *slog.Logger { return slog.New(slog.DiscardHandler) })
	s := &System{actors: newActorSystem(quiet), log: log, calls: make(chan struct{}, maxCalls)}
	s.shards.Store(&map[string][]*Shard{})
	// Correlation IDs start at a random value, so that a late response to a request from before a restart cannot match
	// a new request.
	s.next.Store(rand.Uint64())
	s.actors.EventStream.Subscribe(func(event any) {
		if e, ok := event.(*actor.DeadLetterEvent); ok {
			s.undelivered(e)
		}
	})
	s.inbound.ctx, s.inbound.cancel = context.WithCancel(context.Background())
	s.run = dispatcher{make(chan func()), s.inbound.ctx.Done()}
	return s
}

// Spawn starts an actor. It fails if the name is in use.
func (s *System) Spawn(name string, r Receiver) (Ref, error) {
	return s.spawn(name, func(c actor.Context) {
		switch m := c.Message().(type) {
		case actor.SystemMessage, actor.AutoReceiveMessage:
		default:
			s.guard(name, func() { r.Receive(m) })
		}
	})
}

// spawn starts an actor that can receive remote messages.
func (s *System) spawn(name string, receive func(actor.Context)) (Ref, error) {
	stopped := make(chan struct{})
	props := actor.PropsFromFunc(func(c actor.Context) {
		receive(c)
		if _, last := c.Message().(*actor.Stopped); last {
			close(stopped)
		}
	}, actor.WithDispatcher(s.run))

	pid, err := s.actors.Root.SpawnNamed(props, name)
	if err != nil {
		return Ref{}, fmt.Errorf("system: %s: %w", name, err)
	}
	return Ref{s.actors, pid, stopped}, nil
}

// guard recovers from a panic in an actor. A restart would lose the actor's queue, and with it replies that callers are
// waiting for.
func (s *System) guard(name string, receive func()) {
	defer func() {
		if p := recover(); p != nil {
			s.log.Error("actor panicked", "actor", name, "panic", p, "stack", string(debug.Stack()))
		}
	}()
	receive()
}

// spawnShard starts a shard's actor, which accepts local and remote requests.
func (s *System) spawnShard(name string, a *shard.Actor) (Ref, error) {
	return s.spawn(name, func(c actor.Context) {
		switch m := c.Message().(type) {
		case actor.SystemMessage, actor.AutoReceiveMessage:
		case *wrapperspb.BytesValue:
			s.guard(name, func() { s.handleRequest(a, m.Value, c.Sender()) })
		default:
			s.guard(name, func() { a.Receive(m) })
		}
	})
}

// stopTimeout is how long an actor may take to finish its current message.
const stopTimeout = time.Minute

// stop stops the actor, and waits for it. proto.actor's StopFuture would give up after 10 seconds.
func (r Ref) stop() error {
	r.sys.Root.Stop(r.pid)
	select {
	case <-r.stopped:
		return nil
	case <-time.After(stopTimeout):
		return fmt.Errorf("system: %s is still busy after %v", r.pid.Id, stopTimeout)
	}
}

// Stop stops all actors, inbound calls and connections to other nodes. After it returns, none of them reads a database.
func (s *System) Stop() {
	s.inbound.stop()
	for _, shards := range *s.shards.Load() {
		for _, sh := range shards {
			if err := sh.Stop(); err != nil {
				s.log.Error("failed to stop an actor", "error", err)
			}
		}
	}
	if r := s.remote.Load(); r != nil {
		r.stop()
	}
	s.actors.Shutdown()
}
