package peer

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"ticketing/internal/pemfile"
)

// ALPN protocol names for gRPC and for plain streams.
const (
	protoActors = "h2"
	protoStream = "ticketing/1"
)

// material holds a node's certificate, trust roots and TLS configurations. It is replaced as a whole when its files
// change.
type material struct {
	roots    *x509.CertPool
	cert     tls.Certificate
	sessions tls.ClientSessionCache
	both     *tls.Config // for a server with gRPC and streams
	stream   *tls.Config // for a server with only streams
}

// certReloader reloads the certificate files when they change.
type certReloader struct {
	p *Peers

	mu    sync.Mutex
	stamp [3]stamp // size and time of the files at the last attempt
	cur   *material
}

type stamp struct {
	size int64
	time time.Time
}

// get returns the current material. If changed files are invalid, it logs that and keeps the previous material.
func (k *certReloader) get() *material {
	k.mu.Lock()
	defer k.mu.Unlock()
	stamps, err := k.stamps()
	if err == nil && stamps == k.stamp {
		return k.cur
	}
	if err == nil {
		k.stamp = stamps
		err = k.load()
	}
	if err != nil && k.p.refusals.first(refusalKey{kind: "reload"}) {
		k.p.cfg.Log.Warn("new cluster certificate is invalid; keeping the current one", "error", err)
	}
	return k.cur
}

func (k *certReloader) stamps() (s [3]stamp, err error) {
	for i, file := range [...]string{k.p.cfg.CA, k.p.cfg.Cert, k.p.cfg.Key} {
		info, err := os.Stat(file)
		if err != nil {
			return s, err
		}
		s[i] = stamp{info.Size(), info.ModTime()}
	}
	return s, nil
}

// load reads the files, and activates them if they belong to this node. k.mu must be held.
func (k *certReloader) load() error {
	c := &k.p.cfg
	caPEM, err := pemfile.Read(c.CA)
	if err != nil {
		return err
	}

	ca, cluster, err := parseAuthority(caPEM)
	if err != nil {
		return fmt.Errorf("%s: %w", c.CA, err)
	}
	if cluster != c.Cluster {
		return fmt.Errorf("%s is the CA of cluster %s, but this node belongs to cluster %s", c.CA, cluster, c.Cluster)
	}

	m := &material{roots: x509.NewCertPool(), sessions: tls.NewLRUClientSessionCache(256)}
	m.roots.AddCert(ca)
	if m.cert, err = pemfile.KeyPair(c.Cert, c.Key); err != nil {
		return err
	}
	if err := k.checkOwn(m); err != nil {
		return fmt.Errorf("%s: %w", c.Cert, err)
	}

	m.both, m.stream = k.server(m, protoActors, protoStream), k.server(m, protoStream)
	k.cur = m
	return nil
}

// checkOwn verifies this node's certificate. One that is expired or not yet valid only causes a warning: peers will
// reject it, but the node's data must stay accessible.
func (k *certReloader) checkOwn(m *material) error {
	leaf := m.cert.Leaf
	node, err := verifyNode(leaf, m.roots, k.p.cfg.Cluster, x509.ExtKeyUsageClientAuth, k.p.cfg.Now())
	var r *refusal
	if errors.As(err, &r) && (r.kind == "expired" || r.kind == "not yet valid") {
		k.p.cfg.Log.Warn("other nodes will reject this node's certificate", "reason", err.Error(), "file", k.p.cfg.Cert)
		_, node, err = identity(leaf)
	}
	if err != nil {
		return err
	}
	if node != k.p.cfg.Node {
		return fmt.Errorf("the certificate is for node %s, but this node is %s", node, k.p.cfg.Node)
	}
	return nil
}

// server returns the TLS configuration for inbound connections.
func (k *certReloader) server(m *material, protos ...string) *tls.Config {
	p := k.p
	return &tls.Config{
		MinVersion:   tls.VersionTLS13,
		Certificates: []tls.Certificate{m.cert},
		ClientAuth:   tls.RequireAndVerifyClientCert,
		ClientCAs:    m.roots,
		NextProtos:   protos,
		Time:         p.cfg.Now,
		// This also runs for resumed sessions, whose certificates may have expired since.
		VerifyConnection: func(s tls.ConnectionState) error {
			_, err := p.verify(m, s, x509.ExtKeyUsageClientAuth)
			return err
		},
	}
}

// client returns the TLS configuration for an outbound connection to node, or to any member if node is empty.
func (p *Peers) client(m *material, node, proto string) *tls.Config {
	return &tls.Config{
		MinVersion:         tls.VersionTLS13,
		Certificates:       []tls.Certificate{m.cert},
		NextProtos:         []string{proto},
		Time:               p.cfg.Now,
		ServerName:         node, // the session cache key, not a host name
		ClientSessionCache: m.sessions,
		InsecureSkipVerify: true, // no host name check; VerifyConnection checks chain, time, cluster and node
		VerifyConnection: func(s tls.ConnectionState) error {
			is, err := p.verify(m, s, x509.ExtKeyUsageServerAuth)
			if err == nil && node != "" && is != node {
				err = refusef("other node", "reached node %s instead of %s", is, node)
			}
			return err
		},
	}
}

// verify checks the peer's certificate, and returns its node name.
func (p *Peers) verify(m *material, s tls.ConnectionState, usage x509.ExtKeyUsage) (string, error) {
	if len(s.PeerCertificates) == 0 {
		return "", refusef("no certificate", "the peer sent no certificate")
	}
	return verifyNode(s.PeerCertificates[0], m.roots, p.cfg.Cluster, usage, p.cfg.Now())
}
