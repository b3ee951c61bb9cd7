package peer

import (
	"context"
	"crypto/tls"
	"net"

	"google.golang.org/grpc/credentials"
)

// Info is the gRPC AuthInfo of an authenticated connection.
type Info struct {
	credentials.TLSInfo
	Node string // the peer's node name
}

// PeerNode returns the peer's node name.
func (i Info) PeerNode() string { return i.Node }

// Credentials returns the gRPC transport credentials for clients and servers. A client's target is a node name, which
// [Peers.DialContext] resolves. A server listens on the node's only port, and the credentials divert plain streams
// before gRPC sees them.
func (p *Peers) Credentials() credentials.TransportCredentials { return grpcCredentials{p} }

type grpcCredentials struct{ p *Peers }

// ClientHandshake implements credentials.TransportCredentials.
func (c grpcCredentials) ClientHandshake(ctx context.Context, authority string, raw net.Conn) (net.Conn,
	credentials.AuthInfo, error) {
	node := authority
	if host, _, err := net.SplitHostPort(authority); err == nil {
		node = host
	}
	if !validNode(node) {
		return nil, nil, badNode(node)
	}
	ctx, cancel := context.WithTimeout(ctx, c.p.cfg.Handshake)
	defer cancel()
	below := &coalescer{Conn: raw}
	conn := tls.Client(below, c.p.client(c.p.certs.get(), node, protoActors))
	if err := conn.HandshakeContext(ctx); err != nil {
		return nil, nil, err
	}

	// proto.actor leaves its outbound connections open when it stops, so [Peers.Close] has to close them.
	s := &stream{Conn: conn, below: below, p: c.p, node: node, purpose: Actors}
	if err := c.p.track(s, 0); err != nil {
		return nil, nil, err // gRPC closes the connection
	}
	return s, info(conn, node), nil
}

// ServerHandshake implements credentials.TransportCredentials.
func (c grpcCredentials) ServerHandshake(raw net.Conn) (net.Conn, credentials.AuthInfo, error) {
	from := raw.RemoteAddr()
	a, err := c.serve(raw)
	if err != nil {
		if err != credentials.ErrConnDispatched {
			c.p.refused(from, err)
		}
		return nil, nil, err // gRPC closes the connection, unless it is dispatched
	}
	s := &stream{Conn: a.Conn, below: a.below, p: c.p, node: a.node, purpose: Actors}
	if err := c.p.track(s, 0); err != nil {
		return nil, nil, err
	}
	return s, info(a.Conn, a.node), nil
}

func (c grpcCredentials) serve(raw net.Conn) (*accepted, error) {
	leave, err := c.p.acquireHandshake(raw)
	if err != nil {
		return nil, err
	}
	defer leave()

	a, err := c.p.handshake(raw, func(m *material) *tls.Config { return m.both })
	if err != nil {
		return nil, err
	}

	switch a.ConnectionState().NegotiatedProtocol {
	case protoActors:
		if err := c.p.cfg.Admit(a.node, Actors); err != nil {
			return nil, refusef("not admitted: "+a.node+" "+Actors, "%w", err)
		}
		return a, nil
	case protoStream:
		a.raw.detach()
		if err := c.p.receive(a); err != nil {
			return nil, err
		}
		return nil, credentials.ErrConnDispatched
	}
	return nil, refusef("protocol", "the peer offered no supported protocol")
}

func info(conn *tls.Conn, node string) Info {
	return Info{credentials.TLSInfo{
		State:          conn.ConnectionState(),
		CommonAuthInfo: credentials.CommonAuthInfo{SecurityLevel: credentials.PrivacyAndIntegrity},
	}, node}
}

// Info implements credentials.TransportCredentials.
func (c grpcCredentials) Info() credentials.ProtocolInfo {
	return credentials.ProtocolInfo{SecurityProtocol: "tls"}
}

// Clone implements credentials.TransportCredentials.
func (c grpcCredentials) Clone() credentials.TransportCredentials { return c }

// OverrideServerName implements credentials.TransportCredentials. Nodes have no other names.
func (c grpcCredentials) OverrideServerName(string) error { return nil }
