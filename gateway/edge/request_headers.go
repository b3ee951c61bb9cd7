package edge

import (
	"bytes"
	"math/rand/v2"

	"github.com/valyala/fasthttp"
)

const (
	// headerAllowance is the cost of a header that a connection has already paid for. A browser's is about 8 KiB.
	headerAllowance = 12 << 10
	// headerTurnover is the cost of all headers after which a request's buffers are replaced, on average.
	headerTurnover = 64 << 10
	// recordCost is what fasthttp takes for a field, a cookie, a query parameter or the name of a trailer.
	recordCost = 128
)

// headerCost returns the memory that a header takes once it is parsed. fasthttp copies its text up to four times, and
// has a record for each field, cookie and query parameter. A header of 16 KiB can therefore take a megabyte.
func headerCost(h *fasthttp.RequestHeader) int64 {
	const copies = 4
	fields := h.RawHeaders()
	target := h.RequestURI()
	records := bytes.Count(fields, []byte("\n")) + bytes.Count(fields, []byte(";")) + bytes.Count(target, []byte("&"))
	for range h.Trailers() {
		records++
	}
	return int64(copies*(len(fields)+len(target)) + recordCost*records)
}

// admitHeader charges the connection for a large header. It reports false if there is no memory for it.
func (c *conn) admitHeader(h *fasthttp.RequestHeader) bool {
	c.request.headerCost = headerCost(h)
	return c.request.headerCost <= headerAllowance || c.holdForRequest(c.request.headerCost-headerAllowance)
}

// stripRequest leaves only what an error response depends on, so that nothing parses the rest or reads the body.
func stripRequest(ctx *fasthttp.RequestCtx) {
	h := &ctx.Request.Header
	method := h.Method()
	path, _, _ := bytes.Cut(h.RequestURI(), []byte("?"))
	origin := h.PeekBytes(hdrOrigin)
	accept := h.Peek(fasthttp.HeaderAccept)

	ctx.Request = fasthttp.Request{}
	h.SetMethodBytes(method)
	h.SetRequestURIBytes(path)
	h.SetBytesKV(hdrOrigin, origin)
	h.SetBytesV(fasthttp.HeaderAccept, accept)
}

// holdForRequest charges the connection until its response is written. It reports false if there is no memory.
func (c *conn) holdForRequest(size int64) bool {
	if !c.own.tryGrow(size) {
		return false
	}
	c.request.held += size
	return true
}

// dropBuffers frees the buffers of a finished request if they may be large. fasthttp would keep them for the next
// request and the next connection, each at the largest size that it has ever had. Small headers add up that way too,
// but the buffers outlive connections, so chance takes the place of a counter.
func (c *conn) dropBuffers(ctx *fasthttp.RequestCtx) {
	cost := c.request.headerCost
	if cost > headerAllowance || c.request.body != nil || rand.Int64N(headerTurnover) < cost {
		ctx.Request = fasthttp.Request{}
	}
}
