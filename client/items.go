package client

import (
	"context"
	"net/http"
	"net/url"
	"time"

	"ticketing/domain"
)

// CreatePost creates a post. key is an idempotency key of 8 to 128 visible characters: repeating the call with the same
// key returns the same post. If key is empty, the client generates one.
func (c *Client) CreatePost(ctx context.Context, key, title, body string, fields ...Field) (Post, error) {
	in := requestBody(c.withFormat(map[string]string{"title": title, "body": body}), fields...)
	return c.post(ctx, request{method: http.MethodPost, path: "/api/posts", keyed: true, key: key}, in)
}

// withFormat adds the client's text format to a request body. It omits plain text, which is every server's default.
func (c *Client) withFormat(in map[string]string) map[string]string {
	if c.format != domain.PlainText {
		in["format"] = c.format.String()
	}
	return in
}

// post sends a request whose response is a post.
func (c *Client) post(ctx context.Context, r request, in any) (Post, error) {
	var p Post
	rep, err := c.send(ctx, r, in, &p)
	p.Meta = rep.meta()
	return p, err
}

// Post returns a post. It reads from the shard that stores the post, so writes are visible immediately.
func (c *Client) Post(ctx context.Context, id domain.ID) (Post, error) {
	return c.post(ctx, request{method: http.MethodGet, path: "/api/posts/" + id.String()}, nil)
}

// EditPost replaces a post's title and body if its ETag still matches etag. The ETag "*" matches any version.
func (c *Client) EditPost(ctx context.Context, id domain.ID, etag, title, body string) (Post, error) {
	in := map[string]string{"title": title, "body": body}
	return c.post(ctx, request{
		method: http.MethodPatch,
		path:   "/api/posts/" + id.String(),
		keyed:  true,
		match:  etag,
	}, in)
}

// ErasePostOriginal permanently erases the earlier revisions of another user's post, if its ETag still matches etag. It
// requires the moderator role.
func (c *Client) ErasePostOriginal(ctx context.Context, id domain.ID, etag string) (Post, error) {
	r := request{method: http.MethodPatch, path: "/api/posts/" + id.String(), keyed: true, match: etag}
	return c.post(ctx, r, map[string]bool{"eraseOriginal": true})
}

// DeletePost deletes a post if its ETag still matches etag. The ETag "*" matches any version.
func (c *Client) DeletePost(ctx context.Context, id domain.ID, etag string) (Meta, error) {
	rep, err := c.call(ctx, request{
		method: http.MethodDelete,
		path:   "/api/posts/" + id.String(),
		keyed:  true,
		match:  etag,
	}, nil)
	return rep.meta(), err
}

// RemovePost removes another user's post as a moderator. The reason is shown to the author.
func (c *Client) RemovePost(ctx context.Context, id domain.ID, etag, reason string) (Meta, error) {
	r := request{
		method: http.MethodDelete,
		path:   "/api/posts/" + id.String(),
		query:  url.Values{"reason": {reason}},
		keyed:  true,
		match:  etag,
	}
	rep, err := c.call(ctx, r, nil)
	return rep.meta(), err
}

// Feed lists posts, newest first.
func (c *Client) Feed(ctx context.Context, p Page) (List[Post], error) {
	return list[Post](ctx, c, "/api/feed", nil, p)
}

// Thread returns a post with one page of its comments.
func (c *Client) Thread(ctx context.Context, post domain.ID, p Page) (Thread, error) {
	var t Thread
	r := request{method: http.MethodGet, path: "/api/feed/" + post.String(), query: p.query(), position: p.Position}
	_, err := c.call(ctx, r, &t)
	return t, err
}

// Find searches posts and comments for the filter's text, in the filter's order. Zero fields of the filter match
// everything.
func (c *Client) Find(ctx context.Context, f domain.SearchFilter, p Page) (List[Hit], error) {
	q := url.Values{}
	set := func(name, value string, given bool) {
		if given {
			q.Set(name, value)
		}
	}
	set("q", f.Text, f.Text != "")
	set("author", f.Author.String(), !f.Author.IsZero())
	set("kind", f.Kind.String(), f.Kind != 0)
	set("status", f.Status.String(), f.Status != 0)
	set("sort", "relevance", f.Order == domain.SearchRelevance)
	set("sort", "similar", f.Order == domain.SearchSimilar)
	set("since", f.Since.Format(time.RFC3339Nano), !f.Since.IsZero())
	set("until", f.Until.Format(time.RFC3339Nano), !f.Until.IsZero())
	return list[Hit](ctx, c, "/api/search", q, p)
}

