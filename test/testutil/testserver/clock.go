package testserver

import (
	"sync/atomic"
	"time"
)

// A clock runs at an offset from another.
type clock struct {
	base   func() time.Time
	offset atomic.Int64
}

func (c *clock) now() time.Time { return c.base().Add(time.Duration(c.offset.Load())) }

// Now returns the server's time.
func (s *Site) Now() time.Time { return s.clock.now() }

// Advance moves the server's clock forward, or back if d is negative. Access tokens expire accordingly; see
// [Site.RenewSessions].
func (s *Site) Advance(d time.Duration) { s.clock.offset.Add(int64(d)) }
