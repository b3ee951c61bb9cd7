package edge

import (
	"bytes"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// Pages of other origins may use the API if the setting cors.origins names them: as nobody, or with a bearer token, which only their own scripts can
// have. Whatever cookies the browser sends along are taken away before anybody looks, and none is set: no cookie ever speaks for a request from
// another origin, named or not.
var (
	hdrAllowOrigin = []byte("Access-Control-Allow-Origin")
	hdrVary        = []byte("Vary")

	corsAlways = []struct{ name, value []byte }{
		{[]byte("Access-Control-Expose-Headers"), []byte("ETag, Location, Position, Retry-After, RateLimit, " +
			"RateLimit-Policy, Stale, Ignored-Parameters, Deprecation, Link, WWW-Authenticate, X-Request-Id, " +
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

	// apiPaths are where everything is for programs.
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

// fromElsewhere reports whether a browser says that a script, a picture or the like of another origin makes a request. Links that somebody follows
// are their own.
func (g *Edge) fromElsewhere(ctx *fasthttp.RequestCtx) bool {
	h := &ctx.Request.Header
	if origin := h.PeekBytes(hdrOrigin); len(origin) > 0 {
		return !g.ours(ctx, origin)
	}
	site := h.PeekBytes(hdrSite)
	return (string(site) == "cross-site" || string(site) == "same-site") && string(h.Peek("Sec-Fetch-Mode")) != "navigate"
}

// ours reports whether an origin is that of the server's own pages.
func (g *Edge) ours(ctx *fasthttp.RequestCtx, origin []byte) bool {
	scheme := "https://"
	if !g.secure(ctx) {
		scheme = "http://"
	}
	host := ctx.Request.Header.Host()
	return len(origin) == len(scheme)+len(host) && string(origin[:len(scheme)]) == scheme && bytes.EqualFold(origin[len(scheme):], host)
}

// guest prepares a request for the API from another origin. It reports whether there is one.
func (g *Edge) guest(ctx *fasthttp.RequestCtx) bool {
	if !isAPI(ctx.Path()) || !g.fromElsewhere(ctx) {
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
		!allowedOrigins(g.Config.Origins).allow(origin) && !g.isWidgetRequest(ctx, string(origin)) {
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

// release ends what guest began: a shared cache must not give the answer to another origin, and the browser gets no cookie.
func release(ctx *fasthttp.RequestCtx) {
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

// welcome reports whether a request comes from another origin that may use the API.
func welcome(ctx *fasthttp.RequestCtx) bool {
	return len(ctx.Response.Header.PeekBytes(hdrAllowOrigin)) > 0
}

// refuseOrigin tells whose request from another origin is refused what helps.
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

// strangeHost tells whoever used a host name that is not answered what helps.
func strangeHost(host []byte) string {
	if len(host) == 0 || len(host) > 300 {
		return ""
	}
	return "This server is not configured for the host name " + string(host) + ". To allow it, add it to the hosts " +
		"setting."
}
