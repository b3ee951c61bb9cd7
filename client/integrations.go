package client

import (
	"context"
	"net/http"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// API keys and single sign-on (SSO) apps, and the requests that create them.
type (
	Key    = api.Key
	NewKey = api.NewKey
	App    = api.App
	NewApp = api.NewApp
)

// APIKeys lists the API keys. Listing and changing API keys requires the operator role.
func (c *Client) APIKeys(ctx context.Context) ([]Key, error) {
	l, err := list[Key](ctx, c, "/api/keys", nil, Page{})
	return l.Items, err
}

// CreateKey creates an API key. The secret, in the result's Key field, is returned only once.
func (c *Client) CreateKey(ctx context.Context, n NewKey) (k Key, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/keys", keyed: true}, n, &k)
	return k, err
}

// RotateKey replaces an API key's secret, and returns the key with the new secret. The previous secret stays valid for
// overlap, which is truncated to whole seconds.
func (c *Client) RotateKey(ctx context.Context, id domain.ID, overlap time.Duration) (k Key, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/keys/" + id.String() + "/rotate", keyed: true},
		map[string]any{"overlapSeconds": int(overlap / time.Second)}, &k)
	return k, err
}

// EndKey revokes an API key. The revocation takes effect on every node within five seconds.
func (c *Client) EndKey(ctx context.Context, id domain.ID) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: "/api/keys/" + id.String(), keyed: true}, nil)
	return err
}

// AdoptCredential makes the caller the holder of an API key, a webhook or an app, which resumes a paused one.
func (c *Client) AdoptCredential(ctx context.Context, id domain.ID) error {
	path := "/api/credentials/" + id.String() + "/adopt"
	_, err := c.call(ctx, request{method: http.MethodPost, path: path, keyed: true}, nil)
	return err
}

// EndPreviousSecret ends the overlap after the rotation of an API key or a webhook.
func (c *Client) EndPreviousSecret(ctx context.Context, id domain.ID) error {
	path := "/api/credentials/" + id.String() + "/previous-secret"
	_, err := c.call(ctx, request{method: http.MethodDelete, path: path, keyed: true}, nil)
	return err
}

// Apps lists the single sign-on (SSO) apps. Listing and changing apps requires the operator role.
func (c *Client) Apps(ctx context.Context) ([]App, error) {
	l, err := list[App](ctx, c, "/api/apps", nil, Page{})
	return l.Items, err
}

// CreateApp registers an SSO app. The result's Secret is returned only once.
func (c *Client) CreateApp(ctx context.Context, n NewApp) (a App, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/apps", keyed: true}, n, &a)
	return a, err
}

// RotateApp replaces an SSO app's shared secret, and returns the app with the new one. The old one ends at once.
func (c *Client) RotateApp(ctx context.Context, id domain.ID) (a App, err error) {
	_, err = c.call(ctx, request{method: http.MethodPost, path: "/api/apps/" + id.String() + "/rotate", keyed: true}, &a)
	return a, err
}

// EndApp revokes an SSO app, so that it can no longer sign users in. Its users' sessions end within 15 minutes.
func (c *Client) EndApp(ctx context.Context, id domain.ID) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: "/api/apps/" + id.String(), keyed: true}, nil)
	return err
}

// SignInByApp signs in as a user of an SSO app, with a JWT that the app's server has signed. Each JWT can be used once.
func (c *Client) SignInByApp(ctx context.Context, assertion string) error {
	c.renewing.Lock()
	defer c.renewing.Unlock()
	return c.requestTokens(ctx, map[string]string{"assertion": assertion})
}

// RemoveAppUser deletes the account of the user whom an app's assertion names. It cannot be undone. The client does not
// have to be signed in.
func (c *Client) RemoveAppUser(ctx context.Context, assertion string) error {
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/users/remove"},
		map[string]string{"assertion": assertion}, nil)
	return err
}
