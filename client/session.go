package client

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
)

// Tokens are the credentials of a session. Keep them secret.
type Tokens struct {
	Access  string // authenticates requests, and expires within minutes
	Refresh string // can be exchanged once for new tokens
}

// Token returns the current bearer token, or "" if there is none.
func (c *Client) Token() string { return c.access() }

func (c *Client) access() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.tokens.Access
}

// SignIn signs in with an email address and a password. The client refreshes its tokens when they expire. It also keeps
// the password in memory, and uses it to sign in again when the session has ended.
func (c *Client) SignIn(ctx context.Context, email, password string) error {
	c.renewing.Lock()
	defer c.renewing.Unlock()
	c.mu.Lock()
	c.email = email
	c.password = password
	c.mu.Unlock()
	return c.signInWithPassword(ctx)
}

// SignOut revokes the session on the server, and discards the client's tokens and password.
func (c *Client) SignOut(ctx context.Context) error {
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/users/signout", repeatable: true}, nil, nil)
	if err != nil {
		return err
	}
	c.mu.Lock()
	c.email = ""
	c.password = ""
	c.mu.Unlock()
	c.setTokens(Tokens{})
	return nil
}

func (c *Client) renewable() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.tokens.Refresh != "" || (c.email != "" && c.tokens.Access != "")
}

// renew obtains new tokens after the server has rejected the access token used. It does nothing if another goroutine
// has already replaced that token.
func (c *Client) renew(ctx context.Context, used string) error {
	c.renewing.Lock()
	defer c.renewing.Unlock()
	c.mu.Lock()
	now := c.tokens
	email := c.email
	c.mu.Unlock()
	if now.Access != used {
		return nil
	}
	if c.kept != nil {
		now = cmp.Or(c.kept(), now)
	}
	if now.Refresh != "" {
		err := c.requestTokens(ctx, map[string]string{"refreshToken": now.Refresh})
		var e *Error
		if !errors.As(err, &e) || e.Status != http.StatusUnauthorized || email == "" {
			return err
		}
	}
	return c.signInWithPassword(ctx)
}

// signInWithPassword obtains tokens with the saved password. It clears the tokens first, so that a rejected password is
// not retried. The caller must hold c.renewing.
func (c *Client) signInWithPassword(ctx context.Context) error {
	c.mu.Lock()
	in := map[string]string{"email": c.email, "password": c.password}
	c.tokens = Tokens{}
	c.mu.Unlock()
	return c.requestTokens(ctx, in)
}

// requestTokens exchanges credentials for tokens, and stores them. The caller must hold c.renewing.
func (c *Client) requestTokens(ctx context.Context, in map[string]string) error {
	var out api.Token
	r := request{method: http.MethodPost, path: "/api/token", keyed: true, anonymous: true}
	if _, err := c.send(ctx, r, in, &out); err != nil {
		return err
	}
	c.setTokens(Tokens{Access: out.AccessToken, Refresh: out.RefreshToken})
	return nil
}

func (c *Client) setTokens(t Tokens) {
	c.mu.Lock()
	c.tokens = t
	c.mu.Unlock()
	if c.renewed != nil {
		c.renewed(t)
	}
}

// Sessions lists the user's sessions, the most recently used first.
func (c *Client) Sessions(ctx context.Context) ([]Session, error) {
	l, err := list[Session](ctx, c, "/api/users/me/sessions", nil, Page{})
	return l.Items, err
}

// EndSession revokes one of the user's sessions.
func (c *Client) EndSession(ctx context.Context, id domain.ID) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: "/api/users/me/sessions/" + id.String()}, nil, nil)
	return err
}

// EndOtherSessions revokes all of the user's sessions except this client's.
func (c *Client) EndOtherSessions(ctx context.Context) error { return c.endSessions(ctx, true) }

// EndAllSessions revokes all of the user's sessions, including this client's.
func (c *Client) EndAllSessions(ctx context.Context) error { return c.endSessions(ctx, false) }

func (c *Client) endSessions(ctx context.Context, others bool) error {
	q := url.Values{"others": {strconv.FormatBool(others)}}
	_, err := c.call(ctx, request{
		method:     http.MethodDelete,
		path:       "/api/users/me/sessions",
		query:      q,
		repeatable: true,
	}, nil)
	return err
}
