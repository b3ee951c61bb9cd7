package client

import (
	"context"
	"net/http"
)

// RotateKeys creates a new key for signing tokens, and returns its key ID. It requires the operator role.
func (c *Client) RotateKeys(ctx context.Context) (kid string, err error) {
	var out struct {
		Kid string `json:"kid"`
	}
	_, err = c.call(ctx, request{method: http.MethodPost, path: "/api/keys/rotate", keyed: true}, &out)
	return out.Kid, err
}
