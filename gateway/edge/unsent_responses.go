package edge

import (
	"bytes"

	"github.com/valyala/fasthttp"
)

// A response stays in memory until the client has read it. One above smallResponse must therefore reserve its size.
const (
	smallResponse = 8 << 10
	largestPage   = 256 << 10 // the largest response that does not count as a download
)

// responseBudgets are separate, so that downloads cannot delay pages.
type responseBudgets struct {
	pages, downloads *budget
}

// newResponseBudgets takes the process's memory limit in bytes, or 0.
func newResponseBudgets(memoryLimit int64) responseBudgets {
	downloads := eighthOf(memoryLimit)
	pages := downloads / 4
	return responseBudgets{
		pages:     newBudget(pages, pages/2, usualGrace),
		downloads: newBudget(downloads, downloads/2, usualGrace),
	}
}

// of returns the budget for a response, and the size to reserve. A response that exceeds a client's share gets all of it.
func (b responseBudgets) of(size int) (*budget, int64) {
	if size <= largestPage {
		return b.pages, int64(size)
	}
	return b.downloads, min(int64(size), b.downloads.share)
}

// holdResponse reserves memory for a finished response. If there is none for that of a read, it discards the response,
// waits for room, and runs the handler again.
func (g *Edge) holdResponse(ctx *fasthttp.RequestCtx, c *conn) {
	if c.request.response != nil || ctx.Response.IsBodyStream() || len(ctx.Response.Body()) <= smallResponse {
		return
	}

	b, size := g.responses.of(cap(ctx.Response.Body()))
	client, _ := g.clientOf(ctx, g.Now())
	if unsafeMethod(ctx.Method()) {
		c.request.response = b.charge(c, client, size)
		return
	}

	c.request.response = b.reserve(c, client, size, 0)
	if c.request.response != nil {
		return
	}

	ctx.Response.ReleaseBody(0)
	ctx.Response.Reset()
	ctx.ResetUserValues()
	if g.awaitResponseRoom(c, b, client, size) {
		g.Handle(ctx)
	} else {
		g.refuseBusy(ctx, c)
	}
}

// awaitResponseRoom reports whether a response has got its reservation. The connection can be evicted while it waits.
func (g *Edge) awaitResponseRoom(c *conn, b *budget, client clientID, size int64) bool {
	c.endWork()
	c.request.response = b.reserve(c, client, size, g.Config.WriteTimeout)
	return c.beginWork() && c.request.response != nil
}

// ReserveResponse waits until the server has memory for a response of the given size in bytes, or returns Unavailable.
// A handler that knows the size calls it before it loads the data. A wait ends the earlier [Call.Context].
func (c *Call) ReserveResponse(size int) error {
	g := c.Edge
	nc := unwrapConn(c.Conn())
	if nc == nil || nc.request.response != nil || size <= smallResponse {
		return nil
	}

	b, reserved := g.responses.of(size)
	client, _ := g.clientOf(c.RequestCtx, c.At)
	nc.request.response = b.reserve(nc, client, reserved, 0)
	if nc.request.response != nil {
		return nil
	}

	g.reads.leave(c.turn)
	c.turn = readTurn{}
	if c.cancel != nil {
		c.cancel()
		c.ctx = nil
	}

	if !g.awaitResponseRoom(nc, b, client, reserved) {
		nc.farewell.Store(true)
		c.SetConnectionClose()
		return errOverloaded
	}
	return nil
}

// isDownload reports whether a response is streamed, but is not an event stream.
func isDownload(response *fasthttp.Response) bool {
	return response.IsBodyStream() && !bytes.Equal(response.Header.ContentType(), TypeEvents)
}
