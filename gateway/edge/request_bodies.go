package edge

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// Limits of routes with [Route.Images], in bytes.
const (
	ImageUploadLimit = domain.MaxImageBytes + TextLimit                  // one file
	ImageFormLimit   = domain.MaxImages*domain.MaxImageBytes + TextLimit // a multipart form
	ImageJSONLimit   = 56 << 20                                          // four files in base64
)

// The server reads a whole body before it runs a handler. A body above smallBody must therefore reserve memory when its
// header arrives. Until there is room, the body waits in the client's socket.
const (
	smallBody = 4 << 10

	// An ordinary body reserves this multiple of its size, to cover the copies that parsing makes.
	parsingFactor = 4
	// maxInflation is the factor by which DEFLATE can compress at best.
	maxInflation = 1032

	// largeBodyBudget is the size of each budget for large bodies. Under a memory limit, it is at most an eighth of it.
	largeBodyBudget = 96 << 20
	// userShare is one user's part of such a budget.
	userShare = ImageJSONLimit
	// chunkedLimit applies to a large body of unknown length. It fits one image.
	chunkedLimit = 16 << 20

	largeBodyWait = 60 * time.Second
	largeReading  = 2 * time.Minute
)

// Refusals of a body that got no reservation in time.
const (
	noSpace    = -1 // the value of unreadLimit for an upload
	overloaded = -2 // for any other body; these come in floods, so they reach no route and no log
)

const bodiesBusy = "The server is busy with other uploads. Try again in a moment."

// bodyBudgets are separate, so that visitors cannot delay members' uploads, and members cannot delay the Moderation API
// or an operator.
type bodyBudgets struct {
	routes []*Route      // with images
	wait   time.Duration // for an ordinary body

	ordinary       *budget // up to bodyLimit, from anybody
	keys, sessions *budget // above TextLimit, on routes with images
	operators      *budget // above TextLimit, on routes with a bodyBound
}

func newBodyBudgets(c *Config) *bodyBudgets {
	ordinary := eighthOf(c.MemoryLimit)
	large := min(ordinary, largeBodyBudget)
	return &bodyBudgets{
		wait:      c.ReadTimeout,
		ordinary:  newBudget(ordinary, ordinary/2),
		keys:      newBudget(large, large),
		sessions:  newBudget(large, userShare),
		operators: newBudget(large, large),
	}
}

// assumedMemory takes the place of a missing memory limit.
const assumedMemory = 2 << 30

// eighthOf returns an eighth of a memory limit, but enough for the largest image.
func eighthOf(memoryLimit int64) int64 {
	return max(cmp.Or(memoryLimit, assumedMemory)/8, chunkedLimit)
}

func isChunked(h *fasthttp.RequestHeader) bool { return h.ContentLength() == -1 }

func isLarge(h *fasthttp.RequestHeader) bool { return h.ContentLength() > TextLimit || isChunked(h) }

// routeOf returns the route of a request that may have images, or nil.
func (b *bodyBudgets) routeOf(h *fasthttp.RequestHeader) *Route {
	if !isLarge(h) {
		return nil
	}
	path, _, _ := bytes.Cut(h.RequestURI(), []byte("?"))
	for _, rt := range b.routes {
		if rt.Method == string(h.Method()) && matches(rt.Pattern, string(path)) {
			return rt
		}
	}
	return nil
}

// senderOf reports whether the header alone shows a caller who may use a route. The user is zero for an API key. The
// route still authenticates the request afterwards.
func (g *Edge) senderOf(h *fasthttp.RequestHeader, rt *Route) (user domain.ID, ok bool) {
	use, token, err := g.presented(h)
	if err != nil || len(token) == 0 {
		return user, false
	}
	if use == ForKey {
		return user, g.presentsKey(token, rt.Scope|rt.LesserScope)
	}
	id, err := g.Tokens.verify(use, token)
	if err != nil && (use != ForBrowser || !errors.Is(err, errExpired)) {
		return user, false
	}
	ended, _ := g.marks.standing(id)
	mayHaveRole := rt.Access.grants(id.Roles) || rt.Where != OnServer // a token does not list roles in spaces
	return id.User, !ended && !id.Guest && mayHaveRole
}

// admitBody waits until there is memory for a request's body, and returns how much of it the server reads.
func (g *Edge) admitBody(ctx *fasthttp.RequestCtx, c *conn) fasthttp.RequestConfig {
	h := &ctx.Request.Header
	config := g.readLimits(h)
	c.request.readLimit = config.MaxRequestBodySize
	if ordinaryBodyCost(h) <= parsingFactor*smallBody {
		return config
	}

	switch rt := g.bodies.routeOf(h); {
	case rt != nil && g.reserveImages(h, c, rt):
		config.ReadTimeout = largeReading
	case h.ContentLength() > c.request.readLimit: // the server refuses it unread
	case isLarge(h) && g.boundOf(h) != nil:
		g.reserveOperatorBody(h, c)
	default:
		g.reserveOrdinaryBody(ctx, c)
	}

	if c.request.body != nil && h.ContentLength() > smallBody {
		ctx.Request.SwapBody(make([]byte, 0, h.ContentLength())) // fasthttp would round up to a power of two
	}

	c.noteProgress()
	config.MaxRequestBodySize = c.request.readLimit
	config.ReadTimeout = cmp.Or(config.ReadTimeout, g.Config.ReadTimeout) // the wait does not count
	return config
}

