package oidcclient

import (
	"errors"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/fakeidp"
)

func TestOnlyRefusalsRevoke(t *testing.T) {
	const token = "the-refresh-token"
	r := newRig(t, domain.OIDCProvider{Name: "acme"}, "")
	for _, c := range []struct {
		status            int
		code, description string
		revoked           bool
	}{
		{400, "invalid_grant", "Token " + token + " is not active", true},
		{400, "invalid_request", "Refresh token is invalid or has already been claimed by another client.", true}, // Dex
		{200, "bad_refresh_token", "", true},                                                                      // GitHub
		{400, "invalid_request", "Missing parameter", false},
		{401, "invalid_client", "Unknown secret " + fakeidp.ClientSecret, false},
		{400, "unauthorized_client", "", false},
		{400, "invalid_scope", "", false},
		{500, "server_error", "", false},
		{503, "", "", false},
	} {
		r.Handle("/token", fakeidp.JSON(c.status, claims{"error": c.code, "error_description": c.description}))
		_, err := r.client.Refresh(t.Context(), r.provider, r.URL, "ann", token)
		failure, ok := errors.AsType[*Error](err)
		if !ok || (failure.Failure == Revoked) != c.revoked {
			t.Errorf("%+v: got %#v", c, err)
		}
		if text := err.Error(); strings.Contains(text, token) || strings.Contains(text, fakeidp.ClientSecret) {
			t.Errorf("the error has a secret: %s", text)
		}
	}
}
