package edge

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// Limits of request bodies, in bytes.
const (
	TextLimit    = 256 << 10 // a post as JSON: 20,000 characters, each of which may be an escape sequence
	RuleLimit    = 1 << 20   // a rule as JSON: a config of 256 KiB, however it is escaped
	ListLimit    = 4 << 20   // a list file of more than 100,000 words or domains
	LabelsLimit  = 4 << 20   // a backtest as JSON: a config and 50,000 labels
	AnalyzeLimit = 1 << 20   // a text to score, with context that is ignored
	ImportLimit  = 8 << 20
	ModuleExcess = 64      // lets a slightly oversized module reach the service, which explains the limit
	FormOverhead = 8 << 10 // what a multipart form adds to the file that it uploads
)

// ImportExpiry is the timeout of slow requests, such as imports and rule changes.
const ImportExpiry = 60 * time.Second

// Route declares an endpoint: its handler, who may call it, and its limits. Each handler package lists its routes in
// routes.go. A GET route also serves HEAD.
type Route struct {
	Method  string
	Pattern string
	Handler func(*Call) error
	Form    func(*Call, *Form) error // instead of Handler: is called with the parsed form
	Page    bool                     // for browsers: request bodies are forms, and errors are HTML instead of problem+json

	Access Access        // who may call it
	Where  Where         // the space in which the caller's roles count; {space} or {post} in Pattern sets it
	Scope  domain.Scopes // the scope that an API key needs; zero refuses all keys
	Widget WidgetAccess  // whether the comment widget and restricted tokens can use it

	// LesserScope also admits a space's own API keys that have it. The handler must limit what those keys can do.
	LesserScope domain.Scopes

	// WhilePaused also admits a paused API key. The handler must not let it read or decide anything.
	WhilePaused bool

	// NonMembers keeps the route reachable for those who are not members of a private forum. Access still applies.
	// The handler must not show them other people's content.
	NonMembers bool

	RecentAuth   bool // a browser session must have authenticated within ProofLife
	Publishes    bool // writes content that others read, so suspended, banned and muted users are refused
	AllowMuted   bool // exempts muted users from Publishes
	PreSession   bool // a page for signed-out visitors, whose CSRF tokens are bound to the pre-session cookie
	StrictCookie bool // with Access Anyone, a session cookie that cannot be verified is an error instead of anonymous
	IgnoreCookie bool // the session cookie does not authenticate the request, so no CSRF token is needed

	// Audit is the action, as noun.verb, under which the audit log records the route's commands. Every staff route
	// whose method is not GET needs an action or [NotAudited]. Where a form has several uses, its command determines
	// the verb (see domain/audit_facts.go). Authors' edits and deletions of their own content are not recorded.
	Audit string

	Class    Class         // the rate limit class; zero selects it by Method
	Limit    int           // maximum body size in bytes; zero means TextLimit, or no body for GET
	TooLarge string        // tells the sender of a body that exceeds Limit what to do; empty states the limit
	Timeout  time.Duration // for all service calls together; zero means Config.RequestTimeout

	// Images lets every caller whose credentials grant Access send up to Limit, within the node's budget for large
	// bodies. On other routes, only operators can send more than 1 MiB.
	Images bool

	// Preferred marks a cheap read that visitors need to sign in, to post or to display a page. Under overload,
	// it queues with the reads of signed-in callers. PreSession implies it.
	Preferred bool

	// Expensive marks a read that can take a second of CPU time. Each address runs one at a time, because it is charged
	// only afterwards.
	Expensive bool

	// Prompt marks a route that receives preserved uploads. Signed-in callers can send up to Limit, as with Images.
	Prompt bool

	ReadModel   bool // served from this node's read model, which may lag behind
	ExternalAPI bool // implements another product's API, so the OpenAPI document omits it

	// OwnLimit, if set, selects the requests that have a limit of their own. They do not count toward Class.
	OwnLimit func(*Call) bool

	// Around, if set, gets the request before authentication. It calls serve, which authenticates and runs Handler.
	Around func(c *Call, serve func(*Call) error) error

	// Replay, if set, responds to the retry of a request whose command the control service has committed. It runs after
	// authorization and instead of the handler, so it must repeat the handler's own access checks. A route needs it if
	// the handler reads state that its command changes, because it would refuse the retry before a shard recognizes it.
	Replay func(c *Call, first *domain.StoredReply) error

	series *series // metrics
}

// withDefaults fills in the fields that follow from the method and the pattern.
func (r Route) withDefaults() Route {
	if r.Limit == 0 && r.Method != fasthttp.MethodGet {
		r.Limit = TextLimit
	}
	switch {
	case r.Where == Anywhere: // the handler looks the space up
	case strings.Contains(r.Pattern, "{space}"):
		r.Where = InPath
	case strings.Contains(r.Pattern, "{post}"):
		r.Where = OfPost
	}
	return r
}

