package client

import (
	"context"
	"net/http"

	"ticketing/api"
)

const (
	brandingPath = "/api/branding"
	logoPath     = brandingPath + "/logo"
)

// Types of branding.
type (
	Branding = api.Branding
	Logo     = api.Logo
	Palette  = api.Palette
)

// Branding returns the logo and the accent color of the client's space, or of the site if the client has no space.
func (c *Client) Branding(ctx context.Context) (b Branding, err error) {
	_, err = c.get(ctx, brandingPath, nil, &b)
	return b, err
}

// SetAccent sets the accent color, such as "#0f766e". An empty string restores the default. It requires the operator
// role.
func (c *Client) SetAccent(ctx context.Context, color string) (b Branding, err error) {
	r := request{method: http.MethodPatch, path: brandingPath, keyed: true}
	_, err = c.send(ctx, r, api.BrandingChange{Accent: &color}, &b)
	return b, err
}

// SetLogo uploads a PNG or JPEG image of at most 1 MB and 4 megapixels. It requires the operator role.
func (c *Client) SetLogo(ctx context.Context, image []byte) (b Branding, err error) {
	r := request{
		method: http.MethodPut,
		path:   logoPath,
		keyed:  true,
		large:  true,
		media:  "application/octet-stream",
		body:   image,
	}
	_, err = c.call(ctx, r, &b)
	return b, err
}

// DeleteLogo removes the logo. It requires the operator role.
func (c *Client) DeleteLogo(ctx context.Context) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: logoPath, keyed: true}, nil)
	return err
}
