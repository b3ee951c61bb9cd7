package rollout

import (
	"context"
	"errors"
	"sync"

	"ticketing/domain"
)

// errCanceled is the cause of a request's context that was canceled by its key.
var errCanceled = domain.Errorf(domain.Conflict, "The request was canceled.")

// cancelable holds a node's running previews, searches, explanations and tuning runs by key.
type cancelable struct {
	running sync.Map // *context.CancelCauseFunc → key
}

// requestKey keeps the keys of different kinds of requests apart. An empty key stays empty.
func requestKey(kind, key string) string {
	if key == "" {
		return ""
	}
	return kind + " " + key
}

// register returns a context that ends when the key is canceled. An empty key is never canceled.
func (c *cancelable) register(ctx context.Context, key string) (_ context.Context, release func()) {
	if key == "" {
		return ctx, func() {}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	c.running.Store(&cancel, key)
	return ctx, func() {
		c.running.Delete(&cancel)
		cancel(nil)
	}
}

// supersede is like register, and first cancels the requests that have the same key.
func (c *cancelable) supersede(ctx context.Context, key string) (_ context.Context, release func()) {
	c.cancel(key)
	return c.register(ctx, key)
}

func (c *cancelable) cancel(key string) {
	for cancel, has := range c.running.Range {
		if has == key {
			(*cancel.(*context.CancelCauseFunc))(errCanceled)
		}
	}
}

// CancelRequests cancels the requests with a key on this node.
func (c *Controller) CancelRequests(key string) { c.requests.cancel(key) }

func (c *Controller) cancelEverywhere(key string) {
	if c.CancelRequests(key); c.cancelOthers != nil {
		c.cancelOthers(key)
	}
}

// interrupted explains an error that the end of a request's context caused, and returns other errors unchanged. what
// names the request, such as "search".
func interrupted(ctx context.Context, what string, err error) error {
	switch {
	case err == nil || ctx.Err() == nil:
		return err
	case errors.Is(context.Cause(ctx), errCanceled):
		return domain.Errorf(domain.Conflict, "The %s was canceled.", what)
	}
	return domain.Errorf(domain.Unavailable, "The %s timed out. Try again.", what)
}
