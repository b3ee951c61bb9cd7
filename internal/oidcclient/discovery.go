package oidcclient

import (
	"context"
	"net/url"
	"slices"
	"strings"

	"github.com/coreos/go-oidc/v3/oidc"

	"ticketing/domain"
)

// server is a provider's metadata.
type server struct {
	Issuer      string   `json:"issuer"`
	AuthURL     string   `json:"authorization_endpoint"`
	TokenURL    string   `json:"token_endpoint"`
	KeysURL     string   `json:"jwks_uri"`
	UserInfoURL string   `json:"userinfo_endpoint"`
	AuthMethods []string `json:"token_endpoint_auth_methods_supported"`
	Scopes      []string `json:"scopes_supported"`

	oidc *oidc.Provider // nil for GitHub
}

func (c *Client) discover(ctx context.Context, p Provider) (*server, error) {
	if p.Type == domain.OIDCTypeGitHub {
		return gitHubServer(p), nil
	}
	fetched := c.discovery.DoChan(p.Issuer, func() (any, error) {
		// The request is shared, so it must outlive its first caller. server.check compares the issuer.
		shared := oidc.InsecureIssuerURLContext(oidc.ClientContext(context.Background(), c.http), p.Issuer)
		return oidc.NewProvider(shared, p.Issuer)
	})
	select {
	case <-ctx.Done():
		return nil, classify("discovery", ctx.Err())
	case r := <-fetched:
		if r.Err != nil {
			return nil, classify("discovery", r.Err)
		}
		s := &server{oidc: r.Val.(*oidc.Provider)}
		if err := s.oidc.Claims(s); err != nil {
			return nil, classify("discovery", err)
		}
		return s, s.check(p)
	}
}

// needsOfflineScope reports whether a refresh token has to be requested by its scope. Keycloak issues one anyway, and
// fails the sign-in if the user lacks the role for that scope.
func (s *server) needsOfflineScope(p Provider) bool {
	keycloak := p.Type == domain.OIDCTypeKeycloak || strings.HasSuffix(s.TokenURL, "/protocol/openid-connect/token")
	return !keycloak && slices.Contains(s.Scopes, oidc.ScopeOfflineAccess)
}

// check makes sure that a provider speaks only for its own issuer, and does not downgrade to plain HTTP.
func (s *server) check(p Provider) error {
	want := p.Issuer
	if p.MultiTenant() {
		want = p.TenantIssuer("{tenantid}")
	}
	if strings.TrimSuffix(s.Issuer, "/") != strings.TrimSuffix(want, "/") {
		return failf(Invalid, "discovery: the provider's issuer is %q, not %q; correct the issuer setting",
			s.Issuer, want)
	}
	plain := strings.HasPrefix(p.Issuer, "http:")
	endpoints := []string{s.AuthURL, s.TokenURL, s.KeysURL}
	if s.UserInfoURL != "" {
		endpoints = append(endpoints, s.UserInfoURL)
	}
	for _, endpoint := range endpoints {
		u, err := url.Parse(endpoint)
		if err != nil || u.Host == "" || (u.Scheme != "https" && (u.Scheme != "http" || !plain)) {
			return failf(Invalid, "discovery: the endpoint %q is not an https URL", endpoint)
		}
	}
	return nil
}
