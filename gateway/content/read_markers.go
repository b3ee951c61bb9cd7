package content

import (
	"bytes"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// markReadTimeout limits how long a page waits for its read marker, so that it still loads without a quorum.
const markReadTimeout = 250 * time.Millisecond

// markParameter makes a request for a page only mark its comments as read.
const markParameter = "read"

// marksPage reports whether a request for a page marks all of its comments as read. A graphical browser reports what was
// on screen instead, or, without scripts, loads an image with markParameter. Every such browser calls itself Mozilla.
func marksPage(c *edge.Call) bool {
	return c.QueryArgs().Has(markParameter) || !bytes.HasPrefix(c.UserAgent(), []byte("Mozilla/"))
}

// MarkSeenForm marks a topic as opened, and the comments that were on screen as read.
func (g *Handlers) MarkSeenForm(c *edge.Call, f *edge.Form) error {
	post, err := c.ID("post")
	if err != nil {
		return err
	}
	view := domain.TreeView{Mode: domain.ViewList}
	for text := range strings.FieldsSeq(f.Get("comments")) {
		if len(view.Listed) == domain.MaxSeenComments {
			return domain.InvalidField("comments", "Specify at most %d comments.", domain.MaxSeenComments)
		}
		id, err := domain.ParseID(text)
		if err != nil {
			return err
		}
		view.Listed = append(view.Listed, id)
	}

	page, err := g.Tree(c, g.ThreadOf(post).Root, domain.TreeRequest{View: &view})
	if err != nil {
		return err
	}
	if !page.PageReadUpTo.IsZero() {
		position, err := g.moveMarkers(c.Context(), c, &page, c.FreshMeta())
		if err != nil {
			return domain.Wrap("gateway.markSeen", err)
		}
		c.SetPosition(position)
	}
	c.SetStatusCode(http.StatusNoContent)
	return nil
}

// MarkRead marks the comments that a page has shown as read, if any of them was new.
func (g *Handlers) MarkRead(c *edge.Call, t *domain.TreePage) {
	if t.PageReadUpTo.IsZero() {
		return
	}
	ctx, cancel := context.WithTimeout(c.Context(), markReadTimeout)
	defer cancel()
	// After a failure the comments stay unread, and the next view tries again.
	if position, err := g.moveMarkers(ctx, c, t, c.FreshMeta()); err == nil && position.Service != "" {
		_ = g.Services.Query.Wait(ctx, position) // so that this page's bell does not count what the page shows
	}
}

// moveMarkers moves the marker of a thread's root, and those of its other posts that have unread comments. All of them
// are in the user's shard, so the position of the last covers them all.
func (g *Handlers) moveMarkers(ctx context.Context, c *edge.Call, t *domain.TreePage,
	meta domain.Meta) (pos domain.Position, err error) {
	root := t.Post.Post.ID
	merged := slices.DeleteFunc(t.UnreadPosts, func(post domain.ID) bool { return post == root })
	for _, post := range append(merged, root) {
		cmd := domain.MarkRead{Meta: c.FreshMeta(), User: c.Caller.User, Post: post, UpTo: t.PageReadUpTo}
		if post == root {
			cmd.Meta = meta
		}
		// A comment has the slot of its post. Listing it for another post in that slot does no harm.
		seen := slices.DeleteFunc(slices.Clone(t.Seen), func(m domain.SeenComment) bool {
			return m.ID.Slot() != post.Slot()
		})
		if len(seen) > 0 {
			cmd.Seen = new(domain.SeenComments(seen))
		}
		if pos, err = g.Services.ReadMarkers.MarkRead(ctx, cmd); err != nil {
			break
		}
	}
	return pos, err
}

// ReadThread marks a thread as read up to a time, and some later comments too.
func (g *Handlers) ReadThread(c *edge.Call) error {
	post, err := c.ID("post")
	if err != nil {
		return err
	}
	post = g.ThreadOf(post).Root
	if _, err := g.Post(c, post); err != nil {
		return err
	}
	var in api.ThreadReadMarker
	if err := c.JSON(&in); err != nil {
		return err
	}
	return answerMarker(c, in.UpTo, func(meta domain.Meta) (domain.Position, error) {
		t, err := g.Services.Forum.Tree(c.Context(), c.Viewer(), post, domain.TreeRequest{Limit: 1})
		if err != nil && domain.KindOf(err) != domain.NotFound { // the post may be too new for the read model
			return domain.Position{}, err
		}
		t.Post.Post.ID = post
		t.PageReadUpTo = in.UpTo.UTC()
		if t.Seen, err = g.seenComments(c, post, &in); err != nil {
			return domain.Position{}, err
		}
		return g.moveMarkers(c.Context(), c, &t, meta)
	})
}

// seenComments returns the listed comments of a thread that were published after the marker's time.
func (g *Handlers) seenComments(c *edge.Call, post domain.ID,
	in *api.ThreadReadMarker) (seen []domain.SeenComment, _ error) {
	if len(in.CommentIDs) == 0 {
		return nil, nil
	}
	if len(in.CommentIDs) > domain.MaxSeenComments {
		return nil, domain.InvalidField("commentIds", "Specify at most %d comments.", domain.MaxSeenComments)
	}
	t, err := g.Services.Query.Thread(c.Context(), c.Viewer(), post, domain.Page{IDs: in.CommentIDs})
	for i := range t.Comments {
		if m := &t.Comments[i]; m.Visible() && m.AppearedAt().After(in.UpTo) {
			seen = append(seen, domain.SeenComment{ID: m.ID, PublishedAt: m.AppearedAt()})
		}
	}
	return seen, err
}

// ReadAllThreads marks all threads as read.
func (g *Handlers) ReadAllThreads(c *edge.Call) error {
	var in api.ReadMarker
	if err := c.JSON(&in); err != nil {
		return err
	}
	return answerMarker(c, in.UpTo, func(meta domain.Meta) (domain.Position, error) {
		cmd := domain.MarkRead{Meta: meta, User: c.Caller.User, UpTo: in.UpTo.UTC()}
		return g.Services.ReadMarkers.MarkRead(c.Context(), cmd)
	})
}

// answerMarker validates a request that moves a marker, calls move, and responds.
func answerMarker(c *edge.Call, upTo time.Time, move func(domain.Meta) (domain.Position, error)) error {
	if upTo.IsZero() {
		return domain.InvalidField("upTo", "Provide the timestamp up to which the content was read.")
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	pos, err := move(meta)
	if err != nil {
		return domain.Wrap("gateway.moveReadMarker", err)
	}
	c.SetPosition(pos)
	c.SetStatusCode(204)
	return nil
}
