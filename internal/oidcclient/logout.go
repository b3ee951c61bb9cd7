package oidcclient

import (
	"context"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
)

// Logout is a verified logout token. It has a subject, a session, or both.
type Logout struct {
	Issuer, Subject, Session string
	// Before is when the provider issued the token, at the latest, by this server's clock.
	Before time.Time
}

// VerifyLogout applies the checks of OpenID Connect Back-Channel Logout 1.0, section 2.6.
func (c *Client) VerifyLogout(ctx context.Context, p Provider, raw string) (l Logout, err error) {
	s, err := c.discover(ctx, p)
	if err != nil {
		return l, err
	}
	if s.oidc == nil {
		return l, failf(Invalid, "logout token: this type of provider has no back-channel logout")
	}

	ctx = oidc.ClientContext(ctx, c.http)
	token, err := c.verifier(ctx, p, s).VerifyLogout(ctx, raw)
	var claims Claims
	if err == nil {
		err = token.Claims(&claims)
	}
	if err != nil {
		return l, classify("logout token", err)
	}
	if token.IssuedAt.IsZero() {
		return l, failf(Invalid, "logout token: the iat claim is missing")
	}

	l = Logout{Subject: token.Subject, Session: token.SessionID, Before: token.IssuedAt.Add(clockSkew)}
	l.Issuer, err = issuerOf(p, s, claims)
	return l, err
}
