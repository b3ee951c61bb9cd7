package oidcclient

import (
	"cmp"
	"context"
	"crypto/subtle"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"ticketing/domain"
)

const (
	maxSubject = 255 // bytes, by OpenID Connect Core
	clockSkew  = time.Minute
)

// User is what a provider has said about the user who signed in. Only Issuer and Subject identify the user.
type User struct {
	Issuer, Subject string
	Name, Username  string
	Email           string
	EmailVerified   bool
	// EmailUnconfirmed is set if the provider calls the address unverified, but the operator trusts its addresses.
	// Such an address can be used to sign up, but proves nothing.
	EmailUnconfirmed bool
	// EmailErr is why the address could not be read. Users who already have an account can sign in without it.
	EmailErr error
	Groups   []string
	// GroupsUnknown is set if the groups could not be read. A missing claim means no groups instead, because many
	// providers omit an empty list.
	GroupsUnknown bool
	// MultiFactor is set if the amr or acr claim has a value that the provider's settings trust.
	MultiFactor bool
	AuthTime    time.Time // when the user last entered credentials; zero if the provider does not say

	Session string // the claim sid, by which a logout names this sign-in
	Grant   Grant

	IDToken, UserInfo Claims
	Warnings          []string // for operators, about failures that did not stop the sign-in
}

// verifyIDToken applies the checks of OpenID Connect Core, section 3.1.3.7. a is nil for a refresh.
func (c *Client) verifyIDToken(ctx context.Context, p Provider, s *server, a *Attempt,
	token *oauth2.Token) (*User, error) {
	raw, _ := token.Extra("id_token").(string)
	if raw == "" {
		return nil, failf(Invalid, "token request: the response has no ID token")
	}
	id, err := c.verifier(ctx, p, s).Verify(ctx, raw)
	u := &User{}
	if err == nil {
		err = id.Claims(&u.IDToken)
	}
	if err != nil {
		return nil, classify("ID token", err)
	}
	if seconds, ok := u.IDToken["auth_time"].(float64); ok {
		u.AuthTime = time.Unix(int64(seconds), 0)
	}
	switch party := u.IDToken.text("azp"); {
	case a != nil && subtle.ConstantTimeCompare([]byte(id.Nonce), []byte(a.Nonce)) != 1:
		return nil, failf(Invalid, "ID token: the nonce does not belong to this sign-in")
	case id.Subject == "" || len(id.Subject) > maxSubject:
		return nil, failf(Invalid, "ID token: the sub claim must be 1 to %d bytes", maxSubject)
	case party != p.ClientID && (party != "" || len(id.Audience) > 1):
		return nil, failf(Invalid, "ID token: the azp claim is %q, not the client ID", party)
	case a != nil && a.Reauthenticate && p.CanReauthenticate() && u.AuthTime.Before(a.Started.Add(-clockSkew)):
		return nil, failf(Stale, "ID token: the auth_time claim is missing, or older than the request")
	}
	u.Subject = id.Subject
	u.Session = u.IDToken.text("sid")
	u.Issuer, err = issuerOf(p, s, u.IDToken)
	return u, err
}

func (c *Client) verifier(ctx context.Context, p Provider, s *server) *oidc.IDTokenVerifier {
	return s.oidc.VerifierContext(ctx, &oidc.Config{
		ClientID:        p.ClientID,
		SkipIssuerCheck: true, // see issuerOf
		Now:             func() time.Time { return c.now().Add(-clockSkew) },
	})
}

// issuerOf checks the iss claim, and returns the issuer that the user's identity belongs to.
func issuerOf(p Provider, s *server, token Claims) (string, error) {
	got := token.text("iss")
	want := s.Issuer
	tenant := token.text("tid")
	if p.MultiTenant() {
		want = p.TenantIssuer(tenant)
	}
	if got != want && (p.Type != domain.OIDCTypeGoogle || "https://"+got != want) { // Google may omit the scheme
		return "", failf(Invalid, "ID token: the issuer is %q, not %q", got, want)
	}
	if p.MultiTenant() && !slices.ContainsFunc(p.Tenants, func(allowed string) bool {
		return allowed == domain.OIDCAny || strings.EqualFold(allowed, tenant)
	}) {
		return "", failf(Denied, "ID token: the tenant %q is not among the allowed tenants", tenant)
	}
	return want, nil
}

