package oci

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"

	"oras.land/oras-go/v2/content"
	"oras.land/oras-go/v2/registry/remote/auth"
	"oras.land/oras-go/v2/registry/remote/errcode"
)

var (
	errWrongContent     = errors.New("the registry sent content that does not match its digest")
	errInsecureRedirect = errors.New("the registry redirects to an unencrypted address, which needs --plain-http")
)

// slowError says which timeout expired.
type slowError string

func (e slowError) Error() string {
	return "the registry is too slow: " + string(e) + "; try again, or raise --registry-timeout"
}

// credentialError is a failure to look up credentials on this machine.
type credentialError struct{ error }

// explain rewrites an error of the network or the registry so that it names the cause and the remedy. It leaves out
// request URLs, which can contain access tokens.
func explain(err error, registry string) error {
	if e, ok := errors.AsType[slowError](err); ok {
		return e
	}
	if e, ok := errors.AsType[credentialError](err); ok {
		return e
	}
	if e, ok := errors.AsType[*errcode.ErrorResponse](err); ok {
		return explainStatus(e, registry)
	}
	if e, ok := errors.AsType[*url.Error](err); ok {
		err = e.Err
	}
	if e, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		return fmt.Errorf("the registry's certificate is not trusted (%w); for a private CA, pass --registry-ca", e.Err)
	}
	if e, ok := errors.AsType[*net.OpError](err); ok && e.Op == "dial" {
		return fmt.Errorf("cannot connect to the registry: %w", e.Err)
	}
	_, isNetwork := errors.AsType[*net.OpError](err)
	switch {
	case errors.Is(err, http.ErrSchemeMismatch):
		return errors.New("the registry does not use HTTPS; if you trust the network, pass --plain-http")
	case errors.Is(err, auth.ErrBasicCredentialNotFound):
		return fmt.Errorf("the registry requires authentication; run docker login %s", registry)
	case isNetwork, errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, io.EOF):
		return errors.New("the connection to the registry was lost before the transfer finished")
	case isMismatch(err):
		return errWrongContent
	}
	return err
}

// isMismatch reports whether verification failed. oras-go has no error values for its checks of response headers.
func isMismatch(err error) bool {
	return errors.Is(err, content.ErrMismatchedDigest) || errors.Is(err, content.ErrTrailingData) ||
		strings.Contains(err.Error(), "digest mismatch") || strings.Contains(err.Error(), "mismatch Content-Length")
}

func explainStatus(e *errcode.ErrorResponse, registry string) error {
	status := fmt.Sprintf("%d %s", e.StatusCode, http.StatusText(e.StatusCode))
	if len(e.Errors) > 0 {
		status += fmt.Sprintf(": %.200s", e.Errors[0].Message)
	}
	if e.StatusCode == http.StatusUnauthorized || e.StatusCode == http.StatusForbidden {
		return fmt.Errorf("the registry denied access (%s); check the repository's name, and run docker login %s",
			status, registry)
	}
	return fmt.Errorf("the registry responded with %s", status)
}
