package peer

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"time"
	"unicode/utf8"
)

// linger is how long a refused peer has to read the reason.
const linger = time.Second

// maxHandshakeBytes is how much a peer can send before it is authenticated. It fits a chain of several RSA
// certificates. crypto/tls would buffer 256 KiB.
const maxHandshakeBytes = 16 << 10

// acquireHandshake counts a connection as unauthenticated until leave is called. It fails if there are too many.
func (p *Peers) acquireHandshake(conn net.Conn) (leave func(), err error) {
	leave, ok := p.unauthenticated.Add(conn)
	if !ok {
		return nil, refusef("too many", "too many concurrent connection attempts")
	}
	return leave, nil
}

// movable is a connection whose socket can be moved to another file descriptor below TLS.
type movable struct {
	net.Conn
	authenticated bool
	received      int // bytes before authentication
}

// Read implements net.Conn.
func (m *movable) Read(b []byte) (int, error) {
	if m.authenticated {
		return m.Conn.Read(b)
	}
	if m.received == maxHandshakeBytes {
		return 0, fmt.Errorf("the peer sent more than %d KiB", maxHandshakeBytes>>10)
	}

	n, err := m.Conn.Read(b[:min(len(b), maxHandshakeBytes-m.received)])
	m.received += n
	return n, err
}

// detach moves the socket to a new descriptor, so that holders of the old connection cannot affect it: gRPC clears the
// deadlines of connections that it has handed off. If the move fails, the connection is left as it is.
func (m *movable) detach() {
	tcp, ok := m.Conn.(*net.TCPConn)
	if !ok {
		return
	}

	f, err := tcp.File()
	if err != nil {
		return
	}
	defer f.Close()

	c, err := net.FileConn(f)
	if err != nil {
		return
	}

	_ = tcp.Close()
	m.Conn = c
	m.keepAlive()
}

func (m *movable) keepAlive() {
	if tcp, ok := m.Conn.(*net.TCPConn); ok {
		_ = tcp.SetKeepAliveConfig(keepAlive)
	}
}

// accepted is an inbound connection whose peer has presented a valid certificate.
type accepted struct {
	*tls.Conn
	raw   *movable
	below *coalescer
	node  string
}

// handshake runs the server side of the TLS handshake, within [Config.Handshake].
func (p *Peers) handshake(raw net.Conn, config func(*material) *tls.Config) (*accepted, error) {
	a := &accepted{raw: &movable{Conn: raw}}
	a.below = &coalescer{Conn: a.raw}
	a.raw.keepAlive()
	if err := raw.SetDeadline(time.Now().Add(p.cfg.Handshake)); err != nil {
		return nil, err
	}

	a.Conn = tls.Server(a.below, config(p.certs.get()))
	if err := a.Handshake(); err != nil {
		var bad *tls.CertificateVerificationError
		if errors.As(err, &bad) && len(bad.UnverifiedCertificates) > 0 {
			err = explainVerify(bad.Err, bad.UnverifiedCertificates[0], p.cfg.Now())
		}
		return nil, err
	}

	a.raw.authenticated = true
	_, a.node, _ = identity(a.ConnectionState().PeerCertificates[0]) // already verified
	return a, nil
}

// receive reads a stream's header, and starts its handler or sends the reason for refusing it. It owns the connection.
func (p *Peers) receive(a *accepted) error {
	err := p.start(a)
	if err != nil {
		var r *refusal
		if errors.As(err, &r) && err != errClosed { // a shutdown is not a refusal of the peer
			a.refuse(r.Error())
		}
		_ = a.raw.Close()
	}
	return err
}

func (p *Peers) start(a *accepted) error {
	purpose, arg, err := readHeader(a)
	if err != nil {
		return err
	}

	h, err := p.admit(a.node, purpose, arg)
	if err != nil {
		return err
	}

	s := &stream{Conn: a.Conn, below: a.below, p: p, node: a.node, purpose: purpose}
	if err := p.track(s, 1); err != nil {
		return err
	}

	_ = a.raw.SetDeadline(time.Now().Add(p.cfg.Handshake))
	if _, err := a.Write([]byte{0}); err != nil {
		p.untrack(s)
		p.running.Done()
		return err
	}

	_ = a.raw.SetDeadline(time.Time{})
	p.run(s, purpose, h, arg)
	return nil
}

// admit authorizes a stream, and returns its handler.
func (p *Peers) admit(node, purpose string, arg []byte) (handler, error) {
	p.mu.Lock()
	h, ok := p.handlers[purpose]
	p.mu.Unlock()
	if err := p.cfg.Admit(node, purpose); err != nil {
		return h, refusef("not admitted: "+node+" "+purpose, "%w", err)
	}
	if !ok {
		return h, &refusal{"unknown purpose", fmt.Errorf("node %s does not support streams for %q", p.cfg.Node, purpose), true}
	}
	if h.admit != nil {
		if err := h.admit(arg); err != nil {
			return h, &refusal{"argument of " + purpose, err, true}
		}
	}
	return h, nil
}

// refuse sends the reason to an authenticated peer, and briefly drains the connection. Closing it with unread data
// would reset it, and could discard the reason.
func (a *accepted) refuse(reason string) {
	if len(reason) > maxReason {
		reason = reason[:maxReason]
		for !utf8.ValidString(reason) {
			reason = reason[:len(reason)-1]
		}
	}
	_ = a.raw.SetDeadline(time.Now().Add(linger))
	if _, err := a.Write(append([]byte{byte(len(reason))}, reason...)); err != nil {
		return
	}
	if a.CloseWrite() == nil {
		_, _ = io.CopyN(io.Discard, a.raw.Conn, 64<<10)
	}
}

// Serve accepts only streams, for nodes without gRPC, until the listener or p is closed.
func (p *Peers) Serve(ln net.Listener) error {
	p.mu.Lock()
	if p.stopping() {
		p.mu.Unlock()
		return errors.Join(errClosed, ln.Close())
	}

	p.listeners[ln] = struct{}{}
	p.mu.Unlock()
	for delay := time.Duration(0); ; {
		conn, err := ln.Accept()
		if errors.Is(err, net.ErrClosed) {
			return nil
		}
		if err != nil { // back off, for example until file descriptors are free
			delay = min(max(2*delay, 5*time.Millisecond), time.Second)
			p.refusals.report("accept", nil, fmt.Errorf("accepting failed: %w", err))
			time.Sleep(delay)
			continue
		}
		delay = 0
		go p.accept(conn)
	}
}

func (p *Peers) accept(conn net.Conn) {
	err := p.serve(conn)
	if err != nil {
		p.refused(conn.RemoteAddr(), err)
		_ = conn.Close()
	}
}

func (p *Peers) serve(conn net.Conn) error {
	leave, err := p.acquireHandshake(conn)
	if err != nil {
		return err
	}
	defer leave()
	a, err := p.handshake(conn, func(m *material) *tls.Config { return m.stream })
	if err != nil {
		return err
	}
	if a.ConnectionState().NegotiatedProtocol != protoStream {
		return refusef("protocol", "the peer offered no supported protocol")
	}
	return p.receive(a)
}

// refused logs a refused connection.
func (p *Peers) refused(from net.Addr, err error) {
	if r := explain(err); r != nil && !p.stopping() {
		p.refusals.report(r.kind, from, r)
	}
}
