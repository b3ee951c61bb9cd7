package oidcclient

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
)

// Grant is the part of a token response with which the provider can be asked again.
type Grant struct {
	RefreshToken string        // empty if the provider has issued none
	Life         time.Duration // of the access token; 0 if the provider does not say
	// NeedsConsent says that the provider may issue the missing refresh token with [Attempt.Consent]. OpenID Connect Core,
	// section 11, allows it to require that.
	NeedsConsent bool
}

func grantOf(token *oauth2.Token) Grant {
	return Grant{RefreshToken: token.RefreshToken, Life: time.Duration(max(token.ExpiresIn, 0)) * time.Second}
}

// Reach fails if the provider is down.
func (c *Client) Reach(ctx context.Context, p Provider) error {
	_, err := c.discover(ctx, p)
	return err
}

// Refresh asks the provider whether it still accepts a user's refresh token, and fails with [Revoked] if it does not.
// The provider may have replaced the token, so unreadable claims are no error: the user then has unknown groups.
func (c *Client) Refresh(ctx context.Context, p Provider, issuer, subject, refreshToken string) (*User, error) {
	s, err := c.discover(ctx, p)
	if err != nil {
		return nil, err
	}

	ctx = oidc.ClientContext(ctx, c.http)
	token, err := s.config(p, Attempt{}).TokenSource(ctx, &oauth2.Token{RefreshToken: refreshToken}).Token()
	if err != nil {
		return nil, redact(classifyRefresh(err), p.Secret, refreshToken)
	}

	u := &User{Issuer: issuer, Subject: subject}
	if raw, _ := token.Extra("id_token").(string); raw != "" || s.oidc == nil {
		u, err = c.userOf(ctx, p, s, nil, token)
	} else { // OpenID Connect Core, section 12.2, makes it optional
		err = c.completeUser(ctx, p, s, token, u)
		_, found := u.UserInfo.list(p.GroupsClaim)
		u.GroupsUnknown = !found // the claim may be one that only the ID token has
	}

	if err == nil && (u.Issuer != issuer || u.Subject != subject) {
		err = failf(Invalid, "refresh: the response is about another user")
	}
	if err != nil {
		u = &User{Issuer: issuer, Subject: subject, GroupsUnknown: true, Warnings: []string{err.Error()}}
	}
	u.Grant = grantOf(token)
	return u, nil
}

// classifyRefresh tells the refusal of a refresh token from an outage, and from errors such as a wrong client secret.
func classifyRefresh(err error) error {
	refusal, ok := errors.AsType[*oauth2.RetrieveError](err)
	if !ok {
		return classify("refresh", err)
	}

	switch refusal.ErrorCode {
	case "invalid_grant", "access_denied", "interaction_required", "login_required", "consent_required":
	case "bad_refresh_token": // GitHub
	case "invalid_request": // Dex uses it for an expired or unknown token too
		if !strings.HasPrefix(refusal.ErrorDescription, "Refresh token ") {
			return classify("refresh", err)
		}
	default:
		return classify("refresh", err)
	}
	return failf(Revoked, "refresh: the provider returned %q %s", refusal.ErrorCode, refusal.ErrorDescription)
}
