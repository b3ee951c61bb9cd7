package models

import "time"

const (
	breakerThreshold = 5 // consecutive failures of the endpoint
	breakerCooldown  = 15 * time.Second
)

// A breaker suspends the calls to a failing endpoint. After each cooldown it lets one call at a time through, and
// closes when the endpoint works again. The zero value is closed.
type breaker struct {
	failures int
	open     bool
	failedAt time.Time
	probes   backoff // see worthProbing
}

// refuses reports whether requests fail without a call.
func (b *breaker) refuses(now time.Time) bool { return b.open && now.Sub(b.failedAt) < breakerCooldown }

// capacity returns how many calls may run at once.
func (b *breaker) capacity(now time.Time, concurrency int) int {
	switch {
	case b.failures < breakerThreshold:
		return concurrency
	case b.open && !b.refuses(now):
		return 1
	}
	return 0
}

func (b *breaker) succeeded() { *b = breaker{} }

func (b *breaker) failed(now time.Time) {
	b.failures++
	b.failedAt = now
	if !b.probes.waiting(now) {
		b.probes = b.probes.extended(now, 0, maxRetryDelay)
	}
}

// worthProbing reports whether a request that waits for the end of an outage should find out if it has come. New
// requests do so at once, and the others ever more rarely, because a probe may be billed.
func (b *breaker) worthProbing(queued, now time.Time) bool {
	return queued.After(b.failedAt) || !b.probes.waiting(now)
}

// drained is called when no call is in progress, and reports whether the breaker has just opened. It does not open
// earlier because slow texts can overload a small server, so that only the last probe shows whether the server works.
func (b *breaker) drained() (opened bool) {
	opened = !b.open && b.failures >= breakerThreshold
	b.open = b.open || opened
	return opened
}
