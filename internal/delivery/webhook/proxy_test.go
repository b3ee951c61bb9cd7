package webhook

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"

	"golang.org/x/net/dns/dnsmessage"
)

// resolveToLoopback answers one DNS query over a stream with 127.0.0.1.
func resolveToLoopback(conn net.Conn) {
	defer conn.Close()
	var size uint16
	_ = binary.Read(conn, binary.BigEndian, &size)
	query, _ := io.ReadAll(io.LimitReader(conn, int64(size)))
	var m dnsmessage.Message
	if m.Unpack(query) != nil {
		return
	}
	m.Response, m.Authoritative = true, true
	if q := m.Questions[0]; q.Type == dnsmessage.TypeA {
		m.Answers = []dnsmessage.Resource{{Header: dnsmessage.ResourceHeader{Name: q.Name, Class: q.Class},
			Body: &dnsmessage.AResource{A: [4]byte{127, 0, 0, 1}}}}
	}
	answer, _ := m.Pack()
	_, _ = conn.Write(append(binary.BigEndian.AppendUint16(nil, uint16(len(answer))), answer...))
}

func TestDeliveriesUseTheProxyAndKeepTheGuard(t *testing.T) {
	system := net.DefaultResolver
	defer func() { net.DefaultResolver = system }()
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		client, server := net.Pipe()
		go resolveToLoopback(server)
		return client, nil
	}}
	// The proxy refuses every tunnel. The receiver's URL has its port too, so a direct TLS handshake fails.
	tunnels := make(chan string, 1)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		tunnels <- r.Host
		w.WriteHeader(http.StatusForbidden)
	}))
	defer proxy.Close()
	address := proxy.Listener.Addr().String()
	receiver := strings.Replace(address, "127.0.0.1", "receiver.test", 1)
	t.Setenv("HTTPS_PROXY", proxy.URL)

	for _, tc := range []struct{ allow, noProxy, tunnel, problem string }{
		{"127.0.0.1/32", "other.test", address, "refused a tunnel"},
		{"0.0.0.0/0", "other.test", receiver, "refused a tunnel"},
		{"127.0.0.1/32", "receiver.test", "", "HTTP response to HTTPS client"},
		{"::1/128", "other.test", "", "add 127.0.0.1/32 to the webhooks.allow setting"},
		{"::1/128", "receiver.test", "", "add 127.0.0.1/32 to the webhooks.allow setting"},
	} {
		t.Setenv("NO_PROXY", tc.noProxy)
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "https://"+receiver, nil)
		if err == nil {
			_, _, err = send(newClient([]netip.Prefix{netip.MustParsePrefix(tc.allow)}), req)
		}
		tunnel := ""
		if len(tunnels) > 0 {
			tunnel = <-tunnels
		}
		if tunnel != tc.tunnel || !strings.Contains(fmt.Sprint(err), tc.problem) {
			t.Errorf("%+v: the proxy got %q, and the error is %v", tc, tunnel, err)
		}
	}
}
