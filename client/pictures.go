package client

import (
	"context"
	"net/http"

	"ticketing/domain"
)

const ownPicturePath = "/api/users/me/picture"

// SetPicture uploads the user's profile picture. If a moderator must approve it, it is the result's PendingPicture.
func (c *Client) SetPicture(ctx context.Context, file []byte) (u User, err error) {
	_, err = c.call(ctx, request{
		method: http.MethodPut,
		path:   ownPicturePath,
		large:  true,
		media:  "application/octet-stream",
		body:   file,
	}, &u)
	return u, err
}

// RemoveOwnPicture deletes the user's published and pending profile pictures.
func (c *Client) RemoveOwnPicture(ctx context.Context) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: ownPicturePath, repeatable: true}, nil)
	return err
}

// RemovePicture deletes another user's profile pictures. It requires the moderator role.
func (c *Client) RemovePicture(ctx context.Context, user domain.ID) error {
	r := request{method: http.MethodDelete, path: "/api/users/" + user.String() + "/picture", repeatable: true}
	_, err := c.call(ctx, r, nil)
	return err
}

// ApprovePicture publishes a user's pending profile picture. It requires the moderator role.
func (c *Client) ApprovePicture(ctx context.Context, user, picture domain.ID) error {
	return c.decidePicture(ctx, user, picture, "/approve")
}

// RejectPicture deletes a user's pending profile picture. It requires the moderator role.
func (c *Client) RejectPicture(ctx context.Context, user, picture domain.ID) error {
	return c.decidePicture(ctx, user, picture, "/reject")
}

func (c *Client) decidePicture(ctx context.Context, user, picture domain.ID, action string) error {
	path := "/api/users/" + user.String() + "/pictures/" + picture.String() + action
	_, err := c.call(ctx, request{method: http.MethodPost, path: path}, nil)
	return err
}
