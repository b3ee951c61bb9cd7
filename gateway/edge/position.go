package edge

import (
	"bytes"
	"context"
	"errors"
	"time"

	"ticketing/domain"
)

const (
	positionWait   = 2 * time.Second // the longest that a request waits for its position
	positionCookie = "position"
	positionAge    = 10 // the cookie's lifetime, in seconds

	// A cookie cannot contain the comma that separates positions in the header.
	headerSeparator, cookieSeparator = ',', '|'
)

var hdrPosition = []byte("Position")

// PositionWaiter provides read-your-writes consistency.
type PositionWaiter interface {
	// WaitForEffects returns when this node shows the writes at the positions, and their effects in other services.
	// It returns Unavailable if ctx ends first.
	WaitForEffects(ctx context.Context, written []domain.Position) error
}

// errNothingNewer becomes a 204, which tells a page to keep the fragment that it wanted to refresh.
var errNothingNewer = errors.New("gateway: the change is not visible on this node yet")

var errPosition = domain.Errorf(domain.BadRequest,
	"The Position header must be an event ID, or list up to %d positions of the form service/shard@epoch:seq.",
	domain.MaxPositions)

// Reads reports whether the route only reads, whatever its method.
func (r *Route) Reads() bool { return r.Method == "GET" || r.ReadModel || r.Class == Reads }

// awaitPosition delays a request until this node shows the writes in its Position header or cookie. After a timeout,
// the request is served anyway, and a read is marked as stale.
func (c *Call) awaitPosition() error {
	// A request may have several header lines, each with a list.
	value := bytes.Join(c.Request.Header.PeekAll("Position"), []byte{headerSeparator})
	if !c.Route.Page {
		err := c.await(value, headerSeparator)
		if c.Route.Reads() {
			return err
		}
		c.Late = false // writes have always ignored a position that they cannot use
		return nil
	}
	if len(value) > 0 {
		_ = c.await(value, headerSeparator) // a page ignores a malformed value, which its reader cannot correct
	} else if c.Route.Access != Open { // assets need not wait
		value, _ = OneCookie(&c.Request.Header, c.Edge.hostCookie(positionCookie))
		_ = c.await(value, cookieSeparator)
	}

	event := c.Request.Header.Peek("Last-Event-ID")
	if len(event) > 0 && c.await(event, headerSeparator) == nil && c.Late {
		return errNothingNewer
	}
	return nil
}

// await waits for a list of positions, or for an event ID. It sets Late if the wait fails.
func (c *Call) await(value []byte, separator byte) error {
	if len(value) == 0 {
		return nil
	}

	wait := positionWait
	if c.stale && c.Edge.Behind() {
		wait = staleWait
	}
	ctx, cancel := context.WithTimeout(context.Background(), wait)
	defer cancel()
	var positions []domain.Position
	var err error
	if bytes.IndexByte(value, '/') < 0 { // only a position has a slash
		err = c.Edge.Services.Query.WaitShown(ctx, string(value))
	} else if positions, err = domain.ParsePositions(string(value), string(separator)); err == nil {
		c.received, err = positions, c.Edge.waitForEffects(ctx, positions)
	}

	switch domain.KindOf(err) {
	case domain.OK:
	case domain.Invalid, domain.BadRequest:
		return errPosition
	default:
		c.Late = true
	}
	return nil
}

func (g *Edge) waitForEffects(ctx context.Context, positions []domain.Position) error {
	return g.Services.Positions.WaitForEffects(ctx, positions)
}

// AwaitVisible waits until this node shows a write of this request, for a handler that reads it back. It gives up
// silently after two seconds.
func (c *Call) AwaitVisible(positions ...domain.Position) {
	ctx, cancel := context.WithTimeout(c.Context(), positionWait)
	defer cancel()
	_ = c.Edge.waitForEffects(ctx, positions)
}

// SetPosition names the request's main write. The pipeline collects the positions of all commands by itself, and sends
// this one only if there are none.
func (c *Call) SetPosition(p domain.Position) {
	if p.Service != "" {
		c.position = p
		c.written.Add(p)
	}
}

// OmitPosition keeps the position out of a response that must not reveal whether the request changed anything.
func (c *Call) OmitPosition() { c.discreet = true }

// sendPosition returns the positions of the request's writes: in the Position header, or for a page in a cookie that
// the browser sends with its next requests.
func (c *Call) sendPosition() {
	if c.discreet || c.Response.StatusCode() >= 400 { // a form that is shown again, like any refusal, has none
		return
	}

	redirects := c.Response.StatusCode()/100 == 3 // such as the return from an identity provider
	if c.position.Service == "" && ((c.Route.Method == "GET" && !redirects) || c.Route.ExternalAPI) {
		return
	}

	positions := c.written.List()
	switch {
	case len(positions) == 0:
		if c.position.Service == "" {
			return
		}
		positions = []domain.Position{c.position}
	case c.Route.Page: // the new cookie replaces the old one, whose writes another node may still lack
		for _, p := range c.received {
			c.written.Add(p)
		}
		positions = c.written.List()
	}

	if excess := len(positions) - domain.MaxPositions; excess > 0 {
		c.AwaitVisible(positions[:excess]...)
		positions = positions[excess:]
	}
	if c.Route.Page {
		value := domain.FormatPositions(positions, string(cookieSeparator))
		c.Edge.WriteCookie(c, c.Edge.hostCookie(positionCookie), value, positionAge)
	} else {
		c.Response.Header.SetBytesK(hdrPosition, domain.FormatPositions(positions, string(headerSeparator)))
	}
}
