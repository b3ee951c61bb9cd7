package node

import (
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

func TestProxyCertificateCountsAsLate(t *testing.T) {
	proxy := httptest.NewTLSServer(nil)
	defer proxy.Close()
	address := proxy.Listener.Addr().String()
	if readCertificate(t.Context(), address, "other.test") != nil {
		t.Error("the certificate of another site was taken")
	}

	now := proxy.Certificate().NotBefore
	n := &Node{opts: Options{Now: func() time.Time { return now }}}
	n.proxyCertificate.Store(readCertificate(t.Context(), address, "example.com"))
	if got := n.lateCertificates(); got != "" {
		t.Error(got)
	}

	now = proxy.Certificate().NotAfter.Add(-time.Hour)
	if got := n.lateCertificates(); !strings.Contains(got, "the reverse proxy (example.com") {
		t.Errorf("got %q", got)
	}
}
