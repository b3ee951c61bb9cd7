package content

import (
	"context"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// markReadTimeout limits how long a page waits for its read marker, so that it still loads without a quorum.
const markReadTimeout = 250 * time.Millisecond

// MarkRead moves the caller's read marker after a page has shown a thread, if the thread had anything new.
func (g *Handlers) MarkRead(c *edge.Call, t *domain.TreePage) {
	if t.ReadUpTo.IsZero() {
		return
	}
	ctx, cancel := context.WithTimeout(c.Context(), markReadTimeout)
	defer cancel()
	// After a failure the thread stays unread, and the next view tries again.
	_, _ = g.Services.ReadMarkers.MarkRead(ctx,
		domain.MarkRead{Meta: c.FreshMeta(), User: c.Who.User, Post: t.Post.Post.ID, UpTo: t.ReadUpTo})
}

// ReadThread marks a thread as read.
func (g *Handlers) ReadThread(c *edge.Call) error {
	post, err := c.ID("post")
	if err != nil {
		return err
	}
	if _, err := g.Post(c, post); err != nil {
		return err
	}
	return g.moveReadMarker(c, post)
}

// ReadAllThreads marks all threads as read.
func (g *Handlers) ReadAllThreads(c *edge.Call) error { return g.moveReadMarker(c, domain.ID{}) }

func (g *Handlers) moveReadMarker(c *edge.Call, post domain.ID) error {
	var in api.ReadMarker
	if err := c.JSON(&in); err != nil {
		return err
	}
	if in.UpTo.IsZero() {
		return domain.InvalidField("upTo", "Provide the timestamp up to which the content was read.")
	}
	if err := c.Needs(domain.Format6); err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	pos, err := g.Services.ReadMarkers.MarkRead(c.Context(),
		domain.MarkRead{Meta: meta, User: c.Who.User, Post: post, UpTo: in.UpTo.UTC()})
	if err != nil {
		return domain.Wrap("gateway.moveReadMarker", err)
	}
	c.SetPosition(pos)
	c.SetStatusCode(204)
	return nil
}
