package edge

import (
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/valyala/fasthttp"
)

// porchOn opens a porch, and returns how to ask it: the answer is status and body.
func porchOn(t *testing.T, scheme string, patience time.Duration) (p *StartupListener, ask func(path, body string) string) {
	t.Helper()
	trusted := httptest.NewTLSServer(nil)
	trusted.Close()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	p = NewStartupListener(ln, map[string]*tls.Config{"https": trusted.TLS}[scheme], patience, 0)
	t.Cleanup(func() { p.Close() })
	return p, func(path, body string) string {
		r, _ := http.NewRequest(http.MethodGet, scheme+"://"+ln.Addr().String()+path, strings.NewReader(body))
		if r.Close = true; body != "" {
			r.Method = http.MethodPost
		}
		reply, err := trusted.Client().Do(r)
		if err != nil {
			return err.Error()
		}
		defer reply.Body.Close()
		text, _ := io.ReadAll(reply.Body)
		return reply.Status[:4] + string(text)
	}
}

// TestPorch: health checks are answered while a request waits, which the server gets whole when it has come.
func TestPorch(t *testing.T) {
	for _, scheme := range []string{"http", "https"} {
		p, ask := porchOn(t, scheme, time.Hour)
		body, waited := strings.Repeat("longer than what was read with the header ", 1000), make(chan string)
		go func() { waited <- ask("/api/posts", body) }()
		for tick := time.Tick(time.Millisecond); len(p.seats) == 0; {
			<-tick
		}
		got := ask("/healthz", "") + ask("/readyz", "")
		if got != `200 {"ok":true}503 {"ready":false,"detail":{"starting":true}}` {
			t.Errorf("%s: %s", scheme, got)
		}
		go func() {
			_ = fasthttp.Serve(&listener{Listener: p}, func(ctx *fasthttp.RequestCtx) {
				ctx.SetBodyString(string(ctx.URI().Scheme()) + string(ctx.PostBody()))
			})
		}()
		if got := <-waited; got != "200 "+scheme+body {
			t.Errorf("%s: who has waited gets %.100s", scheme, got)
		}
		if got := ask("/readyz", ""); got != "200 "+scheme {
			t.Errorf("%s: who comes later gets %s", scheme, got)
		}
	}
}

func TestPorchPutsOff(t *testing.T) {
	_, ask := porchOn(t, "http", time.Millisecond)
	if got := ask("/api/posts", "{}"); !strings.HasPrefix(got, "503 {") || !strings.Contains(got, starting) {
		t.Error(got)
	}
}