// ordinaryBodyCost returns the most memory that a body of up to bodyLimit can take while its request runs.
func ordinaryBodyCost(h *fasthttp.RequestHeader) int64 {
	size := int64(min(h.ContentLength(), bodyLimit))
	if isChunked(h) {
		size = bodyLimit
	} else if len(h.ContentEncoding()) > 0 {
		size = min(size*maxInflation, bodyLimit)
	}
	return parsingFactor * size
}

func (g *Edge) reserveOrdinaryBody(ctx *fasthttp.RequestCtx, c *conn) {
	client, _ := g.clientOf(ctx, g.Now())
	cost := ordinaryBodyCost(&ctx.Request.Header)
	if !c.reserveBody(g.bodies.ordinary, client, cost, g.bodies.wait) {
		c.request.leaveUnread(&ctx.Request.Header)
	}
}

// reserveOperatorBody lets a body that is larger than the whole budget run by itself.
func (g *Edge) reserveOperatorBody(h *fasthttp.RequestHeader, c *conn) {
	size := h.ContentLength()
	if isChunked(h) {
		size = c.request.readLimit
	}

	b := g.bodies.operators
	if !c.reserveLargeBody(b, 0, min(int64(size), b.limit), largeBodyWait) {
		c.request.leaveUnread(h)
	}
}

// reserveImages reports whether a body on a route with images has a reservation. If not, the usual limit applies.
func (g *Edge) reserveImages(h *fasthttp.RequestHeader, c *conn, rt *Route) bool {
	user, ok := g.senderOf(h, rt)
	if !ok {
		c.request.refusal = bodyLimit
		return false
	}

	b := g.bodies.sessions
	if user.IsZero() {
		b = g.bodies.keys
	}

	size := h.ContentLength()
	wait := largeBodyWait
	if isChunked(h) { // probably a short text, which must not wait for images
		size = min(rt.Limit, chunkedLimit)
		wait = 0
	}
	if limit := min(rt.Limit, int(b.limit)); size > limit {
		c.request.refusal = limit
		return false
	}

	if !c.reserveLargeBody(b, g.accountClient(user), int64(size), wait) {
		c.request.refusal = noSpace
		return false
	}

	c.request.readLimit = size
	c.request.refusal = size
	return true
}

// reserveBody reports whether the request has got a reservation. To wait, it must pay for filling its socket,
// unless it is a transfer.
func (c *conn) reserveBody(b *budget, client clientID, size int64, wait time.Duration) bool {
	c.request.body = b.reserve(c, client, size, 0)
	if c.request.body != nil || wait == 0 {
		return c.request.body != nil
	}

	if c.transferring.Load() || c.holdForRequest(min(size, receiveBuffer)) {
		c.request.body = b.reserve(c, client, size, wait)
	}
	return c.request.body != nil
}

// reserveLargeBody is reserveBody for a transfer. Of a client's waiting bodies, only the first counts as one.
func (c *conn) reserveLargeBody(b *budget, client clientID, size int64, wait time.Duration) bool {
	c.transferring.Store(!b.isWaiting(client))
	reserved := c.reserveBody(b, client, size, wait)
	c.transferring.Store(reserved)
	return reserved
}

// leaveUnread refuses a body that has no reservation, unless it turns out to be small.
func (r *requestState) leaveUnread(h *fasthttp.RequestHeader) {
	r.refusal = overloaded
	r.readLimit = smallBody
	if len(h.ContentEncoding()) > 0 {
		r.readLimit = smallBody / maxInflation
	}
}

// bodyReceived returns the part of a chunked body's reservation that the body does not need.
func (c *conn) bodyReceived(request *fasthttp.Request) {
	h := &request.Header
	if c.request.body == nil || h.ContentLength() > 0 || len(h.ContentEncoding()) > 0 {
		return
	}
	for range h.Trailers() { // thousands of them can take more memory than the body
		return
	}

	c.request.body.shrinkTo(parsingFactor * int64(len(request.Body())))
}

// refuseBody sends a request through its route without its body, so that the caller learns of bad credentials before
// the size limit or a busy server.
func (g *Edge) refuseBody(ctx *fasthttp.RequestCtx, c *conn) {
	refusal := c.request.refusal
	if refusal == overloaded {
		g.refuseBusy(ctx, c)
		return
	}

	defer ctx.SetConnectionClose()
	if len(ctx.Request.Header.Host()) > 0 {
		ctx.SetUserValue(unreadLimit, refusal)
		ctx.Request.ResetBody()
		g.Handle(ctx)
		return
	}

	// The server has discarded the header of a chunked request.
	g.prepare(ctx)
	if refusal == noSpace {
		ctx.Response.Header.Set(fasthttp.HeaderRetryAfter, "1")
		g.refuseUnrouted(ctx, fasthttp.StatusServiceUnavailable, bodiesBusy)
		return
	}

	g.refuseUnrouted(ctx, fasthttp.StatusRequestEntityTooLarge,
		fmt.Sprintf("A request body without Content-Length must be at most %d bytes.", refusal))
}
