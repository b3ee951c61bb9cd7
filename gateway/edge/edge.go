// Package edge is the request pipeline around the handlers: connections, host checks, limits, sessions, CSRF protection
// and the mapping from errors to responses. Handlers receive a [Call] and embed the [Edge].
package edge

import (
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/valyala/fasthttp"
)

// Edge is what all handlers share.
type Edge struct {
	Config   Config
	Services Services
	Log      *slog.Logger
	Now      func() time.Time
	Tokens   *Tokens
	Keys     Keys
	marks    *marks
	Cursors  *Cursors
	Names    *LogNames
	limits   *limits
	Metrics  *Metrics
	streams  *streams
	CSRF     *CSRF

	// What follows is set before requests are served.
	ErrorPage func(c *Call, status int, detail string) // shows an error as a page
	// SignInPage answers a form of somebody who must sign in first. It keeps the form, and leads to next if there is nothing to be kept.
	SignInPage func(c *Call, next string, kept []Kept) error
	Timing     Timing // of streams

	health    Health
	server    *fasthttp.Server
	router    fasthttp.RequestHandler
	bounds    []bodyBound
	bodies    *largeBodies
	Mounted   []Route           // the route table; read-only after Mount
	targets   []string          // patterns of the pages that a sign-in may lead to
	pages     map[string]*Route // the same pages, by pattern
	widget    []*Route          // the routes that the comment widget can use
	hsts      []byte            // value of Strict-Transport-Security; nil: none
	hosts     atomic.Pointer[map[string]bool]
	address   atomic.Pointer[string] // of the listener
	home      atomic.Pointer[string] // the public URL
	conns     connSet
	proxySeen atomic.Bool // the warning of it was logged
	draining  atomic.Bool
}

// New makes an edge without routes: [Edge.Mount] gives it some.
func New(c Config, s Services, k Keys, h Health, log *slog.Logger) *Edge {
	secret := k.Secret()
	e := &Edge{
		Config: c, Services: s, Keys: k, Log: log, Now: c.Now, health: h,
		Tokens: newTokens(k, c.Now), marks: newMarks(c.Now), CSRF: newCSRF(secret), Cursors: newCursors(secret), Names: newLogNames(secret),
		limits: newLimits(c.Limits, secret, c.Now), Metrics: newMetrics(), streams: newStreams(max(1, c.MaxConns/2)),
		Timing: Timing{Heartbeat: 15 * time.Second, Recheck: time.Minute, Pause: 100 * time.Millisecond, Write: 10 * time.Second},
	}
	e.bodies = newLargeBodies(e.Config.MemoryLimit)
	e.conns.fresh = make(map[*conn]struct{})
	if c.HSTS { // for this name alone: it holds for all ports, and nobody can click it away
		e.hsts = fmt.Appendf(nil, "max-age=%d", int(max(0, c.HSTSAge).Seconds()))
	}
	e.SetHosts(nil)
	return e
}

// CanMail reports whether mails reach anybody. Without a mail system they go to the log of a developer's server only.
func (g *Edge) CanMail() bool { return g.Services.Mail != nil || g.Config.Dev }
