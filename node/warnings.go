package node

import (
	"crypto/tls"
	"log/slog"
	"net"
	"time"

	"ticketing/config"
	"ticketing/gateway/edge"
)

// Warnings returns a line for each setting with which a node starts, but probably not as intended. The settings have
// passed [Check].
func Warnings(cfg config.Config) []string {
	n := &Node{cfg: cfg, opts: Options{Now: time.Now}, log: slog.New(slog.DiscardHandler)}
	if cfg.TLSCert != "" || len(cfg.ACMEHosts) > 0 { // a self-signed certificate would be written
		if err := n.openCertificate(); err != nil {
			return []string{err.Error()}
		}
	}
	return n.warnings(cfg.Address())
}

// LogWarnings logs the [Warnings] of a node that listens on ln.
func (n *Node) LogWarnings(ln net.Addr) {
	for _, warning := range n.warnings(ln.String()) {
		n.log.Warn("configuration warning", "problem", warning)
	}
}

func (n *Node) warnings(address string) []string {
	warnings := n.cfg.Warnings()
	public := n.publicAddress(address)
	for _, warning := range []string{public.Doubt, public.CertificateError} {
		if warning != "" {
			warnings = append(warnings, warning)
		}
	}
	if n.hasTemporaryBackups() {
		warnings = append(warnings, "backup.to: "+n.cfg.BackupTo+" is a temporary directory, which systemd deletes "+
			"when the service stops")
	}
	return warnings
}

// SetupURL is where the operator of a node that listens on ln opens the setup link: at the public URL, or at the
// listener if that URL is a guess.
func (n *Node) SetupURL(ln net.Addr) string {
	if url, doubt := n.publicURL(ln.String()); doubt == "" {
		return url
	}
	return n.URL(ln)
}

// publicURL is [edge.PublicURL] for this node, which need not be open.
func (n *Node) publicURL(address string) (url, doubt string) {
	c := edge.Config{Dev: n.cfg.Dev, Hosts: n.cfg.Hosts, PublicURL: n.cfg.PublicURL}
	c.Proxies, _ = n.cfg.ProxyNetworks() // checked by Config.Validate
	if c.Dev {
		return edge.PublicURL(&c, address)
	}
	c.TLS = new(tls.Config)
	if len(c.Hosts) == 0 {
		c.Hosts = n.ownNames()
		if n.certificate != nil {
			c.Hosts = n.certificate.Names()
		}
	}
	return edge.PublicURL(&c, address)
}
