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
	want := "that for browsers (example.org) is good until " + day(served.Leaf().NotAfter) +
		"; that for other nodes is good until " + day(n.peers.Expires())
	if got := late.lateCertificates(); got != want {
		t.Errorf("%s, not %s", got, want)
	}
}
