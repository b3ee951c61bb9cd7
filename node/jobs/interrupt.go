package jobs

import (
	"context"
	"sync"
)

// A round is the time between two calls of [Runner.Interrupt].
type round struct {
	mu      sync.Mutex      // held during an interruption
	ctx     context.Context // guarded by mu; nil until work starts
	end     context.CancelFunc
	working sync.WaitGroup
}

// join waits for the end of an interruption, and returns the context of the current round.
func (r *round) join() context.Context {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.ctx == nil {
		r.ctx, r.end = context.WithCancel(context.Background())
	}
	r.working.Add(1)
	return r.ctx
}

// run calls work once, and reports whether it was interrupted.
func (r *round) run(ctx context.Context, work func(context.Context)) (interrupted bool) {
	current := r.join()
	defer r.working.Done()

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(current, cancel)()
	work(ctx)
	return current.Err() != nil
}

// Interruptible calls work, and calls it again if [Runner.Interrupt] has canceled it. All started jobs run this way.
// Calls must not be nested.
func (r *Runner) Interruptible(ctx context.Context, work func(context.Context)) {
	for again := true; again; {
		again = r.round.run(ctx, work) && ctx.Err() == nil
	}
}

// Interrupt cancels all jobs, waits until they have returned, calls change, and starts them again. A job therefore
// never acts on one read model because of a check that it has made on another.
func (r *Runner) Interrupt(change func()) {
	r.round.mu.Lock()
	defer r.round.mu.Unlock()
	if r.round.ctx != nil {
		r.round.end()
		r.round.working.Wait()
		r.round.ctx = nil
	}
	change()
}
