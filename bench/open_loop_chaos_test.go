//go:build chaos

package bench

import (
	"net/http"
	"sync"
	"testing"
	"time"
)

// A single stall must raise the latency of every request that was scheduled during it.
func TestOpenLoopLatencyChaos(t *testing.T) {
	const stall = 200 * time.Millisecond
	var once sync.Once
	addr := address(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		once.Do(func() { time.Sleep(stall) }) // simulates the stall; it does not synchronize the test
		w.Header().Set("Content-Length", "0")
	}))
	l := &load{connections: 1, rate: 100, until: time.Now().Add(400 * time.Millisecond), success: 200}
	l.run(t.Context(), []string{addr}, func(b []byte, _, _ int) []byte {
		return append(b, "GET / HTTP/1.1\r\nHost: x\r\n\r\n"...)
	})
	h := l.rec.merged()
	if n := h.TotalCount(); n < 35 || n > 41 {
		t.Errorf("%d requests at 100/s in 0.4 s", n)
	}
	// The stall delays the first 20 requests. Measuring from the actual send time would show only one slow request.
	if p := ms(h, 70); p < 50 {
		t.Errorf("p70 is %.1f ms: the waiting arrivals are missing", p)
	}
}
