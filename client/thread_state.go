package client

import (
	"cmp"
	"context"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
)

// LockPost stops members from commenting and editing in a thread. It requires the moderator role.
func (c *Client) LockPost(ctx context.Context, id domain.ID) (Post, error) {
	return c.changeThread(ctx, http.MethodPut, id, "/lock")
}

// UnlockPost reopens a thread, which then no longer locks by age. It requires the moderator role.
func (c *Client) UnlockPost(ctx context.Context, id domain.ID) (Post, error) {
	return c.changeThread(ctx, http.MethodDelete, id, "/lock")
}

// PinPost moves a post to the top of the topic list. It requires the moderator role.
func (c *Client) PinPost(ctx context.Context, id domain.ID) (Post, error) {
	return c.changeThread(ctx, http.MethodPut, id, "/pin")
}

// UnpinPost undoes [Client.PinPost].
func (c *Client) UnpinPost(ctx context.Context, id domain.ID) (Post, error) {
	return c.changeThread(ctx, http.MethodDelete, id, "/pin")
}

// MovePost moves a thread to the space with a slug, which is empty or "-" for the default space. It needs a moderator
// of both spaces.
func (c *Client) MovePost(ctx context.Context, id domain.ID, space string) (Post, error) {
	r := request{method: http.MethodPut, path: "/api/posts/" + id.String() + "/space", keyed: true}
	return c.post(ctx, r, api.PostMove{Space: cmp.Or(space, "-")})
}

func (c *Client) changeThread(ctx context.Context, method string, id domain.ID, suffix string) (Post, error) {
	return c.post(ctx, request{method: method, path: "/api/posts/" + id.String() + suffix, keyed: true}, nil)
}
