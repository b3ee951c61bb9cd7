package domain

import "time"

// ClockLeeway is how far a stored time can be ahead of a working clock, because of skew between nodes or a small
// correction.
const ClockLeeway = time.Minute

// MaxZoneOffset is how wrong a hardware clock can be if it has the local time instead of UTC.
const MaxZoneOffset = 15 * time.Hour

// FutureDated reports whether t, the time of something that has already happened, is too far after now for both clocks
// to have been right.
func FutureDated(t, now time.Time) bool { return t.Sub(now) > ClockLeeway }

// WithinLifetime reports whether now falls in the period of the given length that ends at expires. Unlike a comparison
// with expires alone, it is false for something that was issued while the clock was ahead.
func WithinLifetime(now, expires time.Time, lifetime time.Duration) bool {
	return now.Before(expires) && !FutureDated(expires.Add(-lifetime), now)
}

// CapTime lowers *t to limit if it is more than [ClockLeeway] later, and reports whether it did.
func CapTime(t *time.Time, limit time.Time) bool {
	if !FutureDated(*t, limit) {
		return false
	}
	*t = limit
	return true
}
