package certificate

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/mholt/acmez/v3"
	"golang.org/x/net/idna"
)

// Order says what to ask a certificate authority for.
type Order struct {
	Hosts     []string     // DNS names with a dot in them
	Email     string       // for the account; may be empty
	Directory string       // URL of the authority's ACME directory; empty: Let's Encrypt
	Account   Account      // that the authority knows already, where it asks for one
	Dir       string       // account and certificates are kept there, mode 0700
	HTTP      *http.Client // nil: the default, with a timeout
}

// Account is one with an authority, made elsewhere, such as on its website. The zero value is none.
type Account struct {
	ID  string // of the key
	Key []byte // for HMAC
}

// Authority gets its certificates by ACME and renews them: by the challenge tls-alpn-01 on the listener itself, or by http-01 where
// [Authority.Challenges] is served on port 80.
type Authority struct {
	hosts  []string
	leases map[subject]*lease
	issuer *issuer
	log    *slog.Logger
	now    func() time.Time
}

var _ Source = (*Authority)(nil)

// ACME reads the certificates that there are. Nothing is asked for before a handshake, or [Authority.Warm], needs it.
func ACME(o Order, log *slog.Logger) (*Authority, error) {
	if len(o.Hosts) == 0 {
		return nil, errors.New("certificate: no host names configured")
	}
	a := &Authority{leases: map[subject]*lease{}, issuer: newIssuer(o), log: log, now: time.Now}
	for _, name := range o.Hosts {
		host, err := idna.Lookup.ToASCII(normal(name))
		if err != nil {
			return nil, fmt.Errorf("certificate: invalid host name %q: %w", name, err)
		}
		a.hosts = append(a.hosts, host)
		for _, s := range []subject{{host: host}, {host: host, rsa: true}} {
			a.leases[s] = &lease{subject: s}
			a.leases[s].current.Store(a.issuer.stored(s))
		}
	}
	return a, nil
}

// Get implements [Source]. A handshake waits for an order only if there is no certificate that is good.
func (a *Authority) Get(h *tls.ClientHelloInfo) (*tls.Certificate, error) {
	host := normal(h.ServerName)
	if slices.Equal(h.SupportedProtos, []string{acmez.ACMETLS1Protocol}) {
		return a.issuer.challenges.certificate(host)
	}
	if host == "" { // health checks ask for an address
		host = a.hosts[0]
	}
	l := a.leases[subject{host, onlyRSA(h)}]
	if l == nil {
		return nil, fmt.Errorf("certificate: %q is not listed in acme.hosts", host)
	}
	if c := l.current.Load(); c == nil || a.now().After(c.Leaf.NotAfter) {
		a.tend(context.Background(), l) // for all who come, whether this one stays or not
	}
	if c := l.current.Load(); c != nil { // of one that has expired, browsers say so
		return c, nil
	}
	return nil, fmt.Errorf("certificate: not yet issued for %s", host)
}

// Names implements [Source].
func (a *Authority) Names() []string { return a.hosts }

// Trusted implements [Source].
func (a *Authority) Trusted() bool { return true }

// Serving implements [Source].
func (a *Authority) Serving() (all []*x509.Certificate) {
	for _, host := range a.hosts {
		if c := a.leases[subject{host: host}].current.Load(); c != nil {
			all = append(all, c.Leaf)
		}
	}
	return all
}

// Reload implements [Source]: the authority is asked again without a pause, for what it has refused and for its advice.
func (a *Authority) Reload() error {
	for _, l := range a.leases {
		l.hurry.Store(true)
	}
	return nil
}

// Challenges answers the authority's requests for http-01 and passes all others on. From the first call on, orders may
// use either challenge, and try the other one if it fails.
func (a *Authority) Challenges(others http.Handler) http.Handler {
	return a.issuer.challenges.handler(others)
}

// Warm gets the certificates that are missing or due, so that no visitor waits for them; failures are logged.
func (a *Authority) Warm(ctx context.Context) {
	var all sync.WaitGroup
	for _, l := range a.leases {
		if !l.rsa || l.current.Load() != nil {
			all.Go(func() { a.tend(ctx, l) })
		}
	}
	all.Wait()
}

// Renew calls [Authority.Warm] now and every few seconds, until ctx ends.
func (a *Authority) Renew(ctx context.Context) {
	for tick := time.Tick(10 * time.Second); ctx.Err() == nil; {
		a.Warm(ctx)
		select {
		case <-tick:
		case <-ctx.Done():
		}
	}
}
