package client

import (
	"context"
	"net/http"

	"ticketing/api"
)

// SignOutOfWidgets ends the comment widget's sessions of the single sign-on user whom a JWT names. A site's backend
// calls it when the user signs out there. The JWT has the same claims as one for the widget.
func (c *Client) SignOutOfWidgets(ctx context.Context, assertion string) error {
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/embed/signout"},
		api.WidgetSignOut{Assertion: assertion}, nil)
	return err
}
