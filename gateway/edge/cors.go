package edge

import (
	"bytes"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// CORS. Origins listed in cors.origins may call the API anonymously or with a bearer token. Cookies never authenticate
// a cross-origin request, whether or not the origin is listed: they are stripped from the request before
// authentication, and from the response.
var (
	hdrAllowOrigin = []byte("Access-Control-Allow-Origin")
	hdrVary        = []byte("Vary")

	corsAlways = []struct{ name, value []byte }{
		{[]byte("Access-Control-Expose-Headers"), []byte("ETag, Location, Position, Retry-After, RateLimit, " +
			"RateLimit-Policy, Stale, Ignored-Parameters, Link, WWW-Authenticate, X-Request-Id, " +
			"Content-Disposition")},
		{[]byte("Cross-Origin-Resource-Policy"), []byte("cross-origin")},
	}
	corsPreflight = []struct{ name, value []byte }{
		{[]byte("Access-Control-Allow-Methods"), []byte("GET, HEAD, POST, PUT, PATCH, DELETE")},
		{[]byte("Access-Control-Allow-Headers"), []byte("Authorization, Content-Type, Accept-Language, If-Match, If-None-Match, Idempotency-Key, Position, " +
			"Allow-Stale, Last-Event-ID, X-Request-Id, X-Goog-Api-Key, X-Goog-Api-Client, Content-Encoding, " +
			"Traceparent, Tracestate, Baggage")},
		{[]byte("Access-Control-Max-Age"), []byte("7200")},
	}

	// apiPaths are the path prefixes that serve API clients instead of pages.
	apiPaths = [...][]byte{[]byte("/api/"), []byte("/v1alpha1/"), []byte("/$discovery/"), []byte("/openapi.json"), []byte("/.well-known/")}
)

func isAPI(path []byte) bool {
	for _, p := range apiPaths {
		if bytes.HasPrefix(path, p) {
			return true
		}
	}
	return false
}

// isCrossOrigin reports whether a browser marks a request as a cross-origin fetch or subresource load. Following a link
// does not count.
func (g *Edge) isCrossOrigin(ctx *fasthttp.RequestCtx) bool {
	h := &ctx.Request.Header
	if origin := h.PeekBytes(hdrOrigin); len(origin) > 0 {
		return !g.isOwnOrigin(ctx, origin)
	}
	site := h.PeekBytes(hdrSite)
	return (string(site) == "cross-site" || string(site) == "same-site") && string(h.Peek("Sec-Fetch-Mode")) != "navigate"
}

// isOwnOrigin reports whether origin has the request's own scheme and host.
func (g *Edge) isOwnOrigin(ctx *fasthttp.RequestCtx, origin []byte) bool {
	scheme := "https://"
	if !g.secure(ctx) {
		scheme = "http://"
	}
	host := ctx.Request.Header.Host()
	return len(origin) == len(scheme)+len(host) && string(origin[:len(scheme)]) == scheme && bytes.EqualFold(origin[len(scheme):], host)
}

// beginCORS reports whether a request is a cross-origin API request. If so, it strips the cookies and adds the CORS
// headers.
func (g *Edge) beginCORS(ctx *fasthttp.RequestCtx) bool {
	if !isAPI(ctx.Path()) || !g.isCrossOrigin(ctx) {
		return false
	}
	ctx.Request.Header.DelAllCookies()
	g.allowOrigin(ctx)
	return true
}

// allowOrigin adds the CORS headers if a request for the API comes from an allowed origin.
func (g *Edge) allowOrigin(ctx *fasthttp.RequestCtx) {
	h := &ctx.Request.Header
	origin := h.PeekBytes(hdrOrigin)
	if len(h.PeekAll("Origin")) != 1 || !isAPI(ctx.Path()) ||
		(!allowedOrigins(g.Config.Origins).allow(origin) && !g.isWidgetRequest(ctx, string(origin))) {
		return
	}

	out := &ctx.Response.Header
	out.SetCanonical(hdrAllowOrigin, origin)
	for i := range corsAlways {
		out.SetCanonical(corsAlways[i].name, corsAlways[i].value)
	}

	if ctx.IsOptions() {
		for i := range corsPreflight {
			out.SetCanonical(corsPreflight[i].name, corsPreflight[i].value)
		}
	}
}

// finishCORS completes the response to a cross-origin request. It removes cookies, and sets Vary so that shared caches
// do not serve the response to another origin.
func finishCORS(ctx *fasthttp.RequestCtx) {
	h := &ctx.Response.Header
	h.DelAllCookies()
	h.Del("Clear-Site-Data")
	varyByOrigin(h)
}

// varyIfCacheable keeps caches from giving an API response without CORS headers to a request that needs them.
func varyIfCacheable(ctx *fasthttp.RequestCtx) {
	if h := &ctx.Response.Header; string(h.PeekBytes(HdrCache)) != "no-store" && isAPI(ctx.Path()) {
		varyByOrigin(h)
	}
}

func varyByOrigin(h *fasthttp.ResponseHeader) {
	if vary := h.PeekBytes(hdrVary); len(vary) > 0 {
		h.SetCanonical(hdrVary, append(append([]byte{}, vary...), ", Origin"...))
	} else {
		h.SetCanonical(hdrVary, hdrOrigin)
	}
}

// corsAllowed reports whether allowOrigin has accepted the request's origin.
func corsAllowed(ctx *fasthttp.RequestCtx) bool {
	return len(ctx.Response.Header.PeekBytes(hdrAllowOrigin)) > 0
}

// refuseOrigin returns the error for a refused cross-origin request, with advice on how to allow the origin.
func refuseOrigin(c *Call) error {
	origin := c.Request.Header.PeekBytes(hdrOrigin)
	if c.Route.Page || len(origin) == 0 || len(origin) > 300 {
		return domain.CodeOtherOrigin.Errorf("Cross-origin requests are not allowed.")
	}
	return domain.CodeOtherOrigin.Errorf("Cross-origin requests are not allowed (from %s to %s). To let that origin "+
		"call the API with bearer tokens, add it to the cors.origins setting. If you use a development proxy, "+
		"preserve the Host header and add the host to the hosts setting.",
		origin, c.Host())
}

// unknownHostMessage returns the error message for a Host that is not allowed, with advice on how to allow it.
func unknownHostMessage(host []byte) string {
	if len(host) == 0 || len(host) > 300 {
		return ""
	}
	return "This server is not configured for the host name " + string(host) + ". To allow it, add it to the hosts " +
		"setting."
}
