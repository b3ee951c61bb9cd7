package edge

import (
	"context"
	"log/slog"
	"strconv"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/valyala/fasthttp"
)

// Metrics counts requests by route, method and status class, in its own registry.
type Metrics struct {
	registry *prometheus.Registry
	requests *prometheus.CounterVec
	duration *prometheus.HistogramVec
	refused  prometheus.Counter
	limited  *prometheus.CounterVec
	Panics   prometheus.Counter
}

func newMetrics() *Metrics {
	m := &Metrics{
		registry: prometheus.NewRegistry(),
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "ticketing_http_requests_total",
			Help: "HTTP requests by route, method and status class.",
		}, []string{"route", "method", "class"}),
		duration: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "ticketing_http_request_seconds",
			Help: "Request latency in seconds, from the last byte of the " +
				"request until the response is ready.",
			Buckets: []float64{.0001, .0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10},
		}, []string{"route", "method"}),
		refused: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "ticketing_http_refused_total",
			Help: "Requests rejected before routing.",
		}),
		limited: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "ticketing_http_limited_total",
			Help: "Requests rejected by a rate limit, or because of overload.",
		}, []string{"limit"}),
		Panics: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "ticketing_http_panics_total",
			Help: "Panics in HTTP handlers.",
		}),
	}
	m.registry.MustRegister(m.requests, m.duration, m.refused, m.limited, m.Panics)
	// Both metrics exist before the first request, and a sum of errors is 0 instead of absent.
	unrouted := m.series("none", "none")
	unrouted.duration()
	unrouted.class[4]()
	unrouted.class[5]()
	return m
}

// watch registers the gauge of open connections.
func (m *Metrics) watch(s *fasthttp.Server) {
	m.registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "ticketing_http_connections",
		Help: "Open HTTP connections.",
	}, func() float64 { return float64(s.GetOpenConnectionsCount()) }))
}

// watchStreams registers the gauge of open event streams.
func (m *Metrics) watchStreams(s *streams) {
	m.registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "ticketing_http_streams",
		Help: "Open server-sent event streams.",
	}, func() float64 { return float64(s.number()) }))
}

func (m *Metrics) watchBodies(b *bodyBudgets) {
	m.registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "ticketing_http_large_body_bytes",
		Help: "Bytes reserved for the bodies of requests with images.",
	}, func() float64 { return float64(b.keys.used.Load() + b.sessions.used.Load()) }))
}

// series is a route's metrics. Each is created when it is first used, because hosted Prometheus services bill by series
// and most routes never answer with most classes.
type series struct {
	class    [6]func() prometheus.Counter // indexed by the status code's first digit
	duration func() prometheus.Observer
}

func (m *Metrics) series(method, pattern string) *series {
	s := &series{duration: sync.OnceValue(func() prometheus.Observer {
		return m.duration.WithLabelValues(pattern, method)
	})}
	for i := range s.class {
		s.class[i] = sync.OnceValue(func() prometheus.Counter {
			return m.requests.WithLabelValues(pattern, method, strconv.Itoa(i)+"xx")
		})
	}
	return s
}

func (s *series) observe(status int, took time.Duration) {
	if i := status / 100; i >= 0 && i < len(s.class) {
		s.class[i]().Inc()
	}
	s.duration().Observe(took.Seconds())
}

// Registry returns the gateway's Prometheus metrics, which the admin listener serves.
func (g *Edge) Registry() prometheus.Gatherer { return g.Metrics.registry }

// accessLevel returns the level of the access log: Info with Config.Access, otherwise Debug.
func (g *Edge) accessLevel() slog.Level {
	if g.Config.Access {
		return slog.LevelInfo
	}
	return slog.LevelDebug
}

// logAccess writes a request's access log entry. It never includes the query string, credentials or the body.
func (g *Edge) logAccess(c *Call, status int, took time.Duration) {
	attrs := []slog.Attr{
		slog.String("request", RequestID(c.RequestCtx)), slog.String("method", string(c.Method())),
		slog.String("route", c.Route.Pattern), slog.String("path", c.loggedPath()),
		slog.Int("status", status), slog.Duration("took", took), slog.String("from", g.clientAddr(c.RequestCtx).String()),
	}
	if c.Caller != nil {
		attrs = append(attrs, slog.String("user", c.Caller.User.String()))
	}
	g.Log.LogAttrs(context.Background(), g.accessLevel(), "request", attrs...)
}

// loggedPath returns the request's path, or the route's pattern if the path holds a credential. Routes name such a
// parameter {signed}.
func (c *Call) loggedPath() string {
	if c.UserValue("signed") != nil {
		return c.Route.Pattern
	}
	return string(c.URI().PathOriginal())
}
