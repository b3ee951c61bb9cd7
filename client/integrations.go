package client

import (
	"context"
	"net/http"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// What operators let in, and what that is made from.
type (
	Key    = api.Key
	NewKey = api.NewKey
	App    = api.App
	NewApp = api.NewApp
)

// APIKeys lists the keys of programs; for operators, as is all that changes them.
func (c *Client) APIKeys(ctx context.Context) ([]Key, error) {
	l, err := list[Key](ctx, c, "/api/keys", nil, Page{})
	return l.Items, err
}

// CreateKey lets a program in. Its text, the member Key, is in this answer alone.
func (c *Client) CreateKey(ctx context.Context, n NewKey) (k Key, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/keys", keyed: true}, n, &k)
	return k, err
}

// RotateKey gives a key another text, and returns it. The one before is good for overlap, to the second.
func (c *Client) RotateKey(ctx context.Context, id domain.ID, overlap time.Duration) (k Key, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/keys/" + id.String() + "/rotate", keyed: true},
		map[string]any{"overlapSeconds": int(overlap / time.Second)}, &k)
	return k, err
}

// EndKey takes a key away. It opens nothing any more, on any node, within five seconds.
func (c *Client) EndKey(ctx context.Context, id domain.ID) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: "/api/keys/" + id.String(), keyed: true}, nil)
	return err
}

// Apps lists the apps that sign their users in; for operators, as is all that changes them.
func (c *Client) Apps(ctx context.Context) ([]App, error) {
	l, err := list[App](ctx, c, "/api/apps", nil, Page{})
	return l.Items, err
}

// CreateApp lets an app sign its users in. Its member Secret is in this answer alone.
func (c *Client) CreateApp(ctx context.Context, n NewApp) (a App, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/apps", keyed: true}, n, &a)
	return a, err
}

// EndApp lets it sign in nobody any more. Its users' sessions end within fifteen minutes.
func (c *Client) EndApp(ctx context.Context, id domain.ID) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: "/api/apps/" + id.String(), keyed: true}, nil)
	return err
}

// SignInByApp gets tokens for an app's user, by what the app's server has signed. It is good once.
func (c *Client) SignInByApp(ctx context.Context, assertion string) error {
	c.renewing.Lock()
	defer c.renewing.Unlock()
	return c.trade(ctx, map[string]string{"assertion": assertion})
}

// RemoveAppUser deletes the account of the user whom an app's assertion names. It cannot be undone. The client does not
// have to be signed in.
func (c *Client) RemoveAppUser(ctx context.Context, assertion string) error {
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/users/remove"},
		map[string]string{"assertion": assertion}, nil)
	return err
}
