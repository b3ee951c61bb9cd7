package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/domain"
)

// SetTags replaces a post's tags, if the post still has the ETag; "*" is any. Like any edit, it makes a new revision.
func (c *Client) SetTags(ctx context.Context, id domain.ID, etag string, tags ...string) (Post, error) {
	r := request{method: http.MethodPatch, path: "/api/posts/" + id.String(), keyed: true, match: etag}
	return c.post(ctx, r, map[string][]string{"tags": append([]string{}, tags...)})
}

// TaggedTopics lists the published topics that have a tag, newest first.
func (c *Client) TaggedTopics(ctx context.Context, tag string, p Page) (List[Topic], error) {
	return list[Topic](ctx, c, "/api/topics", url.Values{"tag": {tag}}, p)
}
