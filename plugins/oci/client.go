package oci

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"time"

	"oras.land/oras-go/v2/registry"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"
	"oras.land/oras-go/v2/registry/remote/credentials"
	"oras.land/oras-go/v2/registry/remote/retry"
)

const (
	// DefaultTimeout is the default of Options.Timeout.
	DefaultTimeout = 30 * time.Second
	// deadlineFactor times the timeout limits a whole operation, which ends a transfer that only trickles.
	deadlineFactor = 20
	maxRetries     = 2 // of a request that got 429, a server error or a connection reset
)

// Options configure a Client.
type Options struct {
	PlainHTTP bool          // do not use TLS. Loopback registries that have no TLS work without this option
	CA        []byte        // PEM certificates to trust in addition to the system's
	Timeout   time.Duration // how long a request may go without transferring a byte
	UserAgent string
	// Progress, if set, is called when a large transfer starts. The writer receives the bytes and is then closed.
	Progress func(total int64) io.WriteCloser
}

// A Client talks to registries, with the credentials from Docker's configuration and its credential helpers.
type Client struct {
	opts Options
	base *http.Transport
}

// NewClient returns a client, which the caller must close.
func NewClient(o Options) (*Client, error) {
	o.Timeout, o.UserAgent = cmp.Or(o.Timeout, DefaultTimeout), cmp.Or(o.UserAgent, "ticketing")
	base := &http.Transport{Proxy: http.ProxyFromEnvironment, ForceAttemptHTTP2: true}
	if o.CA != nil {
		roots, err := x509.SystemCertPool()
		if err != nil {
			roots = x509.NewCertPool()
		}
		if !roots.AppendCertsFromPEM(o.CA) {
			return nil, errors.New("the registry's CA file contains no certificate")
		}
		base.TLSClientConfig = &tls.Config{RootCAs: roots}
	}
	return &Client{o, base}, nil
}

// Close closes idle connections.
func (c *Client) Close() { c.base.CloseIdleConnections() }

// with runs an operation on a repository within the deadline, and turns its error into a message for the user. Like
// Docker, it tries HTTPS first, and falls back to plain HTTP only on loopback.
func (c *Client) with(ctx context.Context, ref Reference, do func(context.Context, *remote.Repository) error) error {
	limit := deadlineFactor * c.opts.Timeout
	ctx, cancel := context.WithTimeoutCause(ctx, limit, slowError("the transfer took over "+limit.String()))
	defer cancel()
	repo := c.repository(ref)
	err := do(ctx, repo)
	if errors.Is(err, http.ErrSchemeMismatch) && isLoopback(ref.Registry) && !repo.PlainHTTP {
		repo.PlainHTTP = true
		err = do(ctx, repo)
	}
	if err == nil {
		return nil
	}
	return fmt.Errorf("%v: %w", ref, explain(cmp.Or(context.Cause(ctx), err), ref.Registry))
}

func (c *Client) repository(ref Reference) *remote.Repository {
	policy := &retry.GenericPolicy{
		Retryable: retry.DefaultPredicate,
		Backoff:   retry.DefaultBackoff,
		MaxWait:   5 * time.Second,
		MaxRetry:  maxRetries,
	}
	client := &auth.Client{
		Client: &http.Client{Transport: &retry.Transport{
			Base:   &transport{c.base, c.opts, isLoopback(ref.Registry)},
			Policy: func() retry.Policy { return policy },
		}},
		Cache:      auth.NewCache(),
		Credential: dockerCredential,
	}
	client.SetUserAgent(c.opts.UserAgent)
	return &remote.Repository{
		Client:           client,
		Reference:        registry.Reference{Registry: ref.Registry, Repository: ref.Repository},
		PlainHTTP:        c.opts.PlainHTTP,
		MaxMetadataBytes: maxManifest,
	}
}

// dockerCredential looks up credentials as Docker does. It runs only when a registry asks for authentication.
func dockerCredential(ctx context.Context, host string) (auth.Credential, error) {
	if _, err := os.UserHomeDir(); err != nil && os.Getenv("DOCKER_CONFIG") == "" {
		return auth.EmptyCredential, nil
	}
	store, err := credentials.NewStoreFromDocker(credentials.StoreOptions{})
	if err != nil {
		return auth.EmptyCredential, credentialError{fmt.Errorf("cannot read Docker's configuration: %w", err)}
	}
	found, err := credentials.Credential(store)(ctx, host)
	if err != nil {
		return found, credentialError{fmt.Errorf("cannot get the credentials that %s configures for %s: %w",
			store.ConfigPath(), host, err)}
	}
	return found, nil
}
