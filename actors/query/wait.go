package query

import (
	"context"

	"ticketing/domain"
)

// sourceState holds a source's cursor and the callers that wait for it to advance.
type sourceState struct {
	cursor  Cursor
	known   bool // a cursor was committed
	waiting map[*waiter]struct{}
}

type waiter struct {
	at   Cursor
	done chan struct{}
}

// reached reports whether a log that is applied up to c includes position p. A position from an older epoch counts as
// reached, because its log no longer exists. Epoch 0 in p matches any epoch.
func (c Cursor) reached(p Cursor) bool {
	if p.Epoch != 0 && c.Epoch != p.Epoch {
		return c.Epoch > p.Epoch
	}
	return c.Seq >= p.Seq
}

// wake releases the waiters whose positions the cursor has reached. The caller holds Projection.mu.
func (f *sourceState) wake() {
	for w := range f.waiting {
		if f.cursor.reached(w.at) {
			close(w.done)
			delete(f.waiting, w)
		}
	}
}

// Wait blocks until this node has applied the position. It returns Unavailable if ctx ends or the projection is closed
// first. It returns immediately for sequence number 0, which clients receive for commands that changed nothing.
func (p *Projection) Wait(ctx context.Context, pos domain.Position) error {
	if pos.Seq == 0 {
		return nil
	}
	return p.WaitFor(ctx, Source{pos.Service, pos.Shard}, Cursor{pos.Epoch, pos.Seq})
}

// WaitShown blocks until this node has applied all changes up to a [domain.Changes].At token from any node. It fails
// like Wait, and returns Unavailable immediately if the token covers a different set of sources.
func (p *Projection) WaitShown(ctx context.Context, at string) error {
	sum, told, err := parseResume(at)
	if err != nil {
		return domain.Wrap("query.WaitShown", err)
	}

	p.mu.RLock()
	sources := p.knownSources(nil)
	p.mu.RUnlock()
	if sum != hashSources(sources) || len(told) != len(sources) {
		return errNotShown(nil)
	}

	for i, s := range sources {
		if err := p.WaitFor(ctx, s, told[i]); err != nil {
			return err
		}
	}
	return nil
}

func errNotShown(why error) error {
	return &domain.Error{
		Kind: domain.Unavailable,
		Msg:  "The latest changes are not visible on this server yet.",
		Op:   "query.Wait",
		Err:  why,
	}
}

// WaitFor blocks until a source is bootstrapped and applied up to a cursor. It fails like Wait. The bootstrap matters
// even if the log is empty, because the source may still have state, for example after a restore.
func (p *Projection) WaitFor(ctx context.Context, s Source, at Cursor) error {
	p.mu.Lock()
	if p.closed {
		p.mu.Unlock()
		return errClosed()
	}

	f := p.stateOfSource(s)
	if f.known && f.cursor.reached(at) {
		p.mu.Unlock()
		return nil
	}

	w := &waiter{at, make(chan struct{})}
	if f.waiting == nil {
		f.waiting = map[*waiter]struct{}{}
	}
	f.waiting[w] = struct{}{}
	p.mu.Unlock()

	select {
	case <-w.done:
		return p.checkOpen()
	case <-p.done:
		return errClosed()
	case <-ctx.Done():
		p.mu.Lock()
		delete(f.waiting, w)
		if len(f.waiting) == 0 && !f.known && p.sources[s] == f {
			delete(p.sources, s) // positions come from clients, so unknown sources must not accumulate
		}
		p.mu.Unlock()
		return errNotShown(ctx.Err())
	}
}

// stateOfSource returns the state of a source, and creates it if necessary. The caller holds mu.
func (p *Projection) stateOfSource(s Source) *sourceState {
	f := p.sources[s]
	if f == nil {
		f = &sourceState{}
		p.sources[s] = f
	}
	return f
}
