package node

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway"
	"ticketing/gateway/certificate"
	"ticketing/gateway/edge"
	"ticketing/node/rollout"
)

// gatewayConfig derives the gateway's configuration from the node's.
func (n *Node) gatewayConfig() (gateway.Config, error) {
	c := gateway.Config{
		Dev:               n.cfg.Dev,
		HTTP:              n.cfg.Address(),
		Hosts:             n.cfg.Hosts,
		MaxConns:          n.cfg.Connections,
		Now:               n.opts.Now,
		Access:            n.cfg.Access,
		Limits:            n.cfg.Limits,
		Tracer:            n.opts.Trace.Tracer(),
		ReplyEmailDelay:   cmp.Or(n.opts.ReplyEmailDelay, 5*time.Second),
		PasswordMemory:    n.opts.PasswordMemory,
		MemoryLimit:       n.opts.Memory.Limit,
		PublicURL:         strings.TrimRight(n.cfg.PublicURL, "/"),
		PasswordMin:       n.cfg.PasswordMin,
		SignUpStrict:      n.cfg.SignUpStrict,
		ModuleSize:        n.cfg.RulesModuleSize << 10,
		AnalyzeKeep:       n.cfg.AnalyzeKeep,
		Origins:           n.cfg.CORSOrigins,
		ProgramIdle:       n.cfg.ProgramsIdle,
		Language:          n.cfg.Language,
		StaffSecondFactor: n.cfg.StaffMFA,
		Clustered:         n.cfg.Clustered(),
	}
	c.ToxicityModule = shipped(rollout.ScoringRule).Active
	c.IdleTimeout = n.cfg.Idle
	c.HSTSAge = n.cfg.HSTS
	if c.HSTSAge == 0 {
		c.HSTSAge = -1
	}
	if n.cfg.Limits == 0 {
		c.Limits = -1
	}
	rates, err := n.cfg.AnalyzeRates()
	if err != nil {
		return c, err
	}
	for key, rate := range rates {
		c.AnalyzeKeys = append(c.AnalyzeKeys, gateway.AnalyzeKey{Key: key, Rate: rate})
	}
	if c.OIDC, err = oidcConfig(n.cfg); err != nil {
		return c, err
	}
	if c.Proxies, err = n.cfg.ProxyNetworks(); err != nil {
		return c, err
	}
	if n.cfg.Dev {
		return c, nil
	}
	c.TLS, c.HSTS = n.TLS(), n.certificate.Trusted()
	if len(c.Hosts) == 0 {
		c.Hosts = n.certificate.Names()
	}
	if public := edge.HostOf(c.PublicURL); len(c.Hosts) == 0 && public != "" { // the certificate has only wildcards
		c.Hosts = []string{public}
	}
	if len(c.Hosts) == 0 {
		return c, fmt.Errorf("hosts: certificate %s does not name a specific host; set hosts to the host names to serve", n.cfg.TLSCert)
	}
	return c, nil
}

// startPatience is how long a request waits for a starting node. nginx does not check /readyz, and passes a 503 on to
// visitors, but it tries another node after a minute without a response.
const startPatience = 75 * time.Second

// openStartupListener serves the node's listener until the gateway takes over.
func (n *Node) openStartupListener() {
	if n.opts.Listener == nil {
		return
	}
	var secure *tls.Config
	if !n.cfg.Dev {
		secure = n.TLS()
	}
	n.startup = edge.NewStartupListener(n.opts.Listener, secure, startPatience, n.opts.Memory.Limit)
}

// TLS returns the TLS configuration for the public listeners. There is no public certificate with --dev.
func (n *Node) TLS() *tls.Config {
	version := uint16(tls.VersionTLS12)
	if n.cfg.TLSMin == "1.3" {
		version = tls.VersionTLS13
	}
	return certificate.Config(n.certificate, version)
}

// openCertificate loads the public certificate from files or through ACME, or else generates a self-signed one. It does
// nothing with --dev.
func (n *Node) openCertificate() (err error) {
	switch {
	case n.cfg.Dev:
		return nil
	case n.cfg.TLSCert != "":
		n.certificate, err = certificate.Open(n.cfg.TLSCert, n.cfg.TLSKey, n.log, n.opts.Now)
	case len(n.cfg.ACMEHosts) > 0:
		o := certificate.Order{
			Hosts:     n.cfg.ACMEHosts,
			Email:     n.cfg.ACMEEmail,
			Directory: n.cfg.ACMEDirectory,
			Dir:       filepath.Join(n.cfg.Data, "acme"),
		}
		if o.Account.ID, o.Account.Key, err = n.cfg.ACMEBinding(); err != nil {
			return err
		}
		n.certificate, err = certificate.ACME(o, n.log)
	default:
		n.certificate, err = certificate.SelfSigned(filepath.Join(n.cfg.Data, "tls"), n.ownNames(), n.log, n.opts.Now)
	}
	if err != nil {
		return fmt.Errorf("tls: %w", err)
	}
	return nil
}

