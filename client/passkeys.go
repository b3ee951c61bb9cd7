package client

import (
	"context"
	"encoding/json"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
)

const (
	passkeysPath = "/api/users/me/passkeys"
	securityPath = "/api/security"
)

// Types of passkeys and the security policy.
type (
	Passkey        = api.Passkey
	SecurityPolicy = api.SecurityPolicy
)

// Reauthenticate proves the user's identity again, and takes the new tokens. For the next 15 minutes, sensitive calls
// need no password.
func (c *Client) Reauthenticate(ctx context.Context, proof FactorProof) error {
	if _, err := c.Me(ctx); err != nil { // refreshes an expired access token
		return err
	}

	body, err := json.Marshal(proof)
	if err != nil {
		return err
	}

	c.renewing.Lock()
	defer c.renewing.Unlock()
	var out api.Token
	r := request{method: http.MethodPost, path: "/api/users/me/reauthenticate", media: "application/json", body: body}
	if _, err := c.callOnce(ctx, r, c.access(), &out); err != nil {
		return err
	}

	c.setTokens(Tokens{Access: out.AccessToken, Refresh: out.RefreshToken})
	return nil
}

// Passkeys lists the user's passkeys, oldest first. Only a browser can add one.
func (c *Client) Passkeys(ctx context.Context) ([]Passkey, error) {
	var out api.List[Passkey]
	_, err := c.get(ctx, passkeysPath, nil, &out)
	return out.Items, err
}

// RenamePasskey changes the name of one of the user's passkeys.
func (c *Client) RenamePasskey(ctx context.Context, id domain.ID, name string) (p Passkey, err error) {
	r := request{method: http.MethodPatch, path: passkeysPath + "/" + id.String()}
	_, err = c.send(ctx, r, map[string]string{"name": name}, &p)
	return p, err
}

// RemovePasskey deletes one of the user's passkeys. It needs a recent sign-in or [Client.Reauthenticate].
func (c *Client) RemovePasskey(ctx context.Context, id domain.ID) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: passkeysPath + "/" + id.String()}, nil, nil)
	return err
}

// RemovePassword makes the account passwordless. It needs a recent sign-in or [Client.Reauthenticate].
func (c *Client) RemovePassword(ctx context.Context) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: "/api/users/me/password"}, nil, nil)
	return err
}

// SecurityPolicy returns the site's security policy. It requires the operator role.
func (c *Client) SecurityPolicy(ctx context.Context) (p SecurityPolicy, err error) {
	_, err = c.get(ctx, securityPath, nil, &p)
	return p, err
}

// SetStaffMFA sets whether staff need a second factor. Only an operator who has signed in with one can require it.
func (c *Client) SetStaffMFA(ctx context.Context, required bool) (p SecurityPolicy, err error) {
	r := request{method: http.MethodPatch, path: securityPath, keyed: true}
	_, err = c.send(ctx, r, map[string]bool{"staffMfa": required}, &p)
	return p, err
}
