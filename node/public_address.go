package node

import (
	"crypto/x509"
	"fmt"
	"net"
	"slices"
	"strings"

	"ticketing/config"
	"ticketing/gateway/edge"
	"ticketing/node/health"
)

// publicName returns the host of public.url without its port, or "" if that is not set.
func publicName(cfg config.Config) string { return withoutPort(edge.HostOf(cfg.PublicURL)) }

func withoutPort(host string) string {
	if name, _, err := net.SplitHostPort(host); err == nil {
		return name
	}
	return strings.Trim(host, "[]")
}

// listenAddress returns the address of the public listener, with its actual port if it is open.
func (n *Node) listenAddress() string {
	if n.opts.Listener != nil {
		return n.opts.Listener.Addr().String()
	}
	return n.cfg.Address()
}

// publicAddress compares the public URL of a node that listens on address with its other settings.
func (n *Node) publicAddress(address string) health.Address {
	url, doubt := n.publicURL(address)
	a := health.Address{URL: url}
	if doubt != "" {
		a.Doubt = fmt.Sprintf("public.url: not set, and %s; appeal links and webhook events will use %s", doubt, url)
	}

	name := publicName(n.cfg)
	if name == "" {
		return a
	}
	isPublic := func(host string) bool { return withoutPort(host) == name }
	if len(n.cfg.Hosts) > 0 && !slices.ContainsFunc(n.cfg.Hosts, isPublic) {
		a.Doubt = fmt.Sprintf("public.url: links use %s, but hosts lists only %s; the server answers at all of them",
			name, strings.Join(n.cfg.Hosts, ", "))
	}
	if len(n.cfg.Proxies) == 0 && !n.hasCertificateFor(name) {
		a.CertificateError = fmt.Sprintf("public.url: links use %s, but the certificate is not valid for that name", name)
	}
	return a
}

// hasCertificateFor reports false only if the owner has configured a certificate, and it lacks a name.
func (n *Node) hasCertificateFor(name string) bool {
	if n.cfg.TLSCert == "" && len(n.cfg.ACMEHosts) == 0 {
		return true
	}

	covers := func(c *x509.Certificate) bool { return c.VerifyHostname(name) == nil }
	return slices.Contains(n.certificate.Names(), name) || slices.ContainsFunc(n.certificate.Serving(), covers)
}
