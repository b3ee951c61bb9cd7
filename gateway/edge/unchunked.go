package edge

import (
	"io"

	"github.com/valyala/fasthttp"
)

// unchunk sends a stream to a client of HTTP/1.0, and ends it with the connection. fasthttp would send chunks, which
// that version does not have (RFC 9112, 6.1).
func unchunk(ctx *fasthttp.RequestCtx) {
	if ctx.Request.Header.IsHTTP11() || !ctx.Response.IsBodyStream() {
		return
	}
	conn, reply := ctx.Conn(), &ctx.Response
	defer conn.Close()
	defer reply.ResetBody() // which tells the stream's writer that nobody reads
	reply.Header.Del(fasthttp.HeaderTransferEncoding)
	reply.SetConnectionClose()
	if _, err := reply.Header.WriteTo(conn); err == nil && !ctx.IsHead() {
		_, _ = io.Copy(conn, reply.BodyStream()) // streams set their own deadlines, and say if they break off
	}
}
