package bench

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

const (
	backlogEvery  = 100 * time.Millisecond // between two measurements of the backlog
	progressEvery = 10 * time.Second       // between two lines of progress
)

// backlogWatcher tracks how many accepted comments the read model does not show as decided yet.
type backlogWatcher struct {
	w        *world
	base     uint64 // comments that were decided before the load
	accepted *atomic.Int64
	cancel   context.CancelFunc
	running  sync.WaitGroup

	mu      sync.Mutex
	largest float64
}

// watchBacklog measures the backlog and logs the progress until the watcher is stopped.
func (b *bencher) watchBacklog(ctx context.Context, base uint64, accepted *atomic.Int64) *backlogWatcher {
	bw := &backlogWatcher{w: b.w, base: base, accepted: accepted}
	ctx, bw.cancel = context.WithCancel(ctx)
	bw.running.Go(func() {
		start := time.Now()
		logged := time.Now()
		before := int64(0)
		for ; ctx.Err() == nil; pause(ctx, backlogEvery) {
			backlog := bw.measure(ctx)
			if since := time.Since(logged); since >= progressEvery && ctx.Err() == nil {
				n := accepted.Load()
				fmt.Fprintf(b.o.Log, "  %3.0f s: %d accepted, %.0f/s, backlog %.0f\n", time.Since(start).Seconds(), n,
					float64(n-before)/since.Seconds(), backlog)
				logged = time.Now()
				before = n
			}
		}
	})
	return bw
}

// measure returns the current backlog, or zero if the server does not respond.
func (bw *backlogWatcher) measure(ctx context.Context) float64 {
	accepted := bw.accepted.Load()
	t, err := bw.w.operator.Stats(ctx)
	if err != nil {
		return 0
	}
	backlog := max(float64(accepted)+float64(bw.base)-float64(decidedOf(t)), 0)
	bw.mu.Lock()
	defer bw.mu.Unlock()
	bw.largest = max(bw.largest, backlog)
	return backlog
}

// stop ends the measurements and returns the largest backlog. It may be called more than once.
func (bw *backlogWatcher) stop() float64 {
	bw.cancel()
	bw.running.Wait()
	return bw.largest
}
