package node

import (
	"errors"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/gateway/certificate"
	"ticketing/runtime/peer"
	"ticketing/runtime/wire"
)

// What serve would refuse is found before a rolling restart, and the setting that is wrong is named.
func TestCheck(t *testing.T) {
	one, two := authority(t, "one"), authority(t, "two")
	a, b, other := certifiedConfig(t, one, "n1"), certifiedConfig(t, one, "n2"), certifiedConfig(t, two, "n1")
	for name, tc := range map[string]struct {
		change func(*config.Config)
		want   string
	}{
		"all right":                    {func(*config.Config) {}, ""},
		"another node's certificate":   {func(c *config.Config) { c.ClusterCert, c.ClusterKey = b.ClusterCert, b.ClusterKey }, "n2"},
		"a key of another certificate": {func(c *config.Config) { c.ClusterKey = b.ClusterKey }, "cluster.key"},
		"a mail server's port": {func(c *config.Config) {
			c.SMTPURL, c.SMTPFrom = "smtp://mail.example.org:99999", "noreply@example.org"
		}, "99999"},
		"a language without pages": {func(c *config.Config) { c.Language = "xx" }, "language"},
		"a certificate for no single host": {func(c *config.Config) {
			c.TLSCert, c.TLSKey = ownCertificate(t, "*.example.org")
		}, "hosts: "},
		"a certificate for a host": {func(c *config.Config) {
			c.TLSCert, c.TLSKey = ownCertificate(t, "forum.example.org")
		}, ""},
		"a program that is too old": {func(c *config.Config) {
			mapped(t, c, func(m *domain.ClusterMap) { m.Format = wire.Formats().Newest + 1 })
		}, "uses format"},
		"data of this program": {func(c *config.Config) { mapped(t, c, func(*domain.ClusterMap) {}) }, ""},
		"another cluster's":    {func(c *config.Config) { c.ClusterCA = other.ClusterCA }, "cluster.cert"},
	} {
		c := a
		tc.change(&c)
		if err := Check(c); tc.want == "" && err != nil || tc.want != "" && (err == nil || !strings.Contains(err.Error(), tc.want)) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// ownCertificate returns the files of a certificate for browsers.
func ownCertificate(t *testing.T, host string) (cert, key string) {
	t.Helper()
	dir := t.TempDir()
	if _, err := certificate.SelfSigned(dir, []string{host}, slog.New(slog.DiscardHandler), time.Now); err != nil {
		t.Fatal(err)
	}
	return filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem")
}

// mapped gives a config the data directory of a node that has run.
func mapped(t *testing.T, c *config.Config, change func(*domain.ClusterMap)) {
	t.Helper()
	c.Data = t.TempDir()
	m, n := someMap(), &Node{cfg: *c, opts: Options{FS: vfs.Default}}
	change(&m)
	if err := errors.Join(writeCluster(vfs.Default, c.Data, newCluster(*c, "one")), n.writeMap(m)); err != nil {
		t.Fatal(err)
	}
}

func authority(t *testing.T, cluster string) *peer.Authority {
	t.Helper()
	a, err := peer.NewAuthority(cluster, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// certifiedConfig is the config of a node of a cluster that has not begun yet.
func certifiedConfig(t *testing.T, a *peer.Authority, node string) config.Config {
	t.Helper()
	cert, key, err := a.Issue(node, 0, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	ca, _ := a.PEM()
	c := config.Default()
	c.Data, c.NodeID, c.ClusterListen = t.TempDir(), node, "127.0.0.1:7000"
	c.ClusterCA, c.ClusterCert, c.ClusterKey = string(ca), string(cert), string(key)
	return c
}
