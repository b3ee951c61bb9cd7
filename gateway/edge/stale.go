package edge

import (
	"context"
	"time"

	"ticketing/domain"
)

const (
	// staleLife is how long after its end a token still lets somebody read, while nobody can be reached who would renew it. Until then an
	// end of the session that was decided elsewhere may not be known here.
	staleLife = time.Hour
	// staleWait is how long a reader who takes old answers waits for a position, on a node that knows that it is behind.
	staleWait = 100 * time.Millisecond
)

var (
	hdrStale = []byte("Stale")
	valStale = []byte("1")
)

// readable reports whether old answers may be asked for: where something is read that needs somebody's word, and is not too precious for it.
func (r *Route) readable() bool { return r.Method == "GET" && r.Access != Open && !r.RecentAuth }

// askStale finds out whether the caller takes old answers. Programs say so; pages always do, because they tell it to the reader.
func (c *Call) askStale() error {
	if !c.Route.readable() {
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

// allowStale lets what is asked under the context be answered by this node's own copy, if the caller takes that.
func (c *Call) allowStale(ctx context.Context) context.Context {
	if c.stale {
		ctx, c.staleUsed = domain.AllowStale(ctx)
	}
	return ctx
}

// IsStale reports whether what was read so far may be old: because nobody who certainly has the newest state could be reached, or because it
// is from this node's own copy, which is behind, or lacks what the caller wants to see.
func (c *Call) IsStale() bool {
	return c.Late || c.staleUsed != nil && c.staleUsed() || (c.Route.ReadModel || c.Route.Page) && c.Edge.Behind()
}

// markStale says in the reply that it may be old.
func (c *Call) markStale() {
	if c.IsStale() {
		c.Response.Header.SetCanonical(hdrStale, valStale)
	}
}

// Behind reports whether this node's own copies may be old.
func (g *Edge) Behind() bool { return g.health != nil && g.health.Behind() }

// Format is the cluster's format as far as this node knows it, 0 if it does not.
func (g *Edge) Format() int {
	if g.health == nil {
		return 0
	}
	return g.health.Format()
}

// Knows reports whether all programs of the cluster know what a format came with.
func (g *Edge) Knows(format int) bool { return g.health == nil || g.health.Format() >= format }

// Needs returns why something has to wait while the programs of the cluster are exchanged, nil if all know the format.
// Operators read what they can do about it.
func (c *Call) Needs(format int) error {
	switch {
	case c.Edge.Knows(format):
		return nil
	case c.Operates():
		return domain.NeedsFormat(c.Edge.health.Format(), format)
	}
	return domain.Errorf(domain.Conflict,
		"This feature is unavailable while the site is being updated. Try again in a few hours.")
}

// Takes returns why a text of a format has to wait while the programs of the cluster are exchanged, nil if all know it.
func (c *Call) Takes(f domain.TextFormat) error {
	if f == domain.PlainText {
		return nil
	}
	return c.Needs(domain.MarkdownFormat)
}

// Writes is the format of what people write into the pages.
func (c *Call) Writes() domain.TextFormat {
	if c.Edge.Knows(domain.MarkdownFormat) {
		return domain.Markdown
	}
	return domain.PlainText
}

// hears reports whether this gateway knows enough of a user's sessions and roles to answer: what happened until some seconds ago, or what is as old
// as the answer may be.
func (c *Call) hears(user domain.ID) bool {
	h := c.Edge.health
	return h == nil || h.HearsOf(user) || (c.stale || c.Route.ReadModel) && h.Behind()
}

// standIn identifies who asks by the record of the session, when its token is too old and cannot be renewed at the moment. It is for reading
// only; and never for long if the record is an old one.
func (g *Edge) standIn(c *Call, u Use, id *Identity) (*Identity, error) {
	us, err := g.Services.Users.Session(c.Context(), id.User, id.Session)
	if err != nil {
		return nil, domain.Wrap("gateway.standIn", err)
	}
	old := c.staleUsed()
	switch {
	case !us.Session.Alive(c.At),
		old && c.At.Sub(id.Expires) > staleLife,
		!old && u != ForBrowser: // whoever answered that would also have answered its program's request for a new token
		return nil, domain.CodeTokenExpired.Errorf("")
	}
	return identityOf(us, g.Now()), nil
}

// outlived decides about a token that is good but for its age. A cookie is renewed from the session's record; a bearer token is its
// program's to renew.
func (g *Edge) outlived(c *Call, u Use, id *Identity) (*Identity, error) {
	if u != ForBrowser {
		return g.standIn(c, u, id)
	}
	fresh, err := g.renew(c, id)
	if c.stale && domain.KindOf(err) == domain.Unavailable {
		if old, err := g.standIn(c, u, id); err == nil {
			return old, nil
		}
	}
	return fresh, err
}
