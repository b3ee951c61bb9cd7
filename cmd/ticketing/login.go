package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"ticketing/client"
)

func (a *app) login() *cobra.Command {
	var r remote
	var fromStdin bool
	c := &cobra.Command{Use: "login", Short: "Sign in to a server and save the session for later commands",
		Args: between(0, 0),
		RunE: func(c *cobra.Command, _ []string) (err error) {
			if r.account() == "" {
				return errors.New("an email address is required: pass --email or set TICKETING_EMAIL")
			}
			password := os.Getenv("TICKETING_PASSWORD")
			if password == "" || fromStdin {
				if password, err = a.ask(secretPassword(), fromStdin); err != nil {
					return err
				}
			}
			s, err := r.login(c.Context(), password)
			if err == nil {
				fmt.Fprintf(a.out, "signed in to %s as %s; session saved in %s\n", r.url, s.Email, s.file)
			}
			return err
		}}
	r.serverFlags(c)
	c.Flags().StringVar(&r.email, "email", "", "email address of the account (env TICKETING_EMAIL)")
	c.Flags().BoolVar(&fromStdin, "password-stdin", false, "read the password from standard input")
	return c
}

// login begins a session, and keeps it in the place of the one before.
func (r *remote) login(ctx context.Context, password string) (s *session, err error) {
	s = &session{Email: r.account(), Fingerprint: r.fingerprint}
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
	signIn := func(ctx context.Context) error { return c.SignIn(ctx, s.Email, password) }
	if err := r.withMajority(ctx, c, signIn); err != nil {
		return nil, err
	}
	if before := keptSession(r.url); before != nil {
		_ = before.end(ctx, *r) // or else it ends when nobody has used it for long
	}
	return s, s.save()
}

func (a *app) logout() *cobra.Command {
	var r remote
	c := &cobra.Command{Use: "logout", Short: "Sign out and delete the saved session", Args: between(0, 0),
		RunE: func(c *cobra.Command, _ []string) error {
			s := keptSession(r.url)
			if s == nil {
				return fmt.Errorf("not signed in to %s", r.url)
			}
			untold := s.end(c.Context(), r)
			if err := os.Remove(s.file); err != nil {
				return err
			}
			if untold != nil {
				return errPartly("the saved session was deleted, but signing out on the server failed; end the " +
					"session on the /account page: " + oneLine(untold))
			}
			fmt.Fprintln(a.out, "signed out of", r.url)
			return nil
		}}
	r.serverFlags(c)
	return c
}
