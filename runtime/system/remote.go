package system

import (
	"context"
	"errors"
	"fmt"
	"net"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/asynkron/protoactor-go/cluster"
	"github.com/asynkron/protoactor-go/remote"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"ticketing/runtime/wire"
)

// Names of the actors, other than shards, that receive remote messages.
const (
	nodeActor    = "node"
	answersActor = "answers"
)

// Limits on one batch of messages between nodes.
const (
	maxBatch     = 64       // messages
	maxBatchSize = 64 << 20 // bytes
)

// onlyType is the only message type that nodes send to each other.
const onlyType = "google.protobuf.BytesValue"

// deadLetterType is the type of proto.actor's own response on behalf of a stopped actor. The answers actor ignores it.
const deadLetterType = "actor.DeadLetterResponse"

// Remote configures the connections to other nodes.
type Remote struct {
	Node        string // this node's name
	Listen      string // host:port on which proto.actor listens
	Credentials credentials.TransportCredentials
	// Dial connects to a node.
	Dial func(ctx context.Context, node string) (net.Conn, error)
	// Holders returns the nodes that hold replicas of a shard. The slice must not be modified.
	Holders func(service string, shard int) []string
}

// remoting holds proto.actor's cluster and its adapters.
type remoting struct {
	cfg      Remote
	sys      *System
	cluster  *cluster.Cluster
	provider *provider
	lookup   *lookup
}

// Connect starts listening for other nodes, and lets Ask and Call reach them. Call it at most once.
func (s *System) Connect(cfg Remote) (err error) {
	host, port, err := net.SplitHostPort(cfg.Listen)
	if err != nil {
		return fmt.Errorf("system: %w", err)
	}

	number, err := strconv.Atoi(port)
	if err != nil {
		return fmt.Errorf("system: the port of %s: %w", cfg.Listen, err)
	}
	if strings.Contains(host, ":") {
		host = "[" + host + "]"
	}
	r := &remoting{cfg: cfg, sys: s, provider: &provider{}, lookup: &lookup{sys: s}}
	for name, receive := range map[string]func([]byte, *actor.PID){
		nodeActor:    s.handleCall,
		answersActor: s.handleResponse,
	} {
		_, err := s.spawn(name, func(c actor.Context) {
			if m, ok := c.Message().(*wrapperspb.BytesValue); ok {
				s.guard(name, func() { receive(m.Value, c.Sender()) })
			}
		})
		if err != nil {
			return err
		}
	}

	conf := remote.Configure(host, number, remote.WithAdvertisedHost(cfg.Node),
		remote.WithEndpointWriterBatchSize(maxBatch),
		remote.WithEndpointWriterQueueSize(1024), // grows on demand; the default allocates 15 MiB per peer
		remote.WithServerOptions(grpc.Creds(cfg.Credentials), grpc.ConnectionTimeout(5*time.Second),
			grpc.MaxRecvMsgSize(maxBatchSize), grpc.ChainStreamInterceptor(r.intercept), grpc.ChainUnaryInterceptor(refuseUnary),
			grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: time.Second, PermitWithoutStream: true}),
			grpc.KeepaliveParams(keepalive.ServerParameters{Time: 10 * time.Second, Timeout: 5 * time.Second})),
		remote.WithDialOptions(grpc.WithTransportCredentials(cfg.Credentials), grpc.WithContextDialer(cfg.Dial),
			grpc.WithNoProxy(), grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxBatchSize),
				grpc.MaxCallSendMsgSize(maxBatchSize)),
			grpc.WithKeepaliveParams(keepalive.ClientParameters{
				Time:                10 * time.Second, // gRPC's minimum
				Timeout:             3 * time.Second,
				PermitWithoutStream: true,
			})))
	conf.MaxRetryCount = 1 // the next message dials an unreachable node again
	c := cluster.New(s.actors, cluster.Configure("ticketing", r.provider, r.lookup, conf))
	defer func() {
		if p := recover(); p != nil { // proto.actor panics when it cannot listen
			err = fmt.Errorf("cluster.listen: %v", p)
		}
	}()
	s.actors.EventStream.Subscribe(func(event any) {
		if e, ok := event.(*remote.EndpointTerminatedEvent); ok {
			go s.failPending(e.Address) // Publish blocks on its subscribers
		}
	})
	// Start as a client, because a member would gossip, which uses other message types.
	c.StartClient()
	r.cluster = c
	s.remote.Store(r)
	return nil
}

// name returns this node's name, or "" on a standalone node.
func (s *System) name() string {
	if r := s.remote.Load(); r != nil {
		return r.cfg.Node
	}
	return ""
}

// send queues a message for a node without blocking. Delivery is at most once.
func (r *remoting) send(node, target string, msg []byte) {
	pid := actor.NewPID(node, target)
	if strings.Contains(target, "/") {
		if found := r.cluster.Get(target, kindShard); found != nil && found.Address == node {
			pid = found
		}
	}
	r.sys.actors.Root.RequestWithCustomSender(pid, wrapperspb.Bytes(msg), actor.NewPID(r.cfg.Node, answersActor))
}

