package contract

import (
	"crypto/tls"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// An upstream stands in for a node whose health checks the test controls. It echoes its name and the request's body.
type upstream struct {
	name, address     string
	noQuorum, drained atomic.Bool
}

func (u *upstream) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	if (r.URL.Path == "/quorumz" && u.noQuorum.Load()) || (r.URL.Path != "/" && u.drained.Load()) {
		w.WriteHeader(http.StatusServiceUnavailable)
	}
	_, _ = io.WriteString(w, u.name+string(body))
}

func startUpstream(t *testing.T, s *server, name string) *upstream {
	t.Helper()
	pair, err := tls.LoadX509KeyPair(filepath.Join(s.dir, "tls/cert.pem"), filepath.Join(s.dir, "tls/key.pem"))
	if err != nil {
		t.Fatal(err)
	}

	u := &upstream{name: name}
	listener := httptest.NewUnstartedServer(u)
	listener.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	listener.StartTLS()
	t.Cleanup(listener.Close)
	u.address = listener.Listener.Addr().String()
	return u
}

// The examples prefer nodes with a quorum, and fall back to ready nodes if there are none.
func TestProxiesFallBackToStaleNodes(t *testing.T) {
	t.Parallel()
	s, _ := serveTLS(t)
	for name, separator := range map[string]string{"haproxy.cfg": "\n    server n2 ", "Caddyfile": " https://"} {
		t.Run(name, func(t *testing.T) {
			n1 := startUpstream(t, s, "n1")
			n2 := startUpstream(t, s, "n2")
			example := text(t, "../../deploy/proxy/"+name)
			config := strings.ReplaceAll(example, "127.0.0.1:8443", n1.address+separator+n2.address)
			visitor := secureClient(s.pool(), startProxy(t, s, name, config))
			visitor.Timeout = 4 * time.Second // the fallback must not wait for retries to run out

			n1.noQuorum.Store(true)
			wait(t, "the cut-off node gets no requests", func() bool { return reachesOnly(visitor, n2) })

			n2.drained.Store(true)
			wait(t, "the cut-off node is the fallback", func() bool { return reachesOnly(visitor, n1) })

			n2.drained.Store(false)
			wait(t, "the fallback ends", func() bool { return reachesOnly(visitor, n2) })
		})
	}
}

// reachesOnly reports whether a series of requests all arrive at one upstream, with their bodies.
func reachesOnly(visitor *http.Client, u *upstream) bool {
	for range 20 {
		response, err := visitor.Post("https://localhost/", "text/plain", strings.NewReader(" hello"))
		if err != nil {
			return false
		}

		body, _ := io.ReadAll(response.Body)
		response.Body.Close()
		if response.StatusCode != http.StatusOK || string(body) != u.name+" hello" {
			return false
		}
	}
	return true
}
