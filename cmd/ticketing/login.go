package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
)

// A signInFunc signs a client in, and returns the email address of the account.
type signInFunc func(context.Context, *client.Client) (email string, err error)

func (a *app) login() *cobra.Command {
	var r remote
	var fromStdin, browser bool
	var code string
	c := &cobra.Command{
		Use:   "login",
		Short: "Sign in to a server and save the session for later commands",
		Long: `Sign in to a server and save the session for later commands.

Without an email address, the command prints a link to approve in a browser, on any device and
with any sign-in method. With an email address, it asks for the password.

Later commands use this server unless --url or TICKETING_URL names another one. That applies to
the saved session only: a token or a password is never sent to a server that you did not name.`,
		Args: between(0, 0),
		RunE: func(c *cobra.Command, _ []string) (err error) {
			signIn := a.signInWithBrowser
			if !browser && (r.account() != "" || fromStdin || code != "") {
				if signIn, err = a.signInWithPassword(&r, fromStdin, code); err != nil {
					return err
				}
			}
			s, err := r.login(c.Context(), signIn)
			if err == nil {
				fmt.Fprintf(a.out, "signed in to %s as %s; session saved in %s\n", r.url, s.Email, s.file)
			}
			return err
		},
	}
	r.serverFlags(c)
	r.urlFlag.Usage = "URL of the server (env TICKETING_URL)"
	c.Flags().StringVar(&r.email, "email", "", "email address of the account (env TICKETING_EMAIL)")
	c.Flags().BoolVar(&fromStdin, "password-stdin", false, "read the password from standard input")
	c.Flags().StringVar(&code, "code", "", "code from your authenticator app, or a recovery code")
	c.Flags().BoolVar(&browser, "browser", false, "sign in with a browser even if an email address is set")
	return c
}

func (a *app) signInWithBrowser(ctx context.Context, c *client.Client) (string, error) {
	err := c.SignInWithBrowser(ctx, func(d client.DeviceAuthorization) {
		fmt.Fprintf(a.err, "Open this address in a browser, and check that the page shows the code %s:\n\n"+
			"  %s\n\nWaiting for your approval...\n", d.UserCode, d.VerificationURIComplete)
	})
	var refused *client.Error
	if errors.As(err, &refused) && (refused.Status == http.StatusNotFound || refused.Status == http.StatusConflict) {
		return "", fmt.Errorf("cannot sign in with a browser; pass --email to use a password: %w", err)
	} else if err != nil {
		return "", err
	}
	me, err := c.Me(ctx)
	return me.Email, err
}

// signInWithPassword reads the password. The function that it returns asks for a second factor if one is needed.
func (a *app) signInWithPassword(r *remote, fromStdin bool, code string) (_ signInFunc, err error) {
	email := r.account()
	password := os.Getenv("TICKETING_PASSWORD")
	if email == "" {
		return nil, errors.New("an email address is required: pass --email or set TICKETING_EMAIL")
	}
	if password == "" || fromStdin {
		if password, err = a.readSecret(secretPassword(), fromStdin); err != nil {
			return nil, err
		}
	}
	return func(ctx context.Context, c *client.Client) (string, error) {
		signIn := func(ctx context.Context) error {
			if code == "" {
				return c.SignIn(ctx, email, password)
			}
			return c.SignInWithCode(ctx, email, password, code)
		}
		err := r.withMajority(ctx, c, signIn)
		if fd, ok := terminal(a.in); ok && needsSecondFactor(err) {
			if code, err = a.hidden(fd, "Authentication or recovery code (leave empty to use a browser): "); err != nil {
				return "", err
			} else if code == "" {
				return a.signInWithBrowser(ctx, c)
			}
			err = r.withMajority(ctx, c, signIn)
		}
		if needsSecondFactor(err) {
			err = errors.New("this account uses two-factor authentication: pass --code, or use --browser")
		}
		return email, err
	}, nil
}

func needsSecondFactor(err error) bool {
	var refused *client.Error
	return errors.As(err, &refused) && refused.Code == domain.CodeSecondFactorRequired
}

// login starts a session and saves it, replacing the previous session.
func (r *remote) login(ctx context.Context, signIn signInFunc) (s *session, err error) {
	s = &session{Fingerprint: r.fingerprint}
	if s.file, err = sessionFile(r.url); err != nil {
		return nil, err
	}
	if r.ca != "" {
		if s.CA, err = filepath.Abs(r.ca); err != nil {
			return nil, err
		}
	}
	c, err := r.open(client.Options{Renewed: func(t client.Tokens) { s.Tokens = t }})
	if err != nil {
		return nil, err
	}
	if s.Email, err = signIn(ctx, c); err != nil {
		return nil, err
	}
	if before := loadSession(r.url); before != nil {
		_ = before.end(ctx, *r) // if this fails, the session expires after its idle timeout
	}
	if err := s.save(); err != nil {
		return nil, err
	}
	return s, rememberServer(r.url)
}

func (a *app) logout() *cobra.Command {
	var r remote
	c := &cobra.Command{
		Use:   "logout",
		Short: "Sign out and delete the saved session",
		Args:  between(0, 0),
		RunE: func(c *cobra.Command, _ []string) error {
			if server := rememberedServer(); server != "" && !r.serverNamed() {
				r.url = server
			}
			s := loadSession(r.url)
			if s == nil {
				return fmt.Errorf("not signed in to %s", r.shownURL())
			}
			revokeErr := s.end(c.Context(), r)
			if err := os.Remove(s.file); err != nil {
				return err
			}
			if revokeErr != nil {
				return errPartly("the saved session was deleted, but signing out on the server failed; end the " +
					"session on the /account page: " + display.OneLine(revokeErr))
			}
			fmt.Fprintln(a.out, "signed out of", r.url)
			return nil
		},
	}
	r.serverFlags(c)
	return c
}