func (r *Route) handle(c *Call) error {
	c.noteLastEvent()
	if r.Form == nil {
		return r.Handler(c)
	}
	f, err := c.Form()
	if err != nil {
		return err
	}
	return r.Form(c, f)
}

// noRoute returns the handler for requests that match no route.
func (g *Edge) noRoute(status int) fasthttp.RequestHandler {
	rt := &Route{Method: "none", Pattern: "none", Page: true, series: g.Metrics.series("none", "none")}
	return func(ctx *fasthttp.RequestCtx) {
		g.refuseNoRoute(&Call{RequestCtx: ctx, Edge: g, Route: rt, At: g.Now()}, status)
		rt.series.observe(ctx.Response.StatusCode(), 0)
	}
}

// refuseNoRoute sends an error. An error page waits for its turn like any other page.
func (g *Edge) refuseNoRoute(c *Call, status int) {
	if !wantsPage(c) {
		Problem(c.RequestCtx, status, "")
		return
	}
	if err := g.awaitTurn(c); err != nil {
		g.fail(c, err)
		return
	}

	defer g.reads.leave(c.turn)
	g.ErrorPage(c, status, "")
}

// wantsPage reports whether a request without a route expects an HTML page.
func wantsPage(c *Call) bool {
	return !bytes.HasPrefix(c.Path(), []byte("/api/")) && externalErrors(c.Path()) == nil &&
		bytes.Contains(c.Request.Header.Peek("Accept"), []byte("text/html"))
}

// wrap surrounds a route's handler with the origin check, authentication, error mapping, metrics, tracing and the
// access log.
func (g *Edge) wrap(rt *Route) fasthttp.RequestHandler {
	return func(ctx *fasthttp.RequestCtx) {
		now := g.Now()
		c := &Call{RequestCtx: ctx, Edge: g, Route: rt, At: now.UTC().Truncate(time.Millisecond)}
		defer func() {
			g.reads.leave(c.turn)
			if c.cancel != nil {
				c.cancel()
			}
		}()
		if g.Config.Tracer != nil {
			c.beginSpan()
		}
		if err := g.run(c); err != nil {
			g.fail(c, err)
			if s := ctx.Response.StatusCode(); c.Late && (s == fasthttp.StatusForbidden || s == fasthttp.StatusNotFound) {
				c.markStale() // the missing write may be the reason
			}
		}
		status := ctx.Response.StatusCode()
		took := g.Now().Sub(now)
		rt.series.observe(status, took)
		if c.span != nil {
			c.endSpan(status)
		}
		if g.Log.Enabled(context.Background(), g.accessLevel()) {
			g.logAccess(c, status, took)
		}
	}
}

func (g *Edge) run(c *Call) error {
	suspect := forgeable(c)
	if suspect && !corsAllowed(c.RequestCtx) && !g.sameOrigin(c.RequestCtx) {
		return refuseOrigin(c)
	}
	if c.Route.Around != nil {
		return c.Route.Around(c, g.dispatch)
	}
	return g.dispatch(c)
}

// dispatch authenticates a request whose origin is accepted, applies the rate limits, and runs the route's handler.
func (g *Edge) dispatch(c *Call) error {
	suspect := forgeable(c)
	// Authentication errors are returned after the rate limit, so that failures are charged to the client's address.
	err := c.readAllowStale()
	if err == nil {
		err = c.awaitPosition() // first, because the caller's roles and the request's space may depend on the write
	}
	c.delayVisitor()
	if c.Route.queues() {
		if err := g.awaitTurn(c); err != nil {
			return err
		}
	}
	c.preferStaleToFailure()
	frozen := g.Services.Site.Frozen()
	if err == nil {
		err = g.authenticate(c)
	}
	if err == nil {
		err = g.checkEmbedding(c)
	}
	if over := g.charge(c); over != nil {
		return over
	}
	// An oversized form is refused before the password prompt, after which it would fail anyway.
	admitted := err == nil || (c.Route.Page && errors.Is(err, ErrProofNeeded))
	if limit := c.exceededLimit(); limit != 0 && admitted {
		return g.refuseOversizeForm(c, limit)
	}
	if err != nil {
		return err
	}
	if err := g.chargeGuestComment(c); err != nil {
		return err
	}
	if suspect && !c.Route.IgnoreCookie {
		if err := g.CheckToken(c); err != nil {
			return err
		}
	}
	if err := c.beginAudit(); err != nil {
		return err
	}
	if err := c.handleMetered(frozen); err != nil {
		return err
	}

	c.restrictCaching()
	c.markStale()
	c.sendPosition()
	g.markSent(c)
	c.finish()
	return nil
}
