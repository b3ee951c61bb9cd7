package domain

import (
	"context"
	"sync/atomic"
)

type staleKey struct{}

// AllowStale returns a context in which queries may fall back to a possibly stale replica if no up-to-date one
// responds, for example after the loss of a quorum. used reports whether a query did so.
func AllowStale(ctx context.Context) (_ context.Context, used func() bool) {
	b := new(atomic.Bool)
	return context.WithValue(ctx, staleKey{}, b), b.Load
}

// StaleAllowed returns a function that a query must call when it reads from a possibly stale replica. It returns nil if
// ctx does not allow stale reads.
func StaleAllowed(ctx context.Context) (use func()) {
	b, _ := ctx.Value(staleKey{}).(*atomic.Bool)
	if b == nil {
		return nil
	}
	return func() { b.Store(true) }
}
