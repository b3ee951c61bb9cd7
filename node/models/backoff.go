package models

import "time"

const (
	minBackoff = time.Second
	// maxPause is the longest delay of all calls, unless the endpoint asks for more.
	maxPause = time.Minute
	// maxRetryDelay is the longest delay of one text, and between the probes of a failing endpoint.
	maxRetryDelay = 15 * time.Minute
)

// A backoff delays calls after failures. The zero value delays nothing.
type backoff struct {
	delay time.Duration
	until time.Time
}

func (b backoff) waiting(now time.Time) bool { return now.Before(b.until) }

// extended waits twice as long as before, up to limit, or for retryAfter if that is longer.
func (b backoff) extended(now time.Time, retryAfter, limit time.Duration) backoff {
	delay := min(max(2*b.delay, minBackoff, retryAfter), limit)
	return backoff{delay, now.Add(max(delay, retryAfter))}
}
