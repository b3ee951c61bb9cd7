package edge

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/valyala/fasthttp"
	"golang.org/x/sync/semaphore"

	"ticketing/domain"
)

// Limits of routes with [Route.Images], in bytes.
const (
	ImageUploadLimit = domain.MaxImageBytes + TextLimit                  // one file
	ImageFormLimit   = domain.MaxImages*domain.MaxImageBytes + TextLimit // a multipart form
	ImageJSONLimit   = 56 << 20                                          // four files in base64
)

// The server reads a whole body before it runs a handler. On a route with images, a body above TextLimit must therefore
// reserve its size when the header arrives. Until there is space, the body waits in the client's socket.
const (
	// bodyBudget is the size of all such bodies together. API keys and sessions each have their own, so that members
	// cannot slow down the Moderation API. Under a memory limit, the budget is at most an eighth of it.
	bodyBudget = 96 << 20
	// userBudget is one user's share, so that a client that sends slowly does not block the others.
	userBudget = ImageJSONLimit
	// chunkedLimit applies to a body of unknown length. It fits one image.
	chunkedLimit = 16 << 20

	bodyWait     = 60 * time.Second
	largeReading = 2 * time.Minute
)

// noSpace is the value of unreadLimit for a body that got no reservation in time.
const noSpace = -1

const bodiesBusy = "The server is busy with other uploads. Try again in a moment."

// largeBodies holds the budgets, and the grant of each request whose body is being read.
type largeBodies struct {
	routes         []*Route
	budget         int // of keys, and of sessions; no body can be larger
	keys, sessions *semaphore.Weighted
	reserved       atomic.Int64 // bytes

	mu       sync.Mutex
	users    map[domain.ID]*userShare
	requests map[*fasthttp.RequestHeader]*bodyGrant
	pending  atomic.Int64 // len(requests), so that other requests need no lock
}

type userShare struct {
	*semaphore.Weighted
	requests int
}

// A bodyGrant says how much of a body the server reads.
type bodyGrant struct {
	readLimit int
	refusal   int    // the value of unreadLimit for a larger body
	release   func() // returns the reservation, if there is one; idempotent
	expiry    *time.Timer
}

// newLargeBodies takes the process's memory limit in bytes, or 0.
func newLargeBodies(memoryLimit int64) *largeBodies {
	budget := min(max(cmp.Or(memoryLimit/8, bodyBudget), chunkedLimit), bodyBudget)
	return &largeBodies{
		budget:   int(budget),
		keys:     semaphore.NewWeighted(budget),
		sessions: semaphore.NewWeighted(budget),
		users:    map[domain.ID]*userShare{},
		requests: map[*fasthttp.RequestHeader]*bodyGrant{},
	}
}

func isChunked(h *fasthttp.RequestHeader) bool { return h.ContentLength() == -1 }

