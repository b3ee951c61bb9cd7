package edge

import (
	"bytes"
	"net"
	"net/netip"

	"github.com/valyala/fasthttp"
)

var hdrForwardedProto = []byte("X-Forwarded-Proto")

// maxHops limits the number of X-Forwarded-For entries that are examined.
const maxHops = 32

// peer returns the connection's remote address.
func peer(ctx *fasthttp.RequestCtx) netip.Addr { return addrOf(ctx.RemoteAddr()) }

func addrOf(remote net.Addr) netip.Addr {
	if tcp, ok := remote.(*net.TCPAddr); ok {
		return tcp.AddrPort().Addr().Unmap().WithZone("")
	}
	return netip.Addr{}
}

func trusted(proxies []netip.Prefix, a netip.Addr) bool {
	for _, p := range proxies {
		if p.Contains(a) {
			return true
		}
	}
	return false
}

// clientAddr returns the client's IP address: the peer, or if the peer is a trusted proxy, the rightmost
// X-Forwarded-For entry that is not a trusted proxy. Entries further left can be spoofed and are ignored.
func (g *Edge) clientAddr(ctx *fasthttp.RequestCtx) netip.Addr {
	from := peer(ctx)
	if !trusted(g.Config.Proxies, from) {
		g.checkUntrustedPeer(ctx, from)
		return from
	}

	lines := ctx.Request.Header.PeekAll("X-Forwarded-For")
	g.checkTrustedPeer(ctx, from, len(lines) > 0)
	for i, hops := len(lines)-1, 0; i >= 0; i-- {
		var stop bool
		if from, stop = forwarded(g.Config.Proxies, from, lines[i], &hops); stop {
			break
		}
	}
	return from
}

// forwarded scans one X-Forwarded-For line from right to left, and reports whether the search is finished. It stops at
// the first untrusted hop. At a malformed entry, it stops and returns the previous hop.
func forwarded(proxies []netip.Prefix, from netip.Addr, line []byte, hops *int) (netip.Addr, bool) {
	for len(line) > 0 {
		*hops++
		if *hops > maxHops {
			return from, true
		}
		i := bytes.LastIndexByte(line, ',')
		hop, err := parseHop(line[i+1:])
		if err != nil {
			return from, true
		}
		from = hop
		if !trusted(proxies, hop) || i < 0 {
			return from, !trusted(proxies, hop)
		}
		line = line[:i]
	}
	return from, false
}

// parseHop reads an address, with or without a port and brackets.
func parseHop(b []byte) (netip.Addr, error) {
	s := string(bytes.TrimSpace(b))
	if ap, err := netip.ParseAddrPort(s); err == nil {
		return ap.Addr().Unmap().WithZone(""), nil
	}
	if n := len(s); n > 2 && s[0] == '[' && s[n-1] == ']' {
		s = s[1 : n-1]
	}
	a, err := netip.ParseAddr(s)
	return a.Unmap().WithZone(""), err
}

// secure reports whether the client uses HTTPS. That is always so, except with Dev, where a trusted proxy must say so.
func (g *Edge) secure(ctx *fasthttp.RequestCtx) bool {
	return !g.Config.Dev || g.proto(ctx) == "https"
}

// Origin returns the scheme and host that the client used.
func (g *Edge) Origin(c *Call) string {
	if g.secure(c.RequestCtx) {
		return "https://" + string(c.Host())
	}
	return "http://" + string(c.Host())
}

// proto returns X-Forwarded-Proto if the peer is a trusted proxy, and otherwise "".
func (g *Edge) proto(ctx *fasthttp.RequestCtx) string {
	if len(g.Config.Proxies) == 0 {
		return ""
	}
	p := ctx.Request.Header.PeekBytes(hdrForwardedProto)
	if len(p) == 0 || !trusted(g.Config.Proxies, peer(ctx)) {
		return ""
	}
	return string(p)
}

// refusePlain handles a request that reached the proxy over plain HTTP, and reports whether it did. Like
// [Edge.Redirect], it redirects page navigations to HTTPS and refuses all other requests.
func (g *Edge) refusePlain(ctx *fasthttp.RequestCtx) bool {
	if g.Config.Dev || g.proto(ctx) != "http" {
		return false
	}
	h := &ctx.Request.Header
	mode := string(h.Peek("Sec-Fetch-Mode"))
	if !navigates(string(h.Method()), string(ctx.Path()), mode) {
		Problem(ctx, fasthttp.StatusForbidden, plainDetail)
		return true
	}
	ctx.Response.Header.SetCanonical(hdrLocation, append(append([]byte("https://"), h.Host()...), h.RequestURI()...))
	ctx.SetStatusCode(fasthttp.StatusPermanentRedirect)
	return true
}
