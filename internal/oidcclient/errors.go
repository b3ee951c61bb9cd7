package oidcclient

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"unicode"

	"golang.org/x/oauth2"
)

// Failure says why a sign-in failed, in terms that matter to the user.
type Failure uint8

const (
	Invalid     Failure = iota // the provider's response is wrong, or the settings are
	Unreachable                // the provider is down or slow
	Denied                     // the user canceled, or may not use this client
	Refused                    // the provider returned another error
	Stale                      // the provider was asked to authenticate the user again, and did not
	Revoked                    // the provider no longer accepts a refresh token
)

const maxDetail = 400 // characters

// Error is a failed exchange with a provider. Detail is one line for operators, and may quote the provider.
type Error struct {
	Failure Failure
	Detail  string
}

func (e *Error) Error() string { return e.Detail }

func failf(failure Failure, format string, args ...any) error {
	detail := strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return ' '
		}
		return r
	}, fmt.Sprintf("%.*s", maxDetail, fmt.Sprintf(format, args...)))
	return &Error{failure, strings.TrimSpace(detail)}
}

// redact removes secrets from an error, because a provider's description may repeat the request.
func redact(err error, secrets ...string) error {
	e, ok := errors.AsType[*Error](err)
	if !ok {
		return err
	}

	detail := e.Detail
	for _, secret := range secrets {
		// The detail may end within the secret.
		if start := strings.Index(detail, secret[:min(len(secret), 8)]); secret != "" && start >= 0 {
			detail = detail[:start] + "…"
		}
	}
	return &Error{e.Failure, detail}
}

// oauthError classifies an error response as defined by RFC 6749.
func oauthError(step, code, description string) error {
	failure := Refused
	switch code {
	case "access_denied":
		failure = Denied
	case "temporarily_unavailable", "server_error":
		failure = Unreachable
	}
	return failf(failure, "%s: the provider returned %q %s", step, code, description)
}

func classify(step string, err error) error {
	if refusal, ok := errors.AsType[*oauth2.RetrieveError](err); ok {
		if refusal.ErrorCode == "" {
			return failf(Refused, "%s: the provider returned %s", step, refusal.Response.Status)
		}
		return oauthError(step, refusal.ErrorCode, refusal.ErrorDescription)
	}
	// go-oidc does not wrap the errors of fetching the signing keys.
	if _, network := errors.AsType[*url.Error](err); network || errors.Is(err, context.DeadlineExceeded) ||
		strings.Contains(err.Error(), "fetching keys") {
		return failf(Unreachable, "%s: %v", step, err)
	}
	return failf(Invalid, "%s: %v", step, err)
}
