package peer

import (
	"crypto/x509"
	"errors"
	"log/slog"
	"maps"
	"net"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"ticketing/internal/connlimit"
)

// Config configures a node's inbound and outbound connections.
type Config struct {
	Cluster string // ID
	Node    string // this node's name

	// Paths of the PEM files with the authority's certificate, this node's certificate and its key. They are reloaded
	// when they change, so a certificate can be renewed without a restart.
	CA, Cert, Key string

	// Resolve returns a node's address (host:port). It is called often, and must be safe for concurrent use.
	Resolve func(node string) (address string, ok bool)
	// Admit authorizes a node with a valid certificate for a stream's purpose, or for [Actors]. An error refuses the
	// connection. For a stream, up to 255 bytes of its text are sent to the peer, so it should be a readable sentence.
	// Admit is called concurrently for every connection, and counts toward the handshake timeout.
	Admit func(node, purpose string) error

	Log        *slog.Logger     // default slog.Default()
	Now        func() time.Time // default time.Now
	Handshake  time.Duration    // timeout for establishing a connection, on either side; default 5 s
	Handshakes int              // concurrent inbound handshakes, of up to 100 KiB each; default [DefaultHandshakes]
}

// DefaultHandshakes is the default of [Config.Handshakes].
const DefaultHandshakes = 512

// Actors is the purpose that [Config.Admit] receives for gRPC connections.
const Actors = "actors"

// A Handler serves an accepted stream from a node. It owns the connection, and must return soon after it is closed.
type Handler func(conn net.Conn, node string, arg []byte)

// Peers manages a node's connections to other nodes. It is safe for concurrent use.
type Peers struct {
	cfg      Config
	certs    certReloader
	refusals refusals

	unauthenticated *connlimit.Set

	mu        sync.Mutex
	handlers  map[string]handler
	conns     map[*stream]struct{}
	listeners map[net.Listener]struct{}
	closed    chan struct{}
	running   sync.WaitGroup // handlers
}

type handler struct {
	admit func(arg []byte) error // nil accepts every argument
	serve Handler
}

// New loads the certificates. Its errors tell the operator what to fix.
func New(c Config) (*Peers, error) {
	if c.Resolve == nil || c.Admit == nil {
		return nil, errors.New("peer: Resolve and Admit are required")
	}
	if !validNode(c.Node) {
		return nil, badNode(c.Node)
	}
	if c.Log == nil {
		c.Log = slog.Default()
	}
	if c.Now == nil {
		c.Now = time.Now
	}
	if c.Handshake == 0 {
		c.Handshake = 5 * time.Second
	}
	if c.Handshakes == 0 {
		c.Handshakes = DefaultHandshakes
	}
	p := &Peers{
		cfg:       c,
		handlers:  map[string]handler{},
		conns:     map[*stream]struct{}{},
		listeners: map[net.Listener]struct{}{},
		closed:    make(chan struct{}),
	}
	p.unauthenticated = connlimit.NewSet(c.Handshakes)
	p.refusals = refusals{log: c.Log, now: c.Now, last: map[refusalKey]time.Time{}}
	p.certs.p = p
	stamps, err := p.certs.stamps()
	if err != nil {
		return nil, err
	}

	p.certs.stamp = stamps
	if err := p.certs.load(); err != nil {
		return nil, err
	}
	return p, nil
}

// Certificate returns this node's certificate.
func (p *Peers) Certificate() *x509.Certificate { return p.certs.get().cert.Leaf }

// Expires returns when this node's certificate expires.
func (p *Peers) Expires() time.Time { return p.Certificate().NotAfter }

// Handle registers the handler for a purpose, replacing any earlier one. A purpose has at most 255 bytes. Each stream
// is served on its own goroutine. A panic is logged, and closes the stream.
func (p *Peers) Handle(purpose string, fn Handler) { p.handle(purpose, handler{serve: fn}) }

func (p *Peers) handle(purpose string, h handler) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.handlers[purpose] = h
}

// Expel closes the connections that [Config.Admit] no longer allows. Call it after the membership changes.
func (p *Peers) Expel() {
	for _, s := range p.all() {
		if p.cfg.Admit(s.node, s.purpose) != nil {
			_ = s.NetConn().Close()
		}
	}
}

// all returns the connections that are open.
func (p *Peers) all() []*stream {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Collect(maps.Keys(p.conns))
}

// Close closes all connections, refuses new ones, and waits for all handlers to return.
func (p *Peers) Close() error {
	p.mu.Lock()
	select {
	case <-p.closed:
	default:
		close(p.closed)
	}

	var errs []error
	for ln := range p.listeners {
		if err := ln.Close(); !errors.Is(err, net.ErrClosed) {
			errs = append(errs, err)
		}
	}
	p.mu.Unlock()

	for _, s := range p.all() { // track refuses new ones from here on
		_ = s.NetConn().Close() // skip the TLS close_notify, which could block on a peer that does not read
	}

	p.running.Wait()
	return errors.Join(errs...)
}

var errClosed = refusef("closed", "this node is stopping")

func (p *Peers) stopping() bool {
	select {
	case <-p.closed:
		return true
	default:
		return false
	}
}

// run starts a handler for an accepted stream.
func (p *Peers) run(s *stream, purpose string, h handler, arg []byte) {
	go func() {
		defer p.running.Done()
		defer func() {
			if r := recover(); r != nil {
				p.cfg.Log.Error("stream handler failed", "purpose", purpose, "node", s.node, "panic", r, "stack",
					string(debug.Stack()))
				_ = s.Close()
			}
		}()
		h.serve(s, s.node, arg)
	}()
}
