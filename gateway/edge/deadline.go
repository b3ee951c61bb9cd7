package edge

import (
	"context"
	"strings"
	"time"

	"github.com/valyala/fasthttp"
	"go.opentelemetry.io/otel/trace"
)

// SetDeadline replaces the route's timeout for this request. It must be called before [Call.Context].
func (c *Call) SetDeadline(deadline time.Time) {
	parent := context.Background()
	if c.span != nil {
		parent = trace.ContextWithSpan(parent, c.span)
	}
	c.ctx, c.cancel = context.WithDeadline(parent, deadline)
}

// ExtendDeadline restarts the timeout of a request that turns out to be slow. It ends the earlier [Call.Context].
func (c *Call) ExtendDeadline(timeout time.Duration) {
	if c.cancel != nil {
		c.cancel()
	}
	c.SetDeadline(time.Now().Add(timeout))
}

// Detach returns an unauthenticated copy of the request that stays valid after the response is sent. It has the path's
// parameters. Its own response goes nowhere.
func (c *Call) Detach() *Call {
	ctx := new(fasthttp.RequestCtx)
	ctx.Init(&c.Request, c.RemoteAddr(), nil)
	c.VisitUserValuesAll(func(key, value any) {
		if text, ok := value.(string); ok {
			ctx.SetUserValue(key, strings.Clone(text))
		}
	})
	return &Call{RequestCtx: ctx, Edge: c.Edge, Route: c.Route, At: c.At}
}

// RunFor serves a detached request with a timeout.
func (c *Call) RunFor(timeout time.Duration, serve func(*Call) error) error {
	c.SetDeadline(time.Now().Add(timeout))
	defer func() { c.cancel() }() // serve may replace it
	return serve(c)
}

// InBackground runs work that belongs to no request, with the functions that take one. The call has no caller, and its
// response goes nowhere.
func (g *Edge) InBackground(timeout time.Duration, work func(*Call) error) error {
	ctx := new(fasthttp.RequestCtx)
	ctx.Init(new(fasthttp.Request), nil, nil)
	c := &Call{RequestCtx: ctx, Edge: g, Route: &Route{}, At: g.Now().UTC().Truncate(time.Millisecond)}
	return c.RunFor(timeout, work)
}