// watchCertificates warns once a day about certificates that are overdue for renewal, until running ends.
func (n *Node) watchCertificates(running context.Context) {
	for running.Err() == nil {
		if late := n.lateCertificates(); late != "" {
			n.log.Warn("certificate expires soon and has not been renewed", "certificate", late)
		}
		n.pause(running, 24*time.Hour)
	}
}

// firstIssuance is how long a node may take to obtain its first certificates through ACME.
const firstIssuance = time.Minute

// lateCertificates describes this node's certificates that are overdue for issuance or renewal, or returns "".
func (n *Node) lateCertificates() string {
	var late []string
	say := func(whose string, c *x509.Certificate) {
		late = append(late, fmt.Sprintf("the certificate for %s expires on %s", whose, c.NotAfter.UTC().Format(time.DateOnly)))
	}
	if n.certificate != nil {
		for _, c := range certificate.Ending(n.certificate, n.opts.Now()) {
			say("browsers ("+strings.Join(c.DNSNames, ", ")+")", c)
		}
	}
	if a, ok := n.certificate.(*certificate.Authority); ok && n.opts.Now().Sub(n.started) > firstIssuance {
		for _, host := range a.Missing() {
			late = append(late, "no certificate has been issued for "+host+" by the configured CA")
		}
	}
	if c := n.proxyCertificate.Load(); c != nil && certificate.Late(c, n.opts.Now()) {
		say("the reverse proxy ("+strings.Join(c.DNSNames, ", ")+")", c)
	}
	if n.peers != nil {
		if c := n.peers.Certificate(); certificate.Late(c, n.opts.Now()) {
			say("other nodes", c)
		}
	}
	return strings.Join(late, "; ")
}

// ownNames returns the host names and addresses under which this machine is probably reached.
func (n *Node) ownNames() []string {
	names := append([]string{"localhost", "127.0.0.1", "::1"}, n.cfg.Hosts...)
	// A new name replaces the local CA, which a proxy or the clients of the listed hosts may trust.
	if public := publicName(n.cfg); public != "" && len(n.cfg.Hosts) == 0 && len(n.cfg.Proxies) == 0 {
		names = append(names, public)
	}
	if host, err := os.Hostname(); err == nil {
		names = append(names, host)
	}
	host, _, _ := net.SplitHostPort(n.cfg.Address()) // checked by Config.Validate
	if ip := net.ParseIP(host); host != "" && (ip == nil || !ip.IsUnspecified()) {
		names = append(names, host)
	}
	return names
}

// Renew obtains and renews ACME certificates until ctx ends. The listeners must be serving, to answer the challenges.
func (n *Node) Renew(ctx context.Context) {
	if a, ok := n.certificate.(*certificate.Authority); ok {
		a.Renew(ctx)
	}
}

// SelfSigned returns the fingerprint of the self-signed certificate and the path of its CA certificate. Both are empty
// for any other certificate.
func (n *Node) SelfSigned() (fingerprint, authority string) {
	if f, ok := n.certificate.(*certificate.Files); ok && n.cfg.TLSCert == "" {
		return certificate.Fingerprint(f.Leaf()), filepath.Join(n.cfg.Data, "tls", "ca.pem")
	}
	return "", ""
}

// Reload reloads the public certificate, which is the only setting that can change at run time.
func (n *Node) Reload() {
	if n.certificate == nil {
		return
	}
	if err := n.certificate.Reload(); err != nil {
		n.log.Error("new certificate is invalid; keeping the current one", "error", err)
	}
}

// Redirect returns the handler of the plain HTTP listener. It serves ACME challenges, and redirects other requests to
// HTTPS.
func (n *Node) Redirect() http.Handler {
	h := n.gateway.Redirect()
	if a, ok := n.certificate.(*certificate.Authority); ok {
		return a.Challenges(h)
	}
	return h
}

// URL returns the base URL of a node that listens on ln.
func (n *Node) URL(ln net.Addr) string { return n.gateway.URL(ln) }

// HearsOf implements gateway.Health.
func (n *Node) HearsOf(user domain.ID) bool { return n.revoked.Current(user) }