// routeOf returns the route of a request that needs a reservation, or nil.
func (b *largeBodies) routeOf(h *fasthttp.RequestHeader) *Route {
	if h.ContentLength() <= TextLimit && !isChunked(h) {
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

// admitLargeBody waits for a reservation. Without one, the usual limit applies.
func (g *Edge) admitLargeBody(h *fasthttp.RequestHeader, rt *Route) fasthttp.RequestConfig {
	grant := &bodyGrant{readLimit: bodyLimit, release: func() {}}
	timeout := time.Duration(0)
	size := h.ContentLength()
	wait := bodyWait
	if isChunked(h) { // probably a short text, which must not wait for images
		size = min(rt.Limit, chunkedLimit)
		wait = 0
	}
	if user, ok := g.senderOf(h, rt); !ok {
		grant.refusal = bodyLimit
	} else if limit := min(rt.Limit, g.bodies.budget); size > limit {
		grant.refusal = limit
	} else if release := g.bodies.acquire(user, int64(size), wait); release == nil {
		grant.refusal = noSpace
	} else {
		grant.readLimit = size
		grant.refusal = size
		grant.release = release
		timeout = largeReading
	}

	g.bodies.put(h, grant)
	return fasthttp.RequestConfig{ReadTimeout: cmp.Or(timeout, g.Config.ReadTimeout), MaxRequestBodySize: grant.readLimit}
}

// acquire returns nil if there was no space in time.
func (b *largeBodies) acquire(user domain.ID, size int64, wait time.Duration) (release func()) {
	ctx, cancel := context.WithTimeout(context.Background(), wait)
	defer cancel()
	var held []*semaphore.Weighted
	budgets := []*semaphore.Weighted{b.keys}
	if !user.IsZero() {
		budgets = []*semaphore.Weighted{b.countRequest(user, 1), b.sessions}
	}
	undo := func() {
		for _, budget := range held {
			budget.Release(size)
		}
		if !user.IsZero() {
			b.countRequest(user, -1)
		}
	}
	for _, budget := range budgets {
		if !budget.TryAcquire(size) && budget.Acquire(ctx, size) != nil {
			undo()
			return nil
		}
		held = append(held, budget)
	}

	b.reserved.Add(size)
	return sync.OnceFunc(func() {
		b.reserved.Add(-size)
		undo()
	})
}

// countRequest returns a user's share, which exists as long as the user has requests.
func (b *largeBodies) countRequest(user domain.ID, change int) *semaphore.Weighted {
	b.mu.Lock()
	defer b.mu.Unlock()
	share := b.users[user]
	if share == nil {
		share = &userShare{Weighted: semaphore.NewWeighted(userBudget)}
		b.users[user] = share
	}
	share.requests += change
	if share.requests == 0 {
		delete(b.users, user)
	}
	return share.Weighted
}

// put keeps a grant while the body is read. It expires, because the server does not report every connection that
// breaks.
func (b *largeBodies) put(h *fasthttp.RequestHeader, grant *bodyGrant) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.requests[h] = grant
	b.pending.Store(int64(len(b.requests)))
	grant.expiry = time.AfterFunc(largeReading+time.Second, func() {
		b.remove(h, grant)
		grant.release()
	})
}

func (b *largeBodies) remove(h *fasthttp.RequestHeader, grant *bodyGrant) {
	b.mu.Lock()
	defer b.mu.Unlock()
	grant.expiry.Stop()
	if b.requests[h] == grant {
		delete(b.requests, h)
		b.pending.Store(int64(len(b.requests)))
	}
}

// find returns a request's grant, or nil.
func (b *largeBodies) find(h *fasthttp.RequestHeader) *bodyGrant {
	if b.pending.Load() == 0 {
		return nil
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.requests[h]
}

// cancel ends the grant of a body that will not be read, and returns it. It returns nil if there is none.
func (b *largeBodies) cancel(h *fasthttp.RequestHeader) *bodyGrant {
	grant := b.find(h)
	if grant != nil {
		b.remove(h, grant)
		grant.release()
	}
	return grant
}

// serve is the server's handler. It releases a large body after its request.
func (g *Edge) serve(ctx *fasthttp.RequestCtx) {
	if grant := g.bodies.find(&ctx.Request.Header); grant != nil {
		g.bodies.remove(&ctx.Request.Header, grant)
		defer grant.release()
		defer ctx.Request.ReleaseBody(TextLimit) // or the connection would keep the buffer
		if len(ctx.PostBody()) <= TextLimit {    // a chunked body that turned out to be small
			grant.release()
		}
	}
	g.Handle(ctx)
}

// refuseLargeBody sends a request through its route without its body, so that the caller learns of bad credentials
// before the size limit or a busy server.
func (g *Edge) refuseLargeBody(ctx *fasthttp.RequestCtx, grant *bodyGrant) {
	defer ctx.SetConnectionClose()
	if len(ctx.Request.Header.Host()) > 0 {
		ctx.SetUserValue(unreadLimit, grant.refusal)
		ctx.Request.ResetBody()
		g.Handle(ctx)
		return
	}

	// The server has discarded the header of a chunked request.
	g.prepare(ctx)
	if grant.refusal == noSpace {
		ctx.Response.Header.Set(fasthttp.HeaderRetryAfter, "1")
		g.refuseUnrouted(ctx, fasthttp.StatusServiceUnavailable, bodiesBusy)
		return
	}

	g.refuseUnrouted(ctx, fasthttp.StatusRequestEntityTooLarge,
		fmt.Sprintf("A request body without Content-Length must be at most %d bytes.", grant.refusal))
}
