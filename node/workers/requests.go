package workers

import (
	"context"
	"errors"
	"sync"

	"ticketing/domain"
)

// errCanceled is the cause of a request's context that was canceled by its key.
var errCanceled = domain.Errorf(domain.Conflict, "The request was canceled.")

// Requests is a node's registry of running requests, which any node can cancel by key. The zero value is ready to use.
type Requests struct {
	// Broadcast calls [Requests.CancelLocal] on the other nodes. It may be nil.
	Broadcast func(key string)

	running sync.Map // *context.CancelCauseFunc → key
}

// Key keeps the keys of different kinds of requests apart. An empty key stays empty. Keys travel between nodes, so a
// kind must keep its name across releases.
func Key(kind, key string) string {
	if key == "" {
		return ""
	}
	return kind + " " + key
}

// Register returns a context that ends when the key is canceled. An empty key is never canceled.
func (r *Requests) Register(ctx context.Context, key string) (_ context.Context, release func()) {
	if key == "" {
		return ctx, func() {}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	r.running.Store(&cancel, key)
	return ctx, func() {
		r.running.Delete(&cancel)
		cancel(nil)
	}
}

// Supersede is like Register, and first cancels this node's requests that have the same key.
func (r *Requests) Supersede(ctx context.Context, key string) (_ context.Context, release func()) {
	r.CancelLocal(key)
	return r.Register(ctx, key)
}

// CancelLocal cancels the requests with a key on this node.
func (r *Requests) CancelLocal(key string) {
	for cancel, has := range r.running.Range {
		if has == key {
			(*cancel.(*context.CancelCauseFunc))(errCanceled)
		}
	}
}

// Cancel cancels the requests with a key on every node that responds.
func (r *Requests) Cancel(key string) {
	r.CancelLocal(key)
	if r.Broadcast != nil {
		r.Broadcast(key)
	}
}

// Canceled reports whether a request's context was canceled by its key.
func Canceled(ctx context.Context) bool { return errors.Is(context.Cause(ctx), errCanceled) }

// Interrupted explains an error that the end of a request's context caused, and returns other errors unchanged. what
// names the request, such as "search".
func Interrupted(ctx context.Context, what string, err error) error {
	switch {
	case err == nil || ctx.Err() == nil:
		return err
	case Canceled(ctx):
		return domain.Errorf(domain.Conflict, "The %s was canceled.", what)
	}
	return domain.Errorf(domain.Unavailable, "The %s timed out. Try again.", what)
}
