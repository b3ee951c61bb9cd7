// Package oidcclient is the relying party of OpenID Connect's authorization code flow with PKCE, and of GitHub's OAuth.
//
// It caches neither discovery documents nor signing keys. Sign-ins and checks are rare, so that costs little, and
// in return any node can finish any sign-in, a rotated or revoked key takes effect at once, and an outage is noticed
// before the user is sent to the provider.
package oidcclient

import (
	"context"
	"crypto/rand"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
	"golang.org/x/sync/singleflight"

	"ticketing/domain"
)

// requestTimeout bounds each request to a provider.
const requestTimeout = 5 * time.Second

// Provider is an identity provider with its decrypted client secret.
type Provider struct {
	*domain.OIDCProvider
	Secret string
}

// Attempt is what the relying party remembers about one sign-in while the user is at the provider.
type Attempt struct {
	State       string    `json:"state"`
	Nonce       string    `json:"nonce"`
	Verifier    string    `json:"verifier"`
	RedirectURI string    `json:"redirect"`
	Started     time.Time `json:"started"`
	// Reauthenticate makes the provider ask for credentials even if the user has a session there.
	Reauthenticate bool `json:"again,omitzero"`
	// Offline asks for a refresh token, from the providers that issue one only on request.
	Offline bool `json:"offline,omitzero"`
	// Consent makes the provider ask the user, without which some providers ignore Offline.
	Consent bool `json:"consent,omitzero"`
}

// NewAttempt generates the secrets of a sign-in.
func NewAttempt(redirectURI string, now time.Time) Attempt {
	return Attempt{
		State:       rand.Text(),
		Nonce:       rand.Text(),
		Verifier:    oauth2.GenerateVerifier(),
		RedirectURI: redirectURI,
		Started:     now,
	}
}

// Client talks to identity providers. It is safe for concurrent use. Its methods fail with [*Error].
type Client struct {
	http      *http.Client
	now       func() time.Time
	discovery singleflight.Group // anonymous visitors can cause only one request at a time to each provider
}

// New returns a client that sends its requests through base.
func New(base *http.Client, now func() time.Time) *Client {
	bounded := *base
	bounded.Timeout = requestTimeout
	bounded.Transport = boundedTransport{base.Transport}
	return &Client{http: &bounded, now: now}
}

// AuthURL returns the address at the provider where the user signs in.
func (c *Client) AuthURL(ctx context.Context, p Provider, a Attempt) (string, error) {
	s, err := c.discover(ctx, p)
	if err != nil {
		return "", err
	}
	options := []oauth2.AuthCodeOption{oauth2.S256ChallengeOption(a.Verifier)}
	set := func(name, value string) { options = append(options, oauth2.SetAuthURLParam(name, value)) }
	if p.Type != domain.OIDCTypeGitHub {
		set("nonce", a.Nonce)
	}
	if len(p.TrustedACR) > 0 {
		set("acr_values", strings.Join(p.TrustedACR, " "))
	}

	var prompts []string
	if a.Reauthenticate && p.CanReauthenticate() {
		prompts = append(prompts, "login")
		set("max_age", "0")
	} else if a.Reauthenticate {
		prompts = append(prompts, "select_account")
	}
	if a.Consent {
		prompts = append(prompts, "consent")
	}
	if len(prompts) > 0 {
		set("prompt", strings.Join(prompts, " "))
	}

	if a.Offline && p.Type == domain.OIDCTypeGoogle {
		options = append(options, oauth2.AccessTypeOffline)
	}
	return s.config(p, a).AuthCodeURL(a.State, options...), nil
}

// Response holds the query parameters with which the provider redirects back. The caller checks the state.
type Response struct{ Code, Issuer, Error, ErrorDescription string }

// Finish redeems the authorization code, and returns the verified user.
func (c *Client) Finish(ctx context.Context, p Provider, a Attempt, r Response) (*User, error) {
	if r.Error != "" {
		return nil, oauthError("authorization", r.Error, r.ErrorDescription)
	}
	if r.Code == "" {
		return nil, failf(Invalid, "authorization: the response has no code")
	}
	s, err := c.discover(ctx, p)
	if err != nil {
		return nil, err
	}
	if s.oidc != nil && r.Issuer != "" && r.Issuer != s.Issuer && !p.MultiTenant() { // RFC 9207
		return nil, failf(Invalid, "authorization: the response is from the issuer %q", r.Issuer)
	}
	ctx = oidc.ClientContext(ctx, c.http)
	token, err := s.config(p, a).Exchange(ctx, r.Code, oauth2.VerifierOption(a.Verifier))
	if err != nil {
		return nil, redact(classify("token request", err), p.Secret)
	}

	u, err := c.userOf(ctx, p, s, &a, token)
	if err != nil {
		return nil, err
	}
	u.Grant = grantOf(token)
	requested := a.Offline && (p.Type == domain.OIDCTypeGoogle || s.needsOfflineScope(p))
	u.Grant.NeedsConsent = requested && !a.Consent && token.RefreshToken == ""
	return u, nil
}

// userOf verifies what a token response says about its user. a is nil for a refresh.
func (c *Client) userOf(ctx context.Context, p Provider, s *server, a *Attempt, token *oauth2.Token) (*User, error) {
	if p.Type == domain.OIDCTypeGitHub {
		return c.gitHubUser(ctx, p, token)
	}
	u, err := c.verifyIDToken(ctx, p, s, a, token)
	if err != nil {
		return nil, err
	}
	return u, c.completeUser(ctx, p, s, token, u)
}

func (s *server) config(p Provider, a Attempt) *oauth2.Config {
	config := &oauth2.Config{
		ClientID:     p.ClientID,
		ClientSecret: p.Secret,
		RedirectURL:  a.RedirectURI,
		Scopes:       scopes(p),
	}
	if a.Offline && s.needsOfflineScope(p) && !slices.Contains(config.Scopes, oidc.ScopeOfflineAccess) {
		config.Scopes = append(config.Scopes, oidc.ScopeOfflineAccess)
	}
	config.Endpoint = oauth2.Endpoint{AuthURL: s.AuthURL, TokenURL: s.TokenURL, AuthStyle: oauth2.AuthStyleInHeader}
	// The library would otherwise try both styles, and hide the first error behind that of a spent code.
	if p.Secret == "" || (len(s.AuthMethods) > 0 && !slices.Contains(s.AuthMethods, "client_secret_basic")) {
		config.Endpoint.AuthStyle = oauth2.AuthStyleInParams
	}
	return config
}

func scopes(p Provider) []string {
	all := []string{oidc.ScopeOpenID, oidc.ScopeProfile, oidc.ScopeEmail}
	switch mapped := len(p.Roles) > 0; {
	case p.Type == domain.OIDCTypeGitHub && mapped:
		all = []string{"user:email", "read:org"}
	case p.Type == domain.OIDCTypeGitHub:
		all = []string{"user:email"}
	case p.Type == domain.OIDCTypeEntra && mapped:
		all = append(all, "User.Read") // for groups that do not fit into the token
	}
	for _, scope := range p.Scopes {
		if !slices.Contains(all, scope) {
			all = append(all, scope)
		}
	}
	return all
}
