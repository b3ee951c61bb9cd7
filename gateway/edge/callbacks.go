package edge

import (
	"net"
	"sync/atomic"

	"github.com/valyala/fasthttp"
)

// callbacks forwards the server's calls to an Edge until it has stopped.
//
// A fasthttp.Server stays reachable after its shutdown: its worker pool sleeps for up to ten seconds, and the runtime
// keeps its embedded sync.Pools until the second collection. Direct references would keep the Edge and every service
// behind it in memory for that long, which adds up in a process that starts many servers.
type callbacks struct {
	edge atomic.Pointer[Edge] // nil after a successful Stop
}

func (c *callbacks) serve(ctx *fasthttp.RequestCtx) {
	if g := c.edge.Load(); g != nil {
		g.serve(ctx)
		return
	}
	ctx.SetStatusCode(fasthttp.StatusServiceUnavailable)
}

func (c *callbacks) refuseUnread(ctx *fasthttp.RequestCtx, err error) {
	if g := c.edge.Load(); g != nil {
		g.refuseUnread(ctx, err)
		return
	}
	ctx.SetStatusCode(fasthttp.StatusServiceUnavailable)
}

func (c *callbacks) headerReceived(h *fasthttp.RequestHeader) fasthttp.RequestConfig {
	if g := c.edge.Load(); g != nil {
		return g.headerReceived(h)
	}
	return fasthttp.RequestConfig{}
}

func (c *callbacks) expect(ctx *fasthttp.RequestCtx) int {
	if g := c.edge.Load(); g != nil {
		return g.expect(ctx)
	}
	return fasthttp.StatusServiceUnavailable
}

func (c *callbacks) connState(nc net.Conn, state fasthttp.ConnState) {
	if g := c.edge.Load(); g != nil {
		g.conns.state(nc, state)
	} else if state == fasthttp.StateNew { // Serve was called after Stop
		_ = nc.Close()
	} else if state == fasthttp.StateClosed {
		unwrapConn(nc).own.release()
	}
}
