// Package certificate provides the listener's TLS certificates. They come from files that are reloaded when they change
// ([Open]), from an ACME certificate authority ([ACME]), or are generated locally ([SelfSigned]).
package certificate

import (
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"net"
	"slices"
	"strings"

	"github.com/mholt/acmez/v3"
)

// A Source provides certificates for TLS handshakes. Its methods must be safe for concurrent use.
type Source interface {
	// Get finds the certificate for a handshake.
	Get(*tls.ClientHelloInfo) (*tls.Certificate, error)
	// Names returns the lowercase DNS names and the IP addresses of the current certificate, without wildcard names.
	Names() []string
	// Trusted reports whether it is safe to send HSTS. With a self-signed certificate, HSTS would lock browsers out.
	Trusted() bool
	// Serving returns the certificates in use.
	Serving() []*x509.Certificate
	// Reload checks for a new certificate. After an error, the old certificate stays in use.
	Reload() error
}

// Config returns a listener's TLS configuration: HTTP/1.1 only, with version as the minimum but at least TLS 1.2. It
// uses Go's default cipher suites, which all have forward secrecy.
func Config(s Source, version uint16) *tls.Config {
	return &tls.Config{
		MinVersion:     max(version, tls.VersionTLS12),
		NextProtos:     []string{"http/1.1", acmez.ACMETLS1Protocol},
		GetCertificate: s.Get,
	}
}

// Fingerprint is the SHA-256 of a certificate, as browsers show it.
func Fingerprint(c *x509.Certificate) string {
	sum := sha256.Sum256(c.Raw)
	text := strings.ToUpper(hex.EncodeToString(sum[:]))
	parts := make([]string, 0, len(sum))
	for pair := range slices.Chunk([]byte(text), 2) {
		parts = append(parts, string(pair))
	}
	return strings.Join(parts, ":")
}

// names returns a certificate's DNS names and IP addresses, without wildcard names.
func names(c *x509.Certificate) (out []string) {
	for _, n := range c.DNSNames {
		if !strings.HasPrefix(n, "*") {
			out = append(out, strings.ToLower(n))
		}
	}
	for _, ip := range c.IPAddresses {
		out = append(out, ip.String())
	}
	return out
}

// selfSigned reports whether a certificate carries its own signature.
func selfSigned(c *x509.Certificate) bool {
	return c.CheckSignature(c.SignatureAlgorithm, c.RawTBSCertificate, c.Signature) == nil
}

// normalizeHost returns a host name as it appears in certificates: lowercase, without a port, brackets or a trailing
// dot.
func normalizeHost(host string) string {
	if h, _, err := net.SplitHostPort(host); err == nil {
		host = h
	}
	return strings.ToLower(strings.TrimSuffix(strings.Trim(host, "[]"), "."))
}
