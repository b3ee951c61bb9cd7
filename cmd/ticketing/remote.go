package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"ticketing/client"
	"ticketing/internal/pemfile"
)

// remote holds the server's address and the credentials for a command.
type remote struct {
	url, token, email, ca, fingerprint, space string

	urlFlag *pflag.Flag // nil if the command sets url itself
}

// defaultURL is the address of a development server.
const defaultURL = "http://127.0.0.1:8080"

// flags adds the connection and credential flags. Environment variables provide the defaults, but secrets are not shown
// in the help.
func (r *remote) flags(c *cobra.Command) {
	r.serverFlags(c)
	f := c.Flags()
	f.StringVar(&r.token, "token", "", "bearer token (env TICKETING_TOKEN)")
	f.StringVar(&r.email, "email", "",
		"email address to sign in with; set the password in TICKETING_PASSWORD (env TICKETING_EMAIL)")
}

// serverFlags adds the flags for the server's URL and certificate.
func (r *remote) serverFlags(c *cobra.Command) {
	f := c.Flags()
	f.StringVar(&r.url, "url", cmp.Or(os.Getenv("TICKETING_URL"), defaultURL),
		"URL of the server (env TICKETING_URL); a saved session uses the server of the last login")
	r.urlFlag = f.Lookup("url")
	f.StringVar(&r.ca, "ca", os.Getenv("TICKETING_CA"),
		"PEM file with the CA certificate to trust for the server (env TICKETING_CA)")
	f.StringVar(&r.fingerprint, "fingerprint", os.Getenv("TICKETING_FINGERPRINT"),
		"SHA-256 fingerprint of a self-signed server certificate, as printed at startup (env TICKETING_FINGERPRINT)")
}

// connect returns a signed-in client. It fails with errNoMajority if the cluster has no quorum.
func (r *remote) connect(ctx context.Context) (*client.Client, error) {
	c, err := r.connectToRead(ctx)
	if err == nil && r.signedIn() {
		err = r.withMajority(ctx, c, func(context.Context) error { return nil })
	}
	return c, err
}

// bearer returns the token from --token, or else from the environment unless --email is set.
func (r *remote) bearer() string {
	if r.token == "" && r.email == "" {
		return os.Getenv("TICKETING_TOKEN")
	}
	return r.token
}

// signedIn reports whether a token or a saved session is available.
func (r *remote) signedIn() bool { return r.bearer() != "" || r.resumable() != nil }

// connectToRead is like connect, but does not require a quorum if a token or a saved session is available.
func (r *remote) connectToRead(ctx context.Context) (*client.Client, error) {
	r.useRememberedServer()
	if s := r.resumable(); s != nil {
		return s.resume(ctx, *r)
	}
	token := r.bearer()
	c, err := r.open(client.Options{Token: token})
	if err != nil || token != "" {
		return c, err
	}
	email := r.account()
	if email == "" {
		return nil, r.errNotSignedIn()
	}
	password := os.Getenv("TICKETING_PASSWORD")
	if password == "" {
		return nil, errors.New("TICKETING_PASSWORD is not set; set it to the password of " + email)
	}
	err = r.withMajority(ctx, c, func(ctx context.Context) error { return c.SignIn(ctx, email, password) })
	if needsSecondFactor(err) {
		err = errors.New("this account uses two-factor authentication: unset TICKETING_PASSWORD and run " +
			"ticketing login, or use an API key in TICKETING_TOKEN")
	}
	return c, err
}

func (r *remote) errNotSignedIn() error {
	return fmt.Errorf("not signed in to %s: run ticketing login --url URL, pass --token (or "+
		"TICKETING_TOKEN), or pass --email (or TICKETING_EMAIL) with TICKETING_PASSWORD", r.shownURL())
}

// shownURL returns the server's URL for messages, without a password that it may contain.
func (r *remote) shownURL() string {
	if u, err := url.Parse(r.url); err == nil {
		return u.Redacted()
	}
	return "the server"
}

// account returns the email address from --email or the environment, if any.
func (r *remote) account() string { return cmp.Or(r.email, os.Getenv("TICKETING_EMAIL")) }

// resumable returns the session that ticketing login saved. It returns nil if there is none, or if the flags or the
// environment specify other credentials.
func (r *remote) resumable() *session {
	email := r.account()
	if r.bearer() != "" || (email != "" && os.Getenv("TICKETING_PASSWORD") != "") {
		return nil
	}
	if s := loadSession(r.url); s != nil && (email == "" || email == s.Email) {
		return s
	}
	return nil
}

// open returns a client that trusts the server's certificate.
func (r *remote) open(o client.Options) (c *client.Client, err error) {
	o.UserAgent = "ticketing CLI"
	o.Fingerprint = r.fingerprint
	o.Space = r.space
	if r.ca != "" {
		if o.CA, err = pemfile.Read(r.ca); err != nil {
			return nil, err
		}
	}
	return client.New(r.url, o)
}

// withServer adds the connection flags to a command, and makes it call run with a connected client.
func withServer(c *cobra.Command, run func(*cobra.Command, *client.Client, []string) error) *cobra.Command {
	var r remote
	r.flags(c)
	c.RunE = func(c *cobra.Command, args []string) error {
		api, err := r.connect(c.Context())
		if err != nil {
			return err
		}
		return run(c, api, args)
	}
	return c
}