// Search returns the posts and comments that contain every word of text, newest first.
func (c *Client) Search(ctx context.Context, text string, p Page) (List[Hit], error) {
	return list[Hit](ctx, c, "/api/search", url.Values{"q": {text}}, p)
}

func comments(post domain.ID) string { return "/api/posts/" + post.String() + "/comments" }

// CreateComment adds a comment to a post. If parent is not zero, the comment is a reply to that comment. key is an
// idempotency key, as in [Client.CreatePost].
func (c *Client) CreateComment(ctx context.Context, key string, post, parent domain.ID, text string,
	fields ...Field) (Comment, error) {
	in := requestBody(c.withFormat(map[string]string{"text": text}), fields...)
	if !parent.IsZero() {
		in["parentId"] = parent.String()
	}
	return c.comment(ctx, request{method: http.MethodPost, path: comments(post), keyed: true, key: key}, in)
}

// comment sends a request whose response is a comment.
func (c *Client) comment(ctx context.Context, r request, in any) (Comment, error) {
	var m Comment
	rep, err := c.send(ctx, r, in, &m)
	m.Meta = rep.meta()
	return m, err
}

// Comments lists a post's comments, oldest first.
func (c *Client) Comments(ctx context.Context, post domain.ID, p Page) (List[Comment], error) {
	return list[Comment](ctx, c, comments(post), nil, p)
}

// Comment returns a comment. It reads from the shard that stores the comment, so writes are visible immediately.
func (c *Client) Comment(ctx context.Context, post, id domain.ID) (Comment, error) {
	return c.comment(ctx, request{method: http.MethodGet, path: comments(post) + "/" + id.String()}, nil)
}

// EditComment replaces a comment's text if its ETag still matches etag. The ETag "*" matches any version.
func (c *Client) EditComment(ctx context.Context, post, id domain.ID, etag, text string) (Comment, error) {
	r := request{method: http.MethodPatch, path: comments(post) + "/" + id.String(), keyed: true, match: etag}
	return c.comment(ctx, r, map[string]string{"text": text})
}

// EraseCommentOriginal is like [Client.ErasePostOriginal], for a comment.
func (c *Client) EraseCommentOriginal(ctx context.Context, post, id domain.ID, etag string) (Comment, error) {
	r := request{method: http.MethodPatch, path: comments(post) + "/" + id.String(), keyed: true, match: etag}
	return c.comment(ctx, r, map[string]bool{"eraseOriginal": true})
}

// DeleteComment deletes a comment if its ETag still matches etag. The ETag "*" matches any version.
func (c *Client) DeleteComment(ctx context.Context, post, id domain.ID, etag string) (Meta, error) {
	r := request{method: http.MethodDelete, path: comments(post) + "/" + id.String(), keyed: true, match: etag}
	rep, err := c.call(ctx, r, nil)
	return rep.meta(), err
}

// RemoveComment removes another user's comment as a moderator. The reason is shown to the author.
func (c *Client) RemoveComment(ctx context.Context, post, id domain.ID, etag, reason string) (Meta, error) {
	r := request{
		method: http.MethodDelete,
		path:   comments(post) + "/" + id.String(),
		query:  url.Values{"reason": {reason}},
		keyed:  true,
		match:  etag,
	}
	rep, err := c.call(ctx, r, nil)
	return rep.meta(), err
}

// MyPosts lists the user's posts with the given status, newest first. The zero status selects all posts.
func (c *Client) MyPosts(ctx context.Context, only domain.Status, p Page) (List[Post], error) {
	return list[Post](ctx, c, "/api/users/me/posts", url.Values{"status": {only.String()}}, p)
}

// MyComments lists the user's comments with the given status, newest first. The zero status selects all comments.
func (c *Client) MyComments(ctx context.Context, only domain.Status, p Page) (List[Comment], error) {
	return list[Comment](ctx, c, "/api/users/me/comments", url.Values{"status": {only.String()}}, p)
}

// Notices lists the user's notifications.
func (c *Client) Notices(ctx context.Context, p Page) (Notices, error) {
	var n Notices
	r := request{method: http.MethodGet, path: "/api/users/me/notices", query: p.query(), position: p.Position}
	_, err := c.call(ctx, r, &n)
	return n, err
}

// ReadNotices marks the user's notifications up to the given time as read.
func (c *Client) ReadNotices(ctx context.Context, upTo time.Time) (Meta, error) {
	r := request{method: http.MethodPost, path: "/api/users/me/notices/read", keyed: true}
	rep, err := c.send(ctx, r, map[string]time.Time{"upTo": upTo}, nil)
	return rep.meta(), err
}
