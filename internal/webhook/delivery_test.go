package webhook

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"sync"
	"testing"
	"time"
)

// Services that take webhooks have one host for all of their customers.
func TestNeighbourOfASilentReceiver(t *testing.T) {
	arrived, released := make(chan struct{}), make(chan struct{})
	host := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/silent" {
			arrived <- struct{}{}
			<-released
		}
	}))
	defer host.Close()
	client := newClient([]netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")})
	defer client.CloseIdleConnections()
	try := func(path string) {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, host.URL+path, nil)
		if err == nil {
			_, _, err = send(client, req)
		}
		if err != nil {
			t.Errorf("%s: %v", path, err)
		}
	}
	var silent sync.WaitGroup
	for range atOnce {
		silent.Go(func() { try("/silent") })
		<-arrived
	}
	try("/fine")
	close(released)
	silent.Wait()
}

func TestRetryAfter(t *testing.T) {
	now := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		value, date string
		want        time.Duration
	}{
		{"20", "", 20 * time.Second},
		{"99999999999999999999", "", maxRetryAfter},
		{"Sun, 01 Mar 2026 12:00:20 GMT", "", 20 * time.Second},
		{"Sunday, 01-Mar-26 12:00:20 GMT", "", 20 * time.Second},
		{"Sun, 01 Mar 2026 11:00:20 GMT", "Sun, 01 Mar 2026 11:00:00 GMT", 20 * time.Second},
		{"Sun, 01 Mar 2026 11:00:20 GMT", "", 0},
		{"Fri, 31 Dec 9999 23:59:59 GMT", "", maxRetryAfter},
		{"-1", "", 0}, {"soon", "", 0}, {"", "", 0},
	} {
		if got := retryAfter(http.Header{"Retry-After": {c.value}, "Date": {c.date}}, now); got != c.want {
			t.Errorf("%q: %v, want %v", c.value, got, c.want)
		}
	}
}
