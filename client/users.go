package client

import (
	"context"
	"encoding/json"
	"io"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
)

// SignUp creates an account, but does not sign in. If the server hides whether an address is registered (the
// signup.strict setting), SignUp returns a zero User, and the server sends the next steps by email.
// The same happens if the address has an imported account that nobody has claimed.
func (c *Client) SignUp(ctx context.Context, email, password, name string, fields ...Field) (User, error) {
	in := requestBody(map[string]string{"email": email, "password": password, "name": name}, fields...)
	return c.user(ctx, request{method: http.MethodPost, path: "/api/users/signup", keyed: true, anonymous: true}, in)
}

// user sends a request whose response is a user.
func (c *Client) user(ctx context.Context, r request, in any) (User, error) {
	var u User
	_, err := c.send(ctx, r, in, &u)
	return u, err
}

// Me returns the user who is signed in.
func (c *Client) Me(ctx context.Context) (User, error) {
	return c.user(ctx, request{method: http.MethodGet, path: "/api/users/me"}, nil)
}

// Names returns the display names of up to 100 users. Unknown IDs are omitted.
func (c *Client) Names(ctx context.Context, people ...domain.ID) ([]domain.Author, error) {
	l, err := list[domain.Author](ctx, c, "/api/users/names", nil, Page{IDs: people})
	return l.Items, err
}

// CSRFToken returns the token that browser scripts must send with the session cookie. Clients that use bearer tokens do
// not need it.
func (c *Client) CSRFToken(ctx context.Context) (string, error) {
	var out struct {
		Token string `json:"csrfToken"`
	}
	_, err := c.get(ctx, "/api/csrf", nil, &out)
	return out.Token, err
}

// SetName changes the user's display name.
func (c *Client) SetName(ctx context.Context, name string) (User, error) {
	return c.user(ctx, request{
		method: http.MethodPatch,
		path:   "/api/users/me",
		keyed:  true,
	}, map[string]string{"name": name})
}

// SetPassword changes the user's password and revokes all other sessions. The client switches to the new tokens.
func (c *Client) SetPassword(ctx context.Context, current, password string) error {
	if _, err := c.Me(ctx); err != nil { // refreshes an expired access token
		return err
	}

	c.renewing.Lock()
	defer c.renewing.Unlock()
	var out api.Token
	in := map[string]string{"current": current, "new": password}
	b, err := json.Marshal(in)
	if err != nil {
		return err
	}

	r := request{method: http.MethodPost, path: "/api/users/me/password", media: "application/json", body: b}
	if _, err := c.callOnce(ctx, r, c.access(), &out); err != nil {
		return err
	}

	c.mu.Lock()
	if c.email != "" {
		c.password = password
	}
	c.mu.Unlock()
	c.setTokens(Tokens{Access: out.AccessToken, Refresh: out.RefreshToken})
	return nil
}

// RemoveMe removes the user's account. It cannot be undone. For 15 minutes after [Client.SignInByApp] the password may
// be empty.
func (c *Client) RemoveMe(ctx context.Context, password string) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: "/api/users/me"}, map[string]string{"password": password}, nil)
	if err == nil {
		c.setTokens(Tokens{})
	}
	return err
}

// Export returns all data that the server stores about the user, as JSON.
func (c *Client) Export(ctx context.Context) (json.RawMessage, error) {
	var out json.RawMessage
	_, err := c.get(ctx, "/api/users/me/export", nil, &out)
	return out, err
}

// DownloadData is [Client.Export] as a stream, for a user whose images exceed the 64 MiB that Export reads.
func (c *Client) DownloadData(ctx context.Context) (io.ReadCloser, error) {
	return c.downloadRenewing(ctx, request{method: http.MethodGet, path: "/api/users/me/export"})
}

// AskReset requests an email with a password reset link. The server sends it only if the account exists.
func (c *Client) AskReset(ctx context.Context, email string) error {
	r := request{method: http.MethodPost, path: "/api/users/reset", anonymous: true}
	_, err := c.send(ctx, r, map[string]string{"email": email}, nil)
	return err
}

// ConfirmReset sets a new password, using the token from a password reset link.
func (c *Client) ConfirmReset(ctx context.Context, token, password string) (User, error) {
	r := request{method: http.MethodPost, path: "/api/users/reset/confirm", anonymous: true}
	return c.user(ctx, r, map[string]string{"token": token, "password": password})
}

// ChangeEmail sends a confirmation link to a new email address. The address changes after [Client.ConfirmEmail].
func (c *Client) ChangeEmail(ctx context.Context, email, password string) error {
	in := map[string]string{"email": email, "password": password}
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/users/me/email"}, in, nil)
	return err
}

// ConfirmEmail completes a change of email address, using the token from the confirmation link.
func (c *Client) ConfirmEmail(ctx context.Context, token string) (User, error) {
	r := request{method: http.MethodPost, path: "/api/users/email/confirm", anonymous: true}
	return c.user(ctx, r, map[string]string{"token": token})
}

// UndoEmail restores an account's previous email address and sets a new password, using the token from an emailed link.
func (c *Client) UndoEmail(ctx context.Context, token, password string) (User, error) {
	r := request{method: http.MethodPost, path: "/api/users/email/undo", anonymous: true}
	return c.user(ctx, r, map[string]string{"token": token, "password": password})
}

// AskVerification requests an email with a link that verifies the user's address.
func (c *Client) AskVerification(ctx context.Context) error {
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/users/verify"}, nil, nil)
	return err
}

// ConfirmVerification verifies an email address, using the token from the verification link.
func (c *Client) ConfirmVerification(ctx context.Context, token string) (User, error) {
	r := request{method: http.MethodPost, path: "/api/users/verify/confirm", anonymous: true}
	return c.user(ctx, r, map[string]string{"token": token})
}

// SetUp creates the first operator, using the token from the setup link that the server printed.
func (c *Client) SetUp(ctx context.Context, token, email, password, name string) (User, error) {
	in := map[string]string{"token": token, "email": email, "password": password, "name": name}
	return c.user(ctx, request{method: http.MethodPost, path: "/api/setup", anonymous: true}, in)
}

// SetRoles replaces a user's roles. It requires the operator role.
func (c *Client) SetRoles(ctx context.Context, id domain.ID, roles ...string) (User, error) {
	in := map[string][]string{"roles": append([]string{}, roles...)}
	return c.user(ctx, request{method: http.MethodPost, path: "/api/users/" + id.String() + "/roles", keyed: true}, in)
}

// Disable prevents a user from signing in, and revokes their sessions. It requires the operator role.
func (c *Client) Disable(ctx context.Context, id domain.ID) (User, error) {
	return c.user(ctx, request{
		method: http.MethodPost,
		path:   "/api/users/" + id.String() + "/disable",
		keyed:  true,
	}, nil)
}

// Enable allows a disabled user to sign in again. It requires the operator role.
func (c *Client) Enable(ctx context.Context, id domain.ID) (User, error) {
	return c.user(ctx, request{
		method: http.MethodPost,
		path:   "/api/users/" + id.String() + "/enable",
		keyed:  true,
	}, nil)
}

// Keys returns the public keys that verify access tokens, as a JSON Web Key Set.
func (c *Client) Keys(ctx context.Context) (json.RawMessage, error) {
	var out json.RawMessage
	_, err := c.get(ctx, "/.well-known/jwks.json", nil, &out)
	return out, err
}
