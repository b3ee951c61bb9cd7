package client

import (
	"context"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
)

// Types of two-factor authentication.
type (
	FactorProof = api.FactorProof
	TOTPSetup   = api.TOTPSetup
)

// SignInWithCode is [Client.SignIn] for an account with two-factor authentication. code is a TOTP or recovery code. It
// can be used only once, so the client does not keep the password, and has to sign in again when the session ends.
func (c *Client) SignInWithCode(ctx context.Context, email, password, code string) error {
	c.renewing.Lock()
	defer c.renewing.Unlock()
	c.mu.Lock()
	c.email = ""
	c.password = ""
	c.mu.Unlock()
	return c.requestTokens(ctx, map[string]string{"email": email, "password": password, "code": code})
}

// BeginTOTP creates a secret for an authenticator app. [Client.ConfirmTOTP] activates it.
func (c *Client) BeginTOTP(ctx context.Context, proof FactorProof) (TOTPSetup, error) {
	var out TOTPSetup
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/users/me/totp"}, proof, &out)
	return out, err
}

// ConfirmTOTP turns on two-factor authentication with a code from the app, and returns new recovery codes.
func (c *Client) ConfirmTOTP(ctx context.Context, code string) ([]string, error) {
	var out api.RecoveryCodes
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/users/me/totp/confirm"},
		map[string]string{"code": code}, &out)
	return out.RecoveryCodes, err
}

// RemoveTOTP removes the user's authenticator app.
func (c *Client) RemoveTOTP(ctx context.Context, proof FactorProof) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: "/api/users/me/totp"}, proof, nil)
	return err
}

// ReplaceRecoveryCodes returns new recovery codes. The previous ones stop working.
func (c *Client) ReplaceRecoveryCodes(ctx context.Context, proof FactorProof) ([]string, error) {
	var out api.RecoveryCodes
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/users/me/recovery-codes"}, proof, &out)
	return out.RecoveryCodes, err
}

// ResetFactors removes another user's second factors and signs them out everywhere. It requires the operator role.
func (c *Client) ResetFactors(ctx context.Context, id domain.ID) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: "/api/users/" + id.String() + "/factors"}, nil, nil)
	return err
}
