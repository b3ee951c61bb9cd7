package client

import (
	"context"
	"net/http"
	"net/url"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// The types of comment trees and the topic list.
type (
	CommentTree = api.CommentTree
	TreeRow     = api.TreeRow
	Topic       = api.Topic
)

// Topics lists the posts of all spaces that the user can read, pinned posts first. Page.Active sorts them by latest
// activity instead of by creation time.
func (c *Client) Topics(ctx context.Context, p Page) (List[Topic], error) {
	return list[Topic](ctx, c, "/api/topics", nil, p)
}

// CommentTree returns a page of a thread, paged by top-level comment. Page.Cursor can be the Next or Previous of
// another page, or the cursor of collapsed replies.
func (c *Client) CommentTree(ctx context.Context, post domain.ID, p Page) (CommentTree, error) {
	return c.CommentTreeAt(ctx, post, domain.ID{}, p)
}

// CommentTreeAt returns the page of a thread, or of one of its branches, that shows a comment. If the user cannot see
// the comment, it returns the first page.
func (c *Client) CommentTreeAt(ctx context.Context, post, comment domain.ID, p Page) (CommentTree, error) {
	r := request{
		method:   http.MethodGet,
		path:     "/api/feed/" + post.String() + "/tree",
		query:    p.query(),
		position: p.Position,
	}
	if !comment.IsZero() {
		r.query.Set("comment", comment.String())
	}
	var tree CommentTree
	_, err := c.call(ctx, r, &tree)
	return tree, err
}

// SearchAllSpaces is [Client.Search] for all spaces that the user can read.
func (c *Client) SearchAllSpaces(ctx context.Context, text string, p Page) (List[Hit], error) {
	return list[Hit](ctx, c, "/api/search", url.Values{"q": {text}, "spaces": {"all"}}, p)
}

// MarkThreadRead marks a thread as read up to a time, which is usually CommentTree.ReadUpTo.
func (c *Client) MarkThreadRead(ctx context.Context, post domain.ID, upTo time.Time) (Meta, error) {
	return c.markRead(ctx, "/api/feed/"+post.String()+"/read", api.ReadMarker{UpTo: upTo})
}

// MarkTreeRead marks exactly the comments on a page as read, even if earlier ones on other pages are still unread.
func (c *Client) MarkTreeRead(ctx context.Context, page *CommentTree) (Meta, error) {
	if page.PageReadUpTo.IsZero() {
		return Meta{}, nil
	}
	in := api.ThreadReadMarker{UpTo: page.PageReadUpTo}
	for _, row := range page.Rows {
		if row.Comment != nil {
			in.CommentIDs = append(in.CommentIDs, row.Comment.ID)
		}
	}
	return c.markRead(ctx, "/api/feed/"+page.Post.ID.String()+"/read", in)
}

// MarkAllThreadsRead marks all threads as read up to a time.
func (c *Client) MarkAllThreadsRead(ctx context.Context, upTo time.Time) (Meta, error) {
	return c.markRead(ctx, "/api/topics/read", api.ReadMarker{UpTo: upTo})
}

func (c *Client) markRead(ctx context.Context, path string, marker any) (Meta, error) {
	rep, err := c.send(ctx, request{method: http.MethodPost, path: path, keyed: true}, marker, nil)
	return rep.meta(), err
}
