package models

import "time"

const (
	breakerThreshold = 5 // consecutive failed calls
	breakerCooldown  = 15 * time.Second
)

// A breaker suspends the calls to a failing endpoint. After each cooldown it lets one call at a time probe the
// endpoint, and closes when one succeeds. The zero value is closed.
type breaker struct {
	failures int
	retryAt  time.Time
}

func (b *breaker) open() bool { return b.failures >= breakerThreshold }

// refuses reports whether requests fail without a call.
func (b *breaker) refuses(now time.Time) bool { return b.open() && now.Before(b.retryAt) }

// capacity returns how many calls may run at once.
func (b *breaker) capacity(now time.Time, concurrency int) int {
	switch {
	case b.refuses(now):
		return 0
	case b.open():
		return 1
	}
	return concurrency
}

func (b *breaker) succeeded() { *b = breaker{} }

func (b *breaker) failed(now time.Time) {
	b.failures++
	b.retryAt = now.Add(breakerCooldown)
}
