package edge

import (
	"bytes"
	"context"
	"time"

	"ticketing/domain"
)

const (
	// staleLife is how long an expired token still permits reads while no leader can renew it. During that time, this
	// node may not know that the session was revoked.
	staleLife = time.Hour
	// staleWait replaces positionWait for a caller that accepts stale data, on a node that knows that it is behind.
	staleWait = 100 * time.Millisecond
)

var (
	hdrStale = []byte("Stale")
	valStale = []byte("1")
)

// allowsStale reports whether the route can serve stale data: it is a read that checks credentials, and does not
// require recent authentication.
func (r *Route) allowsStale() bool { return r.Method == "GET" && r.Access != Open && !r.RecentAuth }

// readAllowStale determines whether the caller accepts stale data. API clients send Allow-Stale. Pages always accept
// it, because they show a notice.
func (c *Call) readAllowStale() error {
	if !c.Route.allowsStale() {
		return nil
	}
	if c.Route.Page {
		c.stale = true
		return nil
	}

	h := c.Request.Header.PeekAll("Allow-Stale")
	switch {
	case len(h) == 0:
	case len(h) == 1 && string(h[0]) == string(valStale):
		c.stale = true
	default:
		return domain.Errorf(domain.BadRequest, "The Allow-Stale header must be 1 or omitted.")
	}
	return nil
}

// preferStaleToFailure allows stale data on lists, the widget, feeds and images once this node has lost a leader.
// Browsers and feed readers do not send Allow-Stale. API keys have to, because it extends the life of a revoked key.
func (c *Call) preferStaleToFailure() {
	r := c.Route
	isDocument := r.Method == "GET" && r.Page && r.Access == Open
	if c.stale || r.RecentAuth || !(r.ReadModel || r.Class == ImageReads || isDocument) {
		return
	}
	if c.Edge.Services.Site.Age() < overdueAfter && !c.Edge.Behind() {
		return
	}
	if use, _, _ := c.Edge.presented(&c.Request.Header); use == ForKey {
		return
	}

	c.stale = true
	if c.ctx != nil {
		c.ctx = c.allowStale(c.ctx)
	}
}

// allowStale lets queries fall back to this node's replicas, if the caller accepts stale data.
func (c *Call) allowStale(ctx context.Context) context.Context {
	if c.stale {
		ctx, c.staleUsed = domain.AllowStale(ctx)
	}
	return ctx
}

// IsStale reports whether the data read so far may be out of date: no leader was reachable, the read model is behind,
// or the wait for the request's position failed.
func (c *Call) IsStale() bool {
	return c.Late || (c.staleUsed != nil && c.staleUsed()) || ((c.Route.ReadModel || c.Route.Page) && c.Edge.Behind())
}

// markStale sets the Stale header if the response may be out of date.
func (c *Call) markStale() {
	if c.IsStale() {
		c.Response.Header.SetCanonical(hdrStale, valStale)
	}
	if c.Late && bytes.Contains(c.Response.Header.PeekBytes(HdrCache), []byte("max-age")) {
		c.Response.Header.SetBytesK(HdrCache, "no-store") // a cache would keep hiding the caller's write
	}
}

// Behind reports whether this node's replicas and read model may be out of date.
func (g *Edge) Behind() bool { return g.health.Behind() }

// Reevaluating calls [Health.Reevaluating].
func (g *Edge) Reevaluating() bool { return g.health.Reevaluating() }

// Format returns the cluster format as known to this node.
func (g *Edge) Format() int { return g.health.Format() }

// HasFormat reports whether the cluster format is at least the given one.
func (g *Edge) HasFormat(format int) bool { return g.Format() >= format }

// RequireFormat returns an error unless the cluster has reached a format. For operators, the error explains how to
// upgrade.
func (c *Call) RequireFormat(format int) error {
	switch {
	case c.Edge.HasFormat(format):
		return nil
	case c.IsOperator():
		return domain.NeedsFormat(c.Edge.health.Format(), format)
	}
	return domain.Errorf(domain.Conflict,
		"This feature is unavailable while the site is being updated. Try again in a few hours.")
}

// knowsRevocations reports whether this gateway's copy of a user's revoked sessions and roles is recent enough: at most
// a few seconds old, or as old as the response is allowed to be.
func (c *Call) knowsRevocations(user domain.ID) bool {
	h := c.Edge.health
	return h.HearsOf(user) || ((c.stale || c.Route.ReadModel) && h.Behind())
}

// identifyBySession authenticates a read from the session record, when the token has expired and cannot be renewed. A
// stale record is accepted only within staleLife.
func (g *Edge) identifyBySession(c *Call, u Use, id *Identity) (*Identity, error) {
	us, err := g.Services.Users.Session(c.Context(), id.User, id.Session)
	if err != nil {
		return nil, domain.Wrap("gateway.identifyBySession", err)
	}
	old := c.staleUsed()
	switch {
	case !us.Session.Alive(c.At),
		old && c.At.Sub(id.Expires).Abs() > staleLife,
		!old && u != ForBrowser: // the leader is reachable, so the client can refresh its token
		return nil, domain.CodeTokenExpired.Errorf("")
	}
	return identityOf(us, g.Now()), nil
}

// handleExpired handles a token that is valid except for its age. A cookie is renewed from the session record, whereas
// a bearer token must be refreshed by its client.
func (g *Edge) handleExpired(c *Call, u Use, id *Identity) (*Identity, error) {
	if u != ForBrowser {
		return g.identifyBySession(c, u, id)
	}
	fresh, err := g.renew(c, id)
	if c.stale && domain.KindOf(err) == domain.Unavailable {
		if old, err := g.identifyBySession(c, u, id); err == nil {
			return old, nil
		}
	}
	return fresh, err
}
