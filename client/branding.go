package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
)

const (
	brandingPath = "/api/branding"
	logoPath     = brandingPath + "/logo"
)

// Types of branding.
type (
	Branding       = api.Branding
	BrandingChange = api.BrandingChange
	FooterLink     = api.FooterLink
	Logo           = api.Logo
	Palette        = api.Palette
)

// A LogoKind selects one of the images of a [Branding].
type LogoKind string

// The images of a [Branding].
const (
	MainLogo LogoKind = "logo"
	DarkLogo LogoKind = "dark"
	TabIcon  LogoKind = "icon"
)

func (k LogoKind) query() url.Values {
	if k == MainLogo {
		return nil
	}
	return url.Values{"kind": {string(k)}}
}

// Branding returns the appearance of the client's space, or of the site if the client has no space.
func (c *Client) Branding(ctx context.Context) (b Branding, err error) {
	_, err = c.get(ctx, brandingPath, nil, &b)
	return b, err
}

// SetAccent sets the accent color, such as "#0f766e". An empty string restores the default. It requires the operator
// role.
func (c *Client) SetAccent(ctx context.Context, color string) (b Branding, err error) {
	return c.ChangeBranding(ctx, BrandingChange{Accent: &color})
}

// ChangeBranding updates the accent color, the footer's links, and whether the logo replaces the name. It requires the
// operator role.
func (c *Client) ChangeBranding(ctx context.Context, change BrandingChange) (b Branding, err error) {
	_, err = c.send(ctx, request{method: http.MethodPatch, path: brandingPath, keyed: true}, change, &b)
	return b, err
}

// SetLogo uploads a PNG or JPEG image of at most 1 MB and 4 megapixels. It requires the operator role.
func (c *Client) SetLogo(ctx context.Context, image []byte) (b Branding, err error) {
	return c.SetLogoOfKind(ctx, MainLogo, image)
}

// SetLogoOfKind is [Client.SetLogo] for any of the images.
func (c *Client) SetLogoOfKind(ctx context.Context, kind LogoKind, image []byte) (b Branding, err error) {
	r := request{
		method: http.MethodPut,
		path:   logoPath,
		query:  kind.query(),
		keyed:  true,
		large:  true,
		media:  "application/octet-stream",
		body:   image,
	}
	_, err = c.call(ctx, r, &b)
	return b, err
}

// DeleteLogo removes the logo. It requires the operator role.
func (c *Client) DeleteLogo(ctx context.Context) error { return c.DeleteLogoOfKind(ctx, MainLogo) }

// DeleteLogoOfKind is [Client.DeleteLogo] for any of the images.
func (c *Client) DeleteLogoOfKind(ctx context.Context, kind LogoKind) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: logoPath, query: kind.query(), keyed: true}, nil)
	return err
}
