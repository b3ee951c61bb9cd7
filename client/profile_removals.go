package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/domain"
)

// RemoveBioFor is [Client.RemoveBio] with a policy's ID and a reason for the statement of reasons. Either may be empty.
func (c *Client) RemoveBioFor(ctx context.Context, user domain.ID, policy, reason string) error {
	r := request{
		method: http.MethodDelete,
		path:   "/api/users/" + user.String() + "/bio",
		keyed:  true,
		query:  url.Values{"policy": {policy}, "reason": {reason}},
	}
	_, err := c.call(ctx, r, nil)
	return err
}

// RemovePictureFor is [Client.RemovePicture] with the grounds that [Client.RemoveBioFor] takes.
func (c *Client) RemovePictureFor(ctx context.Context, user domain.ID, policy, reason string) error {
	r := request{
		method:     http.MethodDelete,
		path:       "/api/users/" + user.String() + "/picture",
		repeatable: true,
		query:      url.Values{"policy": {policy}, "reason": {reason}},
	}
	_, err := c.call(ctx, r, nil)
	return err
}
