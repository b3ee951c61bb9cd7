package webhook

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"sync"
	"testing"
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
	for range maxInFlight {
		silent.Go(func() { try("/silent") })
		<-arrived
	}
	try("/fine")
	close(released)
	silent.Wait()
}