// completeUser reads the profile and the groups from the ID token, and what that lacks from the userinfo endpoint.
func (c *Client) completeUser(ctx context.Context, p Provider, s *server, token *oauth2.Token, u *User) error {
	infoErr := u.fetchUserInfo(ctx, s, token)
	if infoErr != nil {
		u.Warnings = append(u.Warnings, infoErr.Error())
	}
	text := func(name string) string { return cmp.Or(u.IDToken.text(name), u.UserInfo.text(name)) }
	u.Name, u.Username = text("name"), cmp.Or(text("preferred_username"), text("nickname"))
	u.Email = text("email")
	u.checkEmail(p)
	if u.Email == "" && errors.Is(infoErr, errOtherUser) {
		return infoErr
	} else if u.Email == "" {
		u.EmailErr = infoErr
	}
	amr, _ := u.IDToken.list("amr")
	u.MultiFactor = slices.Contains(p.TrustedACR, u.IDToken.text("acr")) ||
		slices.ContainsFunc(amr, func(method string) bool { return slices.Contains(p.TrustedAMR, method) })

	var found bool
	if u.Groups, found = u.IDToken.list(p.GroupsClaim); !found {
		u.Groups, found = u.UserInfo.list(p.GroupsClaim)
	}
	switch {
	case found || len(p.Roles) == 0:
	case hasGroupOverage(p, u.IDToken):
		groups, err := c.entraGroups(ctx, p, s, token)
		u.setGroups(groups, err)
	default:
		u.GroupsUnknown = infoErr != nil
	}
	return nil
}

var errOtherUser = failf(Invalid, "userinfo: the response is about another user than the ID token")

func (u *User) fetchUserInfo(ctx context.Context, s *server, token *oauth2.Token) error {
	if s.UserInfoURL == "" {
		return nil
	}
	info, err := s.oidc.UserInfo(ctx, oauth2.StaticTokenSource(token))
	switch {
	case err != nil:
		return classify("userinfo", err)
	case info.Subject != u.Subject:
		return errOtherUser
	}
	return info.Claims(&u.UserInfo)
}

func (u *User) setGroups(groups []string, err error) {
	u.Groups = groups
	if err != nil {
		u.Groups = nil
		u.GroupsUnknown = true
		u.Warnings = append(u.Warnings, classify("groups", err).Error())
	}
}

// checkEmail reads a verification flag only next to the address that it is about.
func (u *User) checkEmail(p Provider) {
	flag := "email_verified"
	if p.Type == domain.OIDCTypeEntra {
		flag = "xms_edov" // the tenant has verified the address's domain
	}
	if u.Email == "" {
		return
	}
	for _, claims := range []Claims{u.IDToken, u.UserInfo} {
		if verified, found := claims.flag(flag); found && claims.text("email") == u.Email {
			// Authentik sends false for everyone. The providers that have a preset mean it.
			u.EmailVerified = verified
			u.EmailUnconfirmed = !verified && p.TrustEmail && p.Type == domain.OIDCTypeGeneric
			return
		}
	}
	u.EmailVerified = p.TrustEmail
}

// MaySignUp reports whether the user's address meets the provider's limit on email domains.
func (u *User) MaySignUp(p *domain.OIDCProvider) bool {
	if len(p.EmailDomains) == 0 {
		return true
	}
	email, err := domain.NormalizeEmail(u.Email)
	_, host, _ := strings.Cut(email, "@")
	// A personal Google account keeps its verified work address after its owner has left the organization. Only
	// accounts that the organization manages have the hd claim.
	personal := p.Type == domain.OIDCTypeGoogle && host != "gmail.com" && u.IDToken.text("hd") == ""
	return err == nil && (u.EmailVerified || u.EmailUnconfirmed) && !personal && slices.Contains(p.EmailDomains, host)
}
