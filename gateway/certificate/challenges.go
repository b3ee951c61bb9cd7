package certificate

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"

	"github.com/mholt/acmez/v3"
	"github.com/mholt/acmez/v3/acme"
)

// challenges solves ACME challenges, one at a time.
type challenges struct {
	open   atomic.Pointer[acme.Challenge]
	byHTTP atomic.Bool // the http-01 handler is being served
}

// Present implements acmez.Solver.
func (c *challenges) Present(_ context.Context, open acme.Challenge) error {
	c.open.Store(&open)
	return nil
}

// CleanUp implements acmez.Solver.
func (c *challenges) CleanUp(context.Context, acme.Challenge) error {
	c.open.Store(nil)
	return nil
}

// solvers returns the solvers of the available challenge types.
func (c *challenges) solvers() map[string]acmez.Solver {
	all := map[string]acmez.Solver{acme.ChallengeTypeTLSALPN01: c}
	if c.byHTTP.Load() {
		all[acme.ChallengeTypeHTTP01] = c
	}
	return all
}

// certificate returns the certificate that solves the pending tls-alpn-01 challenge.
func (c *challenges) certificate(host string) (*tls.Certificate, error) {
	open := c.open.Load()
	if open == nil || open.Type != acme.ChallengeTypeTLSALPN01 || open.Identifier.Value != host {
		return nil, fmt.Errorf("certificate: no pending challenge for %q", host)
	}
	return acmez.TLSALPN01ChallengeCert(*open)
}

// handler serves the pending http-01 challenge, and passes unrelated requests to others.
func (c *challenges) handler(others http.Handler) http.Handler {
	c.byHTTP.Store(true)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch open := c.open.Load(); {
		case !strings.HasPrefix(r.URL.Path, "/.well-known/acme-challenge/"):
			others.ServeHTTP(w, r)
		case open != nil && r.URL.Path == open.HTTP01ResourcePath() && normalizeHost(r.Host) == open.Identifier.Value:
			_, _ = io.WriteString(w, open.KeyAuthorization) // the CA reports a failed validation
		default:
			http.NotFound(w, r)
		}
	})
}
