package edge

import (
	"bytes"
	"time"

	"github.com/valyala/fasthttp"
)

// A response stays in memory until the client has read it. One above smallResponse must therefore reserve its size.
const (
	smallResponse = 8 << 10
	largestPage   = 256 << 10 // the largest response that does not count as a download
)

const (
	// responseWait is how long a response waits for room. On a slow connection, a page's images follow one another.
	responseWait = time.Minute
	// downloadPause is how long a client may stop reading an export or a backup.
	downloadPause = 2 * time.Minute
	// responseLease is how long a client that reads slowly but steadily may keep other clients waiting.
	responseLease = 30 * time.Second
)

// responseBudgets are separate, so that downloads cannot delay pages.
type responseBudgets struct {
	pages, downloads *budget
}

// newResponseBudgets takes the process's memory limit in bytes, or 0.
func newResponseBudgets(memoryLimit int64) responseBudgets {
	downloads := eighthOf(memoryLimit)
	pages := downloads / 4
	b := responseBudgets{pages: newBudget(pages, pages/2), downloads: newBudget(downloads, downloads/2)}
	b.pages.lease = responseLease
	b.downloads.lease = responseLease
	return b
}

// of returns the budget for a response, and the size to reserve, which is at most a client's share.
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
	c.request.file = nil
	c.endWork()
	c.request.response = b.reserve(c, client, size, responseWait)
	if c.beginWork() && c.request.response != nil && !peerClosed(ctx.Conn()) {
		g.Handle(ctx)
	} else {
		g.refuseBusy(ctx, c)
	}
}

// paceResponse lets a client take as long as it needs for a large response, as long as it keeps reading. The socket
// buffers little, so a single timeout would cut off an image or an export on a slow connection.
func (g *Edge) paceResponse(ctx *fasthttp.RequestCtx, c *conn) {
	pause := g.Config.WriteTimeout
	switch r := c.request.response; {
	case c.request.file != nil: // any number of these can run, so they get no transferGrace
	case isDownload(&ctx.Response):
		c.transferring.Store(true)
		pause = downloadPause
	case r != nil && !unsafeMethod(ctx.Method()):
		c.transferring.Store(r.budget == g.responses.downloads)
	default:
		return
	}

	c.nextDeadline.Store(new(func() time.Time {
		if g.draining.Load() {
			return time.Time{}
		}
		return time.Now().Add(pause)
	}))
}

// ReserveResponse waits until the server has memory for a response of the given size in bytes, or returns Unavailable.
// A handler that knows the size calls it before it loads the data. A wait ends the earlier [Call.Context].
func (c *Call) ReserveResponse(size int) error {
	g := c.Edge
	nc := unwrapConn(c.Conn())
	if nc == nil || nc.request.response != nil || size <= smallResponse {
		return nil
	}

	c.leaveTurn() // the reservation limits these reads, which may wait for a bucket
	b, reserved := g.responses.of(size)
	client, _ := g.clientOf(c.RequestCtx, c.At)
	reserve := func(wait time.Duration) bool {
		nc.request.response = b.reserve(nc, client, reserved, wait)
		return nc.request.response != nil
	}
	if reserve(0) {
		return nil
	}
	return c.waitIdly(func(<-chan struct{}) bool { return reserve(responseWait) })
}

// isDownload reports whether a response is streamed, but is not an event stream.
func isDownload(response *fasthttp.Response) bool {
	return response.IsBodyStream() && !bytes.Equal(response.Header.ContentType(), TypeEvents)
}
