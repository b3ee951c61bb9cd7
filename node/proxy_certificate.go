package node

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/url"
	"time"

	"ticketing/gateway/certificate"
)

const (
	// proxyCertificateEvery is how often the proxy's certificate is read. proxyCertificateSoon applies until a proxy is
	// known, and while its certificate is overdue, so that a renewal shows promptly.
	proxyCertificateEvery = 5 * time.Minute
	proxyCertificateSoon  = 30 * time.Second
	proxyHandshakeTimeout = 5 * time.Second
)

// watchProxyCertificate reads the certificate that a local reverse proxy shows to browsers, until running ends. Behind
// a proxy, that certificate decides whether the site works, and this node's own does not.
func (n *Node) watchProxyCertificate(running context.Context) {
	public, err := url.Parse(n.cfg.PublicURL)
	if err != nil || public.Scheme != "https" || len(n.cfg.Proxies) == 0 {
		return
	}

	for wait := proxyCertificateSoon; running.Err() == nil; n.pause(running, wait) {
		proxy, known := n.gateway.LocalProxy()
		if !known {
			continue
		}

		address := net.JoinHostPort(proxy.String(), cmp.Or(public.Port(), "443"))
		leaf := readCertificate(running, address, public.Hostname())
		n.proxyCertificate.Store(leaf)

		wait = proxyCertificateEvery
		if leaf != nil && certificate.Late(leaf, n.opts.Now()) {
			wait = proxyCertificateSoon
		}
	}
}

// readCertificate returns the certificate that a server has for a host name, or nil if it has none.
func readCertificate(ctx context.Context, address, host string) *x509.Certificate {
	ctx, cancel := context.WithTimeout(ctx, proxyHandshakeTimeout)
	defer cancel()

	// Verification would hide an expired certificate. Nothing is sent over the connection.
	dialer := tls.Dialer{Config: &tls.Config{ServerName: host, InsecureSkipVerify: true}}
	conn, err := dialer.DialContext(ctx, "tcp", address)
	if err != nil {
		return nil
	}
	defer conn.Close()

	leaf := conn.(*tls.Conn).ConnectionState().PeerCertificates[0]
	if leaf.VerifyHostname(host) != nil {
		return nil
	}
	return leaf
}
