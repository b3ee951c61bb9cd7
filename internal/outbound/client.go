// Package outbound is the HTTP client for URLs that operators enter: webhooks, external models and identity providers.
// It connects only to public addresses and to networks that the configuration allows.
package outbound

import (
	"errors"
	"net"
	"net/http"
	"net/netip"
	"strconv"
	"time"
)

const (
	connectTimeout = 10 * time.Second
	maxHeaderBytes = 16 << 10
	maxIdlePerHost = 64
	maxRetryAfter  = time.Hour
)

// NewClient returns a client that fails with [BlockedError] for an address that is neither public nor in allow. The
// error names setting as the place to allow it. The client follows no redirects and ignores proxy variables, because a
// proxy would connect without the guard. The caller limits concurrency and sets the overall timeout.
func NewClient(setting string, allow []netip.Prefix) *http.Client {
	dialer := &net.Dialer{Timeout: connectTimeout, Control: guard{allow, setting}.control}
	return &http.Client{
		Transport: &http.Transport{
			DialContext:            dialer.DialContext,
			TLSHandshakeTimeout:    connectTimeout,
			MaxResponseHeaderBytes: maxHeaderBytes,
			MaxIdleConnsPerHost:    maxIdlePerHost,
			IdleConnTimeout:        30 * time.Second,
			ForceAttemptHTTP2:      true,
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// RetryAfter reads Retry-After as seconds or as an HTTP date. A date is compared with the response's own Date header if
// there is one, so that the receiver's clock does not have to agree with ours.
func RetryAfter(h http.Header, now time.Time) time.Duration {
	value := h.Get("Retry-After")
	if seconds, err := strconv.ParseUint(value, 10, 31); err == nil || errors.Is(err, strconv.ErrRange) {
		return min(time.Duration(seconds)*time.Second, maxRetryAfter)
	}
	until, err := http.ParseTime(value)
	if err != nil {
		return 0
	}
	if sent, err := http.ParseTime(h.Get("Date")); err == nil {
		now = sent
	}
	return min(max(until.Sub(now), 0), maxRetryAfter)
}
