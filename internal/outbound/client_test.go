package outbound

import (
	"net/http"
	"testing"
	"time"
)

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
		if got := RetryAfter(http.Header{"Retry-After": {c.value}, "Date": {c.date}}, now); got != c.want {
			t.Errorf("%q: %v, want %v", c.value, got, c.want)
		}
	}
}