// stop closes the connections. It shuts down each component, because Cluster.Shutdown panics on a client.
func (r *remoting) stop() {
	_ = r.provider.Shutdown(true)
	r.lookup.Shutdown()
	r.cluster.Remote.Shutdown(false)
}

// intercept passes only well-formed batches of the permitted types to proto.actor, whose reader panics or exits the
// process on anything else.
func (r *remoting) intercept(srv any, ss grpc.ServerStream, info *grpc.StreamServerInfo,
	next grpc.StreamHandler) (err error) {
	defer func() {
		if p := recover(); p != nil {
			r.sys.log.Error("panic while reading a message from a node; connection closed", "panic", p, "stack",
				string(debug.Stack()))
			err = status.Error(codes.InvalidArgument, "malformed message")
		}
	}()
	node := ""
	if p, ok := peer.FromContext(ss.Context()); ok {
		if known, ok := p.AuthInfo.(interface{ PeerNode() string }); ok {
			node = known.PeerNode()
		}
	}
	return next(srv, &checkedStream{ss, r, node})
}

func refuseUnary(context.Context, any, *grpc.UnaryServerInfo, grpc.UnaryHandler) (any, error) {
	return nil, status.Error(codes.Unimplemented, "this node does not support this call")
}

// checkedStream validates a peer's messages before proto.actor sees them.
type checkedStream struct {
	grpc.ServerStream
	r    *remoting
	node string // the node named in the peer's certificate
}

func (c *checkedStream) RecvMsg(m any) error {
	err := c.ServerStream.RecvMsg(m)
	if code := status.Code(err); err != nil && code == codes.ResourceExhausted {
		c.complain("oversized batch")
	}
	if err != nil {
		return err
	}

	msg, ok := m.(*remote.RemoteMessage)
	if !ok {
		return status.Error(codes.InvalidArgument, "unknown message type")
	}
	if err := checkMessage(msg, c.node); err != nil {
		c.complain(err.Error())
		return status.Error(codes.InvalidArgument, err.Error())
	}
	return nil
}

func (c *checkedStream) complain(what string) {
	if c.r.sys.faults.first(what) {
		c.r.sys.log.Warn("rejected a message from a node; connection closed", "what", what)
	}
}

// checkMessage validates a message from a node.
func checkMessage(msg *remote.RemoteMessage, node string) error {
	switch t := msg.MessageType.(type) {
	case *remote.RemoteMessage_ConnectRequest:
		if t.ConnectRequest.GetServerConnection() == nil {
			return errors.New("unknown connection kind")
		}
		return nil
	case *remote.RemoteMessage_MessageBatch:
		return checkBatch(t.MessageBatch, node)
	}
	return errors.New("unknown message kind")
}

func checkBatch(b *remote.MessageBatch, node string) error {
	if b == nil || len(b.Envelopes) > 4*maxBatch {
		return errors.New("too many messages in a batch")
	}

	for _, name := range b.TypeNames {
		if name != onlyType && name != deadLetterType {
			return fmt.Errorf("unknown message type %.60q", name)
		}
	}

	for _, t := range b.Targets {
		if id := t.GetId(); id != nodeActor && id != answersActor && !strings.Contains(id, "/shard/") {
			return fmt.Errorf("%.60q does not accept messages from other nodes", id)
		}
	}

	for _, s := range b.Senders {
		if s.GetAddress() != node {
			return fmt.Errorf("sender address %.60q does not match the peer", s.GetAddress())
		}
	}

	for _, e := range b.Envelopes {
		switch {
		case e == nil, e.TypeId < 0 || int(e.TypeId) >= len(b.TypeNames), e.Target < 0 || int(e.Target) >= len(b.Targets),
			e.Sender < 0 || int(e.Sender) > len(b.Senders), e.SerializerId != 0 && e.SerializerId != -1:
			return errors.New("malformed batch")
		case b.TypeNames[e.TypeId] == deadLetterType && b.Targets[e.Target].GetId() != answersActor:
			return errors.New("response has no waiting recipient")
		}
	}
	return nil
}

// logLimiter limits each distinct log message to one per minute.
type logLimiter struct {
	mu   sync.Mutex
	said map[string]time.Time
}

// first reports whether a message has not been logged within the last minute, and records it if so.
func (o *logLimiter) first(what string) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	now := time.Now()
	if at, ok := o.said[what]; ok && now.Sub(at) < time.Minute {
		return false
	}
	if len(o.said) > 1000 || o.said == nil {
		o.said = map[string]time.Time{}
	}
	o.said[what] = now
	return true
}

// encode returns the encoding of a reply's value.
func encode(v any) []byte {
	if b, ok := v.(encoded); ok {
		return b
	}
	return wire.Marshal(v)
}
