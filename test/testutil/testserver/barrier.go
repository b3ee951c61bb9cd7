package testserver

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/node"
)

// barrierTimeout is generous, because only a failing test reaches it.
const barrierTimeout = 2 * time.Minute

// WaitIdle waits until earlier writes have had all their effects; see [node.Node.WaitIdle]. The server does that before
// each request, so a test needs it only before it reads from [Site.Node], or after [Site.DisableBarrier].
func (s *Site) WaitIdle() { s.barrier.wait() }

// DisableBarrier makes the server handle requests at once, as in production, until the test calls enable, if it does.
// Call it in tests of concurrency or of the Position header, and before blocking the delivery of events.
func (s *Site) DisableBarrier() (enable func()) {
	s.barrier.disabled.Store(true)
	return func() { s.barrier.disabled.Store(false) }
}

// A barrier delays each request until the node is idle, so that a test can read the effects of its earlier requests.
type barrier struct {
	tb       testing.TB
	node     atomic.Pointer[node.Node] // nil after the test, because pooled buffers keep their connections reachable
	disabled atomic.Bool
}

// wait returns early, without failing the test, if the test ends or the node stops.
func (b *barrier) wait() {
	n := b.node.Load()
	if n == nil {
		return
	}

	ctx, cancel := context.WithTimeout(b.tb.Context(), barrierTimeout)
	defer cancel()
	if err := n.WaitIdle(ctx); err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		b.disabled.Store(true)
		b.tb.Errorf("the server did not become idle (if that is intended, call DisableBarrier): %v", err)
	}
}
