package edge

import (
	"context"
	"net"
	"strings"

	"github.com/fasthttp/router"
	"github.com/valyala/fasthttp"
)

// Mount builds the router and the server from the route table. No other function depends on the router library.
func (g *Edge) Mount(all []Route) {
	r := router.New()
	r.RedirectTrailingSlash = false
	r.RedirectFixedPath = false
	r.HandleMethodNotAllowed = true
	r.HandleOPTIONS = true
	r.GlobalOPTIONS = func(ctx *fasthttp.RequestCtx) { ctx.SetStatusCode(fasthttp.StatusNoContent) }
	r.NotFound = g.noRoute(fasthttp.StatusNotFound)
	r.MethodNotAllowed = g.noRoute(fasthttp.StatusMethodNotAllowed)
	g.pages = make(map[string]*Route)
	for _, rt := range all {
		rt = rt.withDefaults()
		g.Mounted = append(g.Mounted, rt)
		if rt.Timeout == 0 {
			rt.Timeout = g.Config.RequestTimeout
		}
		if rt.Images || rt.Prompt {
			g.bodies.routes = append(g.bodies.routes, &rt)
		} else if rt.Limit > bodyLimit || rt.Class == Uploads {
			prefix, rest, named := strings.Cut(rt.Pattern, "{")
			_, suffix, _ := strings.Cut(rest, "}")
			g.bounds = append(g.bounds, bodyBound{[]byte(rt.Method), []byte(prefix), []byte(suffix), named, rt.Limit,
				rt.oversizeMessage()})
		}
		if IsTarget(&rt) {
			g.targets = append(g.targets, rt.Pattern)
			g.pages[rt.Pattern] = &rt
		}
		if rt.Widget != WidgetClosed {
			g.widget = append(g.widget, &rt)
		}
		rt.series = g.Metrics.series(rt.Method, rt.Pattern)
		h := g.wrap(&rt)
		r.Handle(rt.Method, rt.Pattern, h)
		if rt.Method == fasthttp.MethodGet {
			r.Handle(fasthttp.MethodHead, rt.Pattern, h)
		}
	}

	g.router = r.Handler
	g.server = g.newServer()
	g.Metrics.watch(g.server)
	g.Metrics.watchStreams(g.streams)
	g.Metrics.watchBodies(g.bodies)
}

// Serve serves requests on the listener until Stop, and closes it.
func (g *Edge) Serve(ln net.Listener) error {
	return g.server.Serve(&listener{Listener: ln, tls: g.Config.TLS, limit: g})
}

// Drain fails the readiness check, so that load balancers stop sending traffic, and ends all streams. Other requests
// are still served.
func (g *Edge) Drain() {
	g.draining.Store(true)
	g.streams.stop()
}

// EndChangeStreams ends the streams of changes. Their clients reconnect, possibly to another node.
func (g *Edge) EndChangeStreams() {
	g.streams.end(errStopping, func(s *Stream) bool { return s.watch != nil })
}

// Stop shuts down gracefully. It waits for running requests until ctx is done.
func (g *Edge) Stop(ctx context.Context) error {
	g.Drain()
	g.conns.closeFresh()
	if err := g.server.ShutdownWithContext(ctx); err != nil {
		return err
	}
	g.callbacks.edge.Store(nil)
	return nil
}
