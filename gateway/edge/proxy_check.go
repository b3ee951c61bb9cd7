package edge

import (
	"net/netip"
	"sync/atomic"

	"github.com/valyala/fasthttp"
)

// proxyCheck notices a reverse proxy that hides its clients' addresses, so that all of them share the rate limits of
// one address. It remembers what it has seen until the node restarts.
type proxyCheck struct {
	unlisted atomic.Pointer[netip.Addr] // a local peer that forwards requests, but is not a trusted proxy
	silent   atomic.Pointer[netip.Addr] // a trusted proxy that passed on a browser's request without X-Forwarded-For
	working  atomic.Pointer[netip.Addr] // the first trusted proxy that has sent X-Forwarded-For
}

// checkUntrustedPeer looks at a request from a peer that is not a trusted proxy, and warns once if it is a proxy.
func (g *Edge) checkUntrustedPeer(ctx *fasthttp.RequestCtx, from netip.Addr) {
	isLocal := from.IsPrivate() || from.IsLoopback()
	if !isLocal || g.proxy.unlisted.Load() != nil || len(ctx.Request.Header.Peek("X-Forwarded-For")) == 0 {
		return
	}

	if g.proxy.unlisted.CompareAndSwap(nil, new(from)) {
		g.Log.Warn("request forwarded by a proxy that is not listed in the proxies setting; all of its clients are "+
			"treated as one address", "address", from)
	}
}

// checkTrustedPeer looks at a request from a trusted proxy. Only a browser's request counts as missing the header,
// because the proxy's own health checks and local tools have none either.
func (g *Edge) checkTrustedPeer(ctx *fasthttp.RequestCtx, from netip.Addr, forwarded bool) {
	switch {
	case g.proxy.working.Load() != nil:
	case forwarded:
		g.proxy.working.Store(new(from))
	case len(ctx.Request.Header.Peek("Sec-Fetch-Dest")) > 0:
		g.proxy.silent.Store(new(from))
	}
}

// LocalProxy returns a trusted proxy on this machine or its private network that has forwarded a request.
func (g *Edge) LocalProxy() (addr netip.Addr, known bool) {
	from := g.proxy.working.Load()
	if from == nil || !(from.IsPrivate() || from.IsLoopback()) {
		return netip.Addr{}, false
	}
	return *from, true
}

// ProxyError describes a misconfigured reverse proxy for operators, or returns "".
func (g *Edge) ProxyError() string {
	if from := g.proxy.unlisted.Load(); from != nil {
		return from.String() + " forwards requests, but is not listed in proxies"
	}
	if from := g.proxy.silent.Load(); from != nil && g.proxy.working.Load() == nil {
		return from.String() + " does not send X-Forwarded-For"
	}
	return ""
}
