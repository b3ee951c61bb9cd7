package peer

import (
	"context"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

const (
	maxHeader = 4096 // bytes after the length prefix
	maxReason = 255  // bytes
)

// A stream is a tracked connection: either a "ticketing/1" stream, or a gRPC connection. Close stops tracking it.
type stream struct {
	*tls.Conn
	below   *coalescer
	p       *Peers
	node    string
	purpose string

	large   sync.Mutex // one large write at a time
	writing atomic.Int32
}

// Write implements net.Conn.
func (s *stream) Write(p []byte) (int, error) {
	if len(p) <= recordBytes {
		return s.Conn.Write(p)
	}
	s.writing.Add(1)
	defer s.writing.Add(-1)
	s.large.Lock()
	defer s.large.Unlock()
	return s.below.coalesce(func() (int, error) { return s.Conn.Write(p) })
}

// Close implements net.Conn. Like tls.Conn.Close, it does not wait for a write in progress.
func (s *stream) Close() error {
	s.p.untrack(s)
	if s.writing.Load() > 0 {
		return s.below.Close()
	}
	return s.Conn.Close()
}

func (p *Peers) untrack(s *stream) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.conns, s)
}

// track registers a stream, so that [Peers.Close] closes it. accepted is 1 if the caller will start a handler, or else
// 0.
func (p *Peers) track(s *stream, accepted int) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopping() {
		return errClosed
	}
	p.conns[s] = struct{}{}
	p.running.Add(accepted)
	return nil
}

func encodeHeader(purpose string, arg []byte) ([]byte, error) {
	n := 1 + len(purpose) + len(arg)
	if len(purpose) > 255 || n > maxHeader {
		return nil, fmt.Errorf("the stream header is %d bytes; at most %d are allowed", n, maxHeader)
	}
	b := binary.BigEndian.AppendUint16(make([]byte, 0, 2+n), uint16(n))
	b = append(append(b, byte(len(purpose))), purpose...)
	return append(b, arg...), nil
}

func readHeader(r io.Reader) (purpose string, arg []byte, err error) {
	var size [2]byte
	if _, err := io.ReadFull(r, size[:]); err != nil {
		return "", nil, err
	}

	n := int(binary.BigEndian.Uint16(size[:]))
	if n < 1 || n > maxHeader {
		return "", nil, refusef("header", "the peer sent a header of %d bytes; 1 to %d are allowed", n, maxHeader)
	}

	b := make([]byte, n)
	if _, err := io.ReadFull(r, b); err != nil {
		return "", nil, err
	}
	if 1+int(b[0]) > n {
		return "", nil, refusef("header", "the peer sent a malformed header")
	}
	return string(b[1 : 1+b[0]]), b[1+b[0]:], nil
}

// readStatus reads the response to a header.
func readStatus(r io.Reader) error {
	var n [1]byte
	if _, err := io.ReadFull(r, n[:]); err != nil {
		return err
	}
	if n[0] == 0 {
		return nil
	}
	reason := make([]byte, n[0])
	if _, err := io.ReadFull(r, reason); err != nil {
		return err
	}
	return &Refused{Reason: string(reason)}
}

// Refused is the error for a stream that the peer refused after a successful handshake.
type Refused struct {
	Node   string // the node that refused
	Reason string // the peer's error message
}

func (r *Refused) Error() string { return "node " + r.Node + " refused: " + r.Reason }

var keepAlive = net.KeepAliveConfig{Enable: true, Idle: 10 * time.Second, Interval: 5 * time.Second, Count: 3}

// DialContext opens a plain TCP connection to a node. It is for gRPC, whose credentials then authenticate the peer.
func (p *Peers) DialContext(ctx context.Context, node string) (net.Conn, error) {
	address, ok := p.cfg.Resolve(node)
	if !ok {
		return nil, fmt.Errorf("node %s is not a member of this cluster", node)
	}
	return p.dial(ctx, address)
}

func (p *Peers) dial(ctx context.Context, address string) (net.Conn, error) {
	d := net.Dialer{KeepAliveConfig: keepAlive}
	return d.DialContext(ctx, "tcp", address)
}

// Open opens a stream to a member, whose certificate must name it. The error is a [*Refused] if the peer refuses the
// stream. ctx applies only to opening it.
func (p *Peers) Open(ctx context.Context, node, purpose string, arg []byte) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, p.cfg.Handshake)
	defer cancel()
	raw, err := p.DialContext(ctx, node)
	if err != nil {
		return nil, err
	}
	s, err := p.open(ctx, raw, node, purpose, arg)
	if err != nil {
		return nil, fmt.Errorf("connecting to node %s at %s: %w", node, raw.RemoteAddr(), err)
	}
	return s, nil
}

// OpenAt opens a stream to an address whose node is not known, and returns the node's name.
func (p *Peers) OpenAt(ctx context.Context, address, purpose string, arg []byte) (net.Conn, string, error) {
	ctx, cancel := context.WithTimeout(ctx, p.cfg.Handshake)
	defer cancel()
	raw, err := p.dial(ctx, address)
	if err != nil {
		return nil, "", err
	}
	s, err := p.open(ctx, raw, "", purpose, arg)
	if err != nil {
		return nil, "", fmt.Errorf("connecting to %s: %w", address, err)
	}
	return s, s.node, nil
}

// open runs the handshake and the header exchange on a connection. It closes the connection on failure.
func (p *Peers) open(ctx context.Context, raw net.Conn, node, purpose string, arg []byte) (_ *stream, err error) {
	header, err := encodeHeader(purpose, arg)
	if err != nil {
		return nil, errors.Join(err, raw.Close())
	}

	stop := context.AfterFunc(ctx, func() { _ = raw.SetDeadline(time.Unix(1, 0)) })
	m := p.certs.get()
	below := &coalescer{Conn: raw}
	s := &stream{
		Conn:    tls.Client(below, p.client(m, node, protoStream)),
		below:   below,
		p:       p,
		node:    node,
		purpose: purpose,
	}
	err = s.request(ctx, header)
	if err == nil && !stop() {
		err = ctx.Err()
	}
	if err == nil {
		err = p.track(s, 0)
	}
	if err != nil {
		_ = raw.Close()
		return nil, p.explainDial(s, err)
	}
	return s, nil
}

func (s *stream) request(ctx context.Context, header []byte) error {
	if err := s.HandshakeContext(ctx); err != nil {
		return err
	}
	state := s.ConnectionState()
	if state.NegotiatedProtocol != protoStream {
		return errors.New("the peer does not support streams")
	}
	_, s.node, _ = identity(state.PeerCertificates[0]) // already verified
	if _, err := s.Write(header); err != nil {
		return err
	}
	return readStatus(s)
}

// ErrCertificate means that one side rejected the other's certificate, because it names another cluster or node, or is
// outside of its validity period. Retrying does not help.
var ErrCertificate = errors.New("certificate rejected")

// explainDial classifies an error from opening a stream.
func (p *Peers) explainDial(s *stream, err error) error {
	var refused *Refused
	var bad *refusal // returned by verify
	var op *net.OpError
	switch {
	case errors.As(err, &refused):
		refused.Node = s.node
	case errors.As(err, &bad) && err != errClosed:
		return fmt.Errorf("%w: %w", ErrCertificate, err)
	case errors.As(err, &op) && op.Op == "remote error": // a TLS alert
		return fmt.Errorf("%w: the peer rejected this node's certificate: %w", ErrCertificate, err)
	}
	return err
}
