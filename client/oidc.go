package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
)

// Single sign-on with OpenID Connect.
type (
	OIDCSettings    = api.OIDCSettings
	OIDCProvider    = api.OIDCProvider
	NewOIDCProvider = api.NewOIDCProvider
	LinkedIdentity  = api.LinkedIdentity
)

const (
	oidcPath       = "/api/oidc"
	identitiesPath = "/api/users/me/identities"
)

func oidcProviderPath(name string) string { return oidcPath + "/providers/" + url.PathEscape(name) }

// OIDCSettings returns the identity providers, and whether password sign-in is on. It requires the operator role.
func (c *Client) OIDCSettings(ctx context.Context) (s OIDCSettings, err error) {
	_, err = c.get(ctx, oidcPath, nil, &s)
	return s, err
}

// ChangeOIDCSettings turns password sign-in on or off. It requires the operator role.
func (c *Client) ChangeOIDCSettings(ctx context.Context, in api.OIDCSettingsChange) (s OIDCSettings, err error) {
	_, err = c.send(ctx, request{method: http.MethodPatch, path: oidcPath, repeatable: true}, in, &s)
	return s, err
}

// PutOIDCProvider creates or replaces the identity provider that in names. It requires the operator role.
func (c *Client) PutOIDCProvider(ctx context.Context, in NewOIDCProvider) (p OIDCProvider, err error) {
	_, err = c.send(ctx, request{method: http.MethodPut, path: oidcProviderPath(in.Name), repeatable: true}, in, &p)
	return p, err
}

// DeleteOIDCProvider removes an identity provider. Its users keep their accounts. It requires the operator role.
func (c *Client) DeleteOIDCProvider(ctx context.Context, name string) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: oidcProviderPath(name)}, nil)
	return err
}

// LinkedIdentities lists the caller's accounts at identity providers.
func (c *Client) LinkedIdentities(ctx context.Context) ([]LinkedIdentity, error) {
	l, err := list[LinkedIdentity](ctx, c, identitiesPath, nil, Page{})
	return l.Items, err
}

// UnlinkIdentity removes a linked identity, unless it is the only way to sign in. It needs a recent sign-in.
func (c *Client) UnlinkIdentity(ctx context.Context, id string) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: identitiesPath + "/" + url.PathEscape(id)}, nil)
	return err
}
