package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

// The types of embedded threads. Their operations apply to the client's space; see Options.Space.
type (
	EmbedPage       = api.EmbedPage
	EmbedThread     = api.EmbedThread
	NewEmbedComment = api.NewEmbedComment
	ThreadPages     = api.ThreadPages
)

func embedRequest(path string, page EmbedPage, p Page) request {
	r := request{method: http.MethodGet, path: path, query: p.query(), position: p.Position}
	for name, value := range map[string]string{"url": page.URL, "canonical": page.Canonical, "key": page.Key} {
		if value != "" {
			r.query.Set(name, value)
		}
	}
	return r
}

// EmbedSettings returns the sites that may embed the space, and its guest policy. It requires the operator role.
func (c *Client) EmbedSettings(ctx context.Context) (s domain.EmbedSettings, err error) {
	_, err = c.call(ctx, request{method: http.MethodGet, path: "/api/embed/settings"}, &s)
	return s, err
}

// SetEmbedSettings replaces the embed settings, and returns them with normalized origins. It requires the operator
// role.
func (c *Client) SetEmbedSettings(ctx context.Context, in domain.EmbedSettings) (s domain.EmbedSettings, err error) {
	_, err = c.send(ctx, request{method: http.MethodPut, path: "/api/embed/settings", repeatable: true}, in, &s)
	return s, err
}

// AttachImportedThreads links threads of earlier imports to their pages, and returns the number of pages.
func (c *Client) AttachImportedThreads(ctx context.Context) (int, error) {
	var out api.AttachedThreads
	_, err := c.call(ctx, request{method: http.MethodPost, path: "/api/embed/attach", repeatable: true}, &out)
	return out.Attached, err
}

// EmbedThread returns a page of the comments on a page of another site, as the widget shows them.
func (c *Client) EmbedThread(ctx context.Context, page EmbedPage, p Page) (t EmbedThread, err error) {
	_, err = c.call(ctx, embedRequest("/api/embed/thread", page, p), &t)
	return t, err
}

// EmbedFragment returns a page's published comments as HTML that the site can include.
func (c *Client) EmbedFragment(ctx context.Context, page EmbedPage) (string, error) {
	var html []byte
	_, err := c.call(ctx, embedRequest("/api/embed/fragment", page, Page{}), &html)
	return string(html), err
}

// EmbedCounts returns the number of published comments on each of up to 100 pages. It ignores their Canonical.
func (c *Client) EmbedCounts(ctx context.Context, pages ...EmbedPage) ([]int, error) {
	query := url.Values{}
	for _, page := range pages {
		query.Add("url", page.URL)
		query.Add("key", page.Key)
	}
	var out api.EmbedCounts
	_, err := c.call(ctx, request{method: http.MethodGet, path: "/api/embed/counts", query: query}, &out)
	return out.Counts, err
}

// CommentOnPage comments on a page of another site. The first comment creates the page's thread.
func (c *Client) CommentOnPage(ctx context.Context, in NewEmbedComment) (Comment, error) {
	return c.comment(ctx, request{method: http.MethodPost, path: "/api/embed/comments", keyed: true}, in)
}

// ThreadPages lists the pages that show a thread, and its merges. Like the methods below, it requires the moderator
// role.
func (c *Client) ThreadPages(ctx context.Context, thread domain.ID) (ThreadPages, error) {
	return c.threadPages(ctx, http.MethodGet, thread, "/pages", nil)
}

// LinkPage makes another page show a thread. If the page has a thread already, that is merged into this one.
func (c *Client) LinkPage(ctx context.Context, thread domain.ID, page EmbedPage) (ThreadPages, error) {
	return c.threadPages(ctx, http.MethodPost, thread, "/pages", page)
}

// UnlinkPage makes a page, given by its ID in [ThreadPages], stop showing a thread.
func (c *Client) UnlinkPage(ctx context.Context, thread, page domain.ID) (ThreadPages, error) {
	return c.threadPages(ctx, http.MethodDelete, thread, "/pages/"+page.String(), nil)
}

// MergeThread shows a thread's comments in another thread of the same space.
func (c *Client) MergeThread(ctx context.Context, thread, into domain.ID) (ThreadPages, error) {
	return c.threadPages(ctx, http.MethodPut, thread, "/merge", api.ThreadMerge{Into: into})
}

// UnmergeThread undoes [Client.MergeThread].
func (c *Client) UnmergeThread(ctx context.Context, thread domain.ID) (ThreadPages, error) {
	return c.threadPages(ctx, http.MethodDelete, thread, "/merge", nil)
}

func (c *Client) threadPages(ctx context.Context, method string, thread domain.ID, suffix string,
	in any) (out ThreadPages, err error) {
	_, err = c.send(ctx, request{method: method, path: "/api/posts/" + thread.String() + suffix, repeatable: true}, in,
		&out)
	return out, err
}
