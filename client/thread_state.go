package client

import (
	"context"
	"net/http"

	"ticketing/domain"
)

// LockPost stops members from commenting and editing in a thread. It needs a moderator.
func (c *Client) LockPost(ctx context.Context, id domain.ID) (Post, error) {
	return c.changeThread(ctx, http.MethodPut, id, "/lock")
}

// UnlockPost reopens a thread, which then no longer locks by age. It needs a moderator.
func (c *Client) UnlockPost(ctx context.Context, id domain.ID) (Post, error) {
	return c.changeThread(ctx, http.MethodDelete, id, "/lock")
}

// PinPost moves a post to the top of the topic list. It needs a moderator.
func (c *Client) PinPost(ctx context.Context, id domain.ID) (Post, error) {
	return c.changeThread(ctx, http.MethodPut, id, "/pin")
}

// UnpinPost undoes [Client.PinPost].
func (c *Client) UnpinPost(ctx context.Context, id domain.ID) (Post, error) {
	return c.changeThread(ctx, http.MethodDelete, id, "/pin")
}

func (c *Client) changeThread(ctx context.Context, method string, id domain.ID, suffix string) (Post, error) {
	return c.post(ctx, request{method: method, path: "/api/posts/" + id.String() + suffix, keyed: true}, nil)
}
