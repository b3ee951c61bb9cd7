package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

// Profile is a user's public page.
type Profile = api.Profile

// Profile returns the profile of a handle. It is NotFound if the account is hidden from the caller.
func (c *Client) Profile(ctx context.Context, handle string) (p Profile, err error) {
	_, err = c.get(ctx, "/api/profiles/"+url.PathEscape(handle), nil, &p)
	return p, err
}

// SetHandle changes the user's handle.
func (c *Client) SetHandle(ctx context.Context, handle string) (User, error) {
	r := request{method: http.MethodPut, path: "/api/users/me/handle", keyed: true}
	return c.user(ctx, r, api.HandleChange{Handle: handle})
}

// SetBio changes the text on the user's profile. An empty bio removes it. If a moderator must approve
// the bio, it is the result's PendingBio.
func (c *Client) SetBio(ctx context.Context, bio string) (User, error) {
	return c.user(ctx, request{method: http.MethodPut, path: "/api/users/me/bio", keyed: true}, api.BioChange{Bio: bio})
}

// RemoveBio removes another user's bio. The caller must moderate the whole server.
func (c *Client) RemoveBio(ctx context.Context, user domain.ID) error {
	_, err := c.call(ctx, request{
		method: http.MethodDelete,
		path:   "/api/users/" + user.String() + "/bio",
		keyed:  true,
	}, nil)
	return err
}

// Mutes lists the accounts that the user has muted, oldest first.
func (c *Client) Mutes(ctx context.Context) ([]domain.Author, error) {
	l, err := list[domain.Author](ctx, c, "/api/users/me/mutes", nil, Page{})
	return l.Items, err
}

// Mute collapses an account's comments for the user, and stops the notifications that they cause.
func (c *Client) Mute(ctx context.Context, user domain.ID) error {
	_, err := c.call(ctx, request{
		method: http.MethodPut,
		path:   "/api/users/me/mutes/" + user.String(),
		keyed:  true,
	}, nil)
	return err
}

// Unmute reverses [Client.Mute].
func (c *Client) Unmute(ctx context.Context, user domain.ID) error {
	r := request{method: http.MethodDelete, path: "/api/users/me/mutes/" + user.String(), keyed: true}
	_, err := c.call(ctx, r, nil)
	return err
}

// Bookmark is a post or comment that the user has saved.
type Bookmark = api.Bookmark

// Bookmarks lists the user's bookmarks, newest first.
func (c *Client) Bookmarks(ctx context.Context, p Page) (List[Bookmark], error) {
	return list[Bookmark](ctx, c, "/api/users/me/bookmarks", nil, p)
}

// AddBookmark saves a post or comment for the user.
func (c *Client) AddBookmark(ctx context.Context, item domain.ID) error {
	r := request{method: http.MethodPut, path: "/api/users/me/bookmarks/" + item.String(), keyed: true}
	_, err := c.call(ctx, r, nil)
	return err
}

// RemoveBookmark reverses [Client.AddBookmark].
func (c *Client) RemoveBookmark(ctx context.Context, item domain.ID) error {
	r := request{method: http.MethodDelete, path: "/api/users/me/bookmarks/" + item.String(), keyed: true}
	_, err := c.call(ctx, r, nil)
	return err
}
