// Package edge is the request pipeline around the handlers. Handlers receive a [Call] and embed the [Edge].
//
// A request passes through these stages in order:
//
//   - The listener enforces the connection limit, and the request header determines how much of the body is read.
//     The connection, the header, the body and later the response each take their memory from a budget.
//   - [Edge.Handle] sets the security headers, validates the host and path, and applies CORS.
//   - The router selects a [Route], and cross-site writes are refused.
//   - A read waits for its turn if the CPUs are busy.
//   - Authentication resolves the caller and the space, and checks the route's [Access].
//   - Rate limits, the body size limit and the CSRF token are checked.
//   - The handler runs. An error that it returns is mapped to an HTTP status by its kind.
//
// Access tokens are verified locally. Revocations and role changes reach each node as events (see [Edge.Revoke]). A
// node that may have missed some checks each session with the users service instead. Rate limits are per node.
package edge

import (
	"fmt"
	"log/slog"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
	"ticketing/internal/logredact"
)

// Edge holds the configuration, services and pipeline state that all handlers share.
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
	meter    *cpuMeter
	lanes    *readLanes
	Metrics  *Metrics
	streams  *streams
	CSRF     *CSRF
	linkMACs *sync.Pool // of hash.Hash, for mailboxes and callers' keys
	recorded *recordedLinks

	categories atomic.Pointer[coloredCategories]
	holders    sync.Map // of credentials: domain.ID → *knownHolder

	// The following fields must be set before requests are served.
	ErrorPage func(c *Call, status int, detail string) // renders an error page
	// Translate translates a message for a widget on a page with the given language tag.
	Translate func(c *Call, tag, message string) string
	// SignInPage renders the sign-in page in response to a form from a signed-out user. The page carries the form in
	// kept, and next is the page that the form came from.
	SignInPage func(c *Call, next string, kept PreservedForm) error
	Timing     Timing // of event streams
	Providers  ProviderChecker

	health    Health
	server    *fasthttp.Server
	callbacks *callbacks
	router    fasthttp.RequestHandler
	bounds    []bodyBound
	bodies    *bodyBudgets
	responses responseBudgets
	reads     *readGate
	Mounted   []Route           // the route table; read-only after Mount
	targets   []string          // patterns of the pages that a sign-in may redirect to
	pages     map[string]*Route // the same pages, by pattern
	widget    []*Route          // the routes that the comment widget can use
	hsts      []byte            // value of Strict-Transport-Security; nil: none
	hosts     atomic.Pointer[map[string]bool]
	address   atomic.Pointer[string] // of the listener
	home      atomic.Pointer[string] // the public URL
	conns     connSet
	proxy     proxyCheck
	draining  atomic.Bool

	connections *connectionBudget
}

// New returns an Edge without routes. Call [Edge.Mount] to add them.
func New(c Config, s Services, k Keys, h Health, log *slog.Logger) *Edge {
	secret := k.Secret()
	connections := newConnectionBudget(&c)
	e := &Edge{
		Config:   c,
		Services: s,
		Keys:     k,
		Log:      logredact.Logger(log),
		Now:      c.Now,
		health:   h,
		Tokens:   newTokens(k, c.Now),
		marks:    newMarks(c.Now),
		CSRF:     newCSRF(secret),
		Cursors:  newCursors(secret),
		Names:    newLogNames(secret),
		lanes:    newReadLanes(),
		meter:    &cpuMeter{processCPU: processCPU},
		limits:   newLimits(c.Limits, secret, c.Now),
		Metrics:  newMetrics(),
		streams:  newStreams(max(1, min(c.MaxConns/2, connections.maxStreams()))),
		linkMACs: newMACPool(DurableKey(k, domain.DurableLinkKey)),
		recorded: newRecordedLinks(),
		Timing: Timing{
			Heartbeat: 15 * time.Second,
			Recheck:   time.Minute,
			Pause:     100 * time.Millisecond,
			Write:     10 * time.Second,
		},
	}
	e.connections = connections
	e.responses = newResponseBudgets(e.Config.MemoryLimit)
	e.bodies = newBodyBudgets(&c)
	e.reads = newReadGate(runtime.GOMAXPROCS(0))
	e.reads.maxRecent = e.maxRecentReads
	e.conns.fresh = make(map[*conn]struct{})
	if c.HSTS { // no includeSubDomains: HSTS covers all ports, and users cannot override it
		e.hsts = fmt.Appendf(nil, "max-age=%d", int(max(0, c.HSTSAge).Seconds()))
	}
	e.SetHosts(nil)
	return e
}

// CanMail reports whether email can be delivered. Without a mailer, only a development server writes it to the log.
func (g *Edge) CanMail() bool { return g.Services.Mail != nil || g.Config.Dev }
