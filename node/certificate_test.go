package node

import (
	"log/slog"
	"testing"
	"time"

	"ticketing/gateway/certificate"
)

// A node reports the certificates that nobody has renewed, for browsers and for other nodes.
func TestLateCertificates(t *testing.T) {
	n := firstNode(t)
	served, err := certificate.SelfSigned(t.TempDir(), []string{"example.org"}, slog.New(slog.DiscardHandler), time.Now)
	if err != nil {
		t.Fatal(err)
	}
	now := time.Now()
	late := &Node{certificate: served, peers: n.peers, opts: Options{Now: func() time.Time { return now }}}
	if got := late.lateCertificates(); got != "" {
		t.Errorf("at the beginning: %s", got)
	}
	now = served.Leaf().NotAfter.Add(-time.Hour)
	day := func(at time.Time) string { return at.UTC().Format(time.DateOnly) }
	want := "the certificate for browsers (example.org) expires on " + day(served.Leaf().NotAfter) +
		"; the certificate for other nodes expires on " + day(n.peers.Expires())
	if got := late.lateCertificates(); got != want {
		t.Errorf("%s, not %s", got, want)
	}
}
