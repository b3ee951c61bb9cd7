package edge

import (
	"bytes"
	"context"
	"errors"
	"strconv"
	"time"

	"ticketing/domain"
)

const (
	positionWait   = 2 * time.Second // how long a read waits for the position that it names
	positionCookie = "position"
	positionAge    = 10 // seconds that a page remembers what was written
)

// Show waits, bounded, until this node shows what was written at a position. In vain is no fault: the page is then a little old.
func (c *Call) Show(p domain.Position) {
	ctx, cancel := context.WithTimeout(c.Context(), positionWait)
	defer cancel()
	_ = c.Edge.Services.Query.Wait(ctx, p)
}

// errNothingNewer answers a live part of a page that would be older than what the page was told of: 204.
var errNothingNewer = errors.New("gateway: the change is not visible on this node yet")

// AwaitPosition waits, bounded, until this node has seen what the request's Position header names, or a page's cookie.
// In vain is no fault: the answer is then as fresh as it can be, and says that it may be old. A part of a page that is
// read again because of an event waits for that, too, and is better left as it is than taken from a node that lags.
func (c *Call) AwaitPosition() error {
	if !c.Route.Page {
		return c.await(c.Request.Header.PeekBytes(hdrPosition))
	}
	h := c.Request.Header.PeekBytes(hdrPosition)
	if len(h) == 0 {
		h, _ = OneCookie(&c.Request.Header, c.Edge.hostCookie(positionCookie))
	}
	_ = c.await(h) // nobody typed it
	if event := c.Request.Header.Peek("Last-Event-ID"); len(event) > 0 && c.await(event) == nil && c.Late {
		return errNothingNewer
	}
	return nil
}

// await waits for a position, or for all that a stream had told at an event.
func (c *Call) await(h []byte) error {
	if len(h) == 0 {
		return nil
	}
	wait := positionWait
	if c.stale && c.Edge.Behind() {
		wait = staleWait
	}
	ctx, cancel := context.WithTimeout(c.Context(), wait)
	defer cancel()
	err := c.Edge.shown(ctx, h)
	switch domain.KindOf(err) {
	case domain.OK:
	case domain.Invalid, domain.BadRequest:
		return err
	default:
		c.Late = true
	}
	return nil
}

// shown returns when this node shows what a Position header names. Only a position has a slash.
func (g *Edge) shown(ctx context.Context, h []byte) error {
	if bytes.IndexByte(h, '/') < 0 {
		err := g.Services.Query.WaitShown(ctx, string(h))
		if domain.KindOf(err) == domain.BadRequest {
			return errPosition
		}
		return err
	}
	p, err := parsePosition(h)
	if err != nil {
		return err
	}
	return g.Services.Query.Wait(ctx, p)
}

var errPosition = domain.Errorf(domain.BadRequest,
	"The Position header must have the form service/shard@epoch:seq, or be an event ID.")

// appendPosition writes the header's form: service/shard@epoch:seq, such as "comments/3@7:1042".
func appendPosition(b []byte, p domain.Position) []byte {
	b = append(b, p.Service...)
	b = append(b, '/')
	b = strconv.AppendInt(b, int64(p.Shard), 10)
	b = append(b, '@')
	b = strconv.AppendUint(b, p.Epoch, 10)
	b = append(b, ':')
	return strconv.AppendUint(b, p.Seq, 10)
}

// parsePosition reads what appendPosition writes, in its one spelling.
func parsePosition(h []byte) (domain.Position, error) {
	service, rest, ok1 := bytes.Cut(h, []byte{'/'})
	shard, rest, ok2 := bytes.Cut(rest, []byte{'@'})
	epoch, seq, ok3 := bytes.Cut(rest, []byte{':'})
	if !ok1 || !ok2 || !ok3 || len(service) == 0 || len(service) > 16 || len(h) > 80 {
		return domain.Position{}, errPosition
	}
	for _, c := range service {
		if c < 'a' || c > 'z' {
			return domain.Position{}, errPosition
		}
	}
	p := domain.Position{Service: string(service)}
	n, err1 := strconv.ParseUint(string(shard), 10, 16)
	p.Shard = int(n)
	var err2, err3 error
	p.Epoch, err2 = strconv.ParseUint(string(epoch), 10, 64)
	p.Seq, err3 = strconv.ParseUint(string(seq), 10, 64)
	if err1 != nil || err2 != nil || err3 != nil || p.Shard >= domain.Slots || string(appendPosition(nil, p)) != string(h) {
		return domain.Position{}, errPosition
	}
	return p, nil
}
