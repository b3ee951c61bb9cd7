package setup

import (
	"bytes"
	"cmp"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	_ "embed"
	"encoding/pem"
	"net"
	"path/filepath"
	"text/template"
	"time"

	"ticketing/config"
)

// The files that a server behind a proxy gets beside its configuration.
const (
	nginxFile        = "nginx.conf"
	upstreamCertFile = "upstream.pem"
	upstreamKeyFile  = "upstream.key"
)

// upstreamCertYears is long because nothing renews the certificate, and only the local proxy trusts it.
const upstreamCertYears = 30

//go:embed nginx.conf
var nginxTemplate string

// useProxy binds the server to loopback, so that visitors cannot bypass the proxy.
func (s *setup) useProxy() error {
	for _, name := range []string{nginxFile, upstreamCertFile, upstreamKeyFile} {
		if err := checkAbsent(s.target.besideConfig(name)); err != nil {
			return err
		}
	}

	listen := "127.0.0.1:8443"
	if s.publicPort() == "8443" {
		listen = "127.0.0.1:8444"
	}
	return s.change(func(c *config.Config) {
		c.HTTP = cmp.Or(s.flags.Listen, listen)
		proxy, _ := upstreamAddress(c.HTTP)
		c.Proxies = []string{proxy}
		c.TLSCert = s.target.besideConfig(upstreamCertFile)
		c.TLSKey = s.target.besideConfig(upstreamKeyFile)
	})
}

// upstreamAddress returns where a proxy on this machine reaches a listen address. It also connects from that IP.
func upstreamAddress(listen string) (ip, port string) {
	ip, port, _ = net.SplitHostPort(listen) // checked by Config.Validate
	if parsed := net.ParseIP(ip); parsed == nil || parsed.IsUnspecified() {
		ip = "127.0.0.1"
	}
	return ip, port
}

// writeProxyFiles writes the nginx configuration, and the certificate with which the proxy verifies the server. The
// server's own self-signed certificate would not do: it is replaced when the data directory is restored or the machine
// is renamed, and the proxy would then refuse it.
func (s *setup) writeProxyFiles(files *newFiles) error {
	cert, key, err := NewUpstreamCertificate(time.Now())
	if err != nil {
		return err
	}
	nginx, err := s.nginxConfig()
	if err != nil {
		return err
	}

	if err := files.write(s.cfg.TLSKey, key, s.target.secretMode()); err != nil {
		return err
	}
	if err := files.write(s.cfg.TLSCert, cert, 0o644); err != nil {
		return err
	}
	return files.write(s.target.besideConfig(nginxFile), nginx, 0o644)
}

// NewUpstreamCertificate returns a self-signed certificate for localhost and its key, in PEM format.
func NewUpstreamCertificate(now time.Time) (cert, key []byte, err error) {
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, nil, err
	}
	if key, err = x509.MarshalPKCS8PrivateKey(private); err != nil {
		return nil, nil, err
	}

	fields := &x509.Certificate{
		Subject:     pkix.Name{CommonName: "ticketing upstream"},
		DNSNames:    []string{"localhost"},
		NotBefore:   now.Add(-24 * time.Hour), // a new machine's clock may not be synchronized yet
		NotAfter:    now.AddDate(upstreamCertYears, 0, 0),
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	if cert, err = x509.CreateCertificate(rand.Reader, fields, fields, &private.PublicKey, private); err != nil {
		return nil, nil, err
	}

	cert = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert})
	key = pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})
	return cert, key, nil
}

func (s *setup) nginxConfig() ([]byte, error) {
	page, err := template.New(nginxFile).Parse(nginxTemplate)
	if err != nil {
		return nil, err
	}

	certbot := filepath.Join("/etc/letsencrypt/live", s.site.Hostname())
	var text bytes.Buffer
	err = page.Execute(&text, map[string]any{
		"Host":         s.site.Hostname(),
		"Port":         s.publicPort(),
		"IPv6":         hasIPv6(),
		"Cert":         cmp.Or(s.nginxCert, filepath.Join(certbot, "fullchain.pem")),
		"Key":          cmp.Or(s.nginxKey, filepath.Join(certbot, "privkey.pem")),
		"Upstream":     net.JoinHostPort(upstreamAddress(s.cfg.HTTP)),
		"UpstreamCert": s.cfg.TLSCert,
	})
	return text.Bytes(), err
}

// hasIPv6 reports whether this machine supports IPv6. Otherwise nginx refuses to start with an IPv6 listener.
func hasIPv6() bool {
	ln, err := net.Listen("tcp6", "[::1]:0")
	if err != nil {
		return false
	}
	_ = ln.Close()
	return true
}
