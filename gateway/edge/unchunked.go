package edge

import (
	"io"

	"github.com/valyala/fasthttp"
)

// unchunk writes a streamed response to an HTTP/1.0 client, and closes the connection to mark its end. fasthttp would
// use chunked encoding, which HTTP/1.0 does not support (RFC 9112, 6.1).
func (g *Edge) unchunk(ctx *fasthttp.RequestCtx) {
	if ctx.Request.Header.IsHTTP11() || !ctx.Response.IsBodyStream() {
		return
	}
	conn := ctx.Conn()
	if c := unwrapConn(conn); c != nil {
		g.paceResponse(ctx, c)
		c.endWork()
	}

	reply := &ctx.Response
	defer conn.Close()
	defer reply.ResetBody() // unblocks the stream's writer
	reply.Header.Del(fasthttp.HeaderTransferEncoding)
	reply.SetConnectionClose()
	if _, err := reply.Header.WriteTo(conn); err == nil && !ctx.IsHead() {
		_, _ = io.Copy(conn, reply.BodyStream()) // streams report their own errors
	}
}
