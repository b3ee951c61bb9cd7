package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"ticketing/client"
)

// A session is what ticketing login keeps for later commands: one file for each server, without the password.
type session struct {
	Email       string        `json:"email"`
	CA          string        `json:"ca,omitzero"` // an absolute path
	Fingerprint string        `json:"fingerprint,omitzero"`
	Tokens      client.Tokens `json:"tokens"`
	file        string
}

var errSessionEnded = errors.New("the session has expired or was revoked; sign in again with ticketing login")

// sessionFile is where the session with a server is kept.
func sessionFile(server string) (string, error) {
	dir, err := os.UserConfigDir()
	return filepath.Join(dir, "ticketing", url.QueryEscape(strings.TrimRight(server, "/"))+".json"), err
}

// keptSession returns the session with a server, nil if there is none that can be read.
func keptSession(server string) *session {
	file, err := sessionFile(server)
	if err != nil {
		return nil
	}
	s := &session{file: file}
	if text, err := os.ReadFile(file); err != nil || json.Unmarshal(text, s) != nil || s.Tokens.Refresh == "" {
		return nil
	}
	return s
}

// save writes the file for its owner alone, so that other commands read the old one or the new one.
func (s *session) save() error {
	if err := os.MkdirAll(filepath.Dir(s.file), 0o700); err != nil {
		return err
	}
	f, err := os.CreateTemp(filepath.Dir(s.file), ".session-")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	if err := errors.Join(json.NewEncoder(f).Encode(s), f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), s.file)
}

// resume returns a client that goes on with the session, beside other commands that do. It fails with errSessionEnded.
func (s *session) resume(ctx context.Context, r remote) (*client.Client, error) {
	if r.ca == "" && r.fingerprint == "" {
		r.ca = s.CA
		r.fingerprint = s.Fingerprint
	}
	kept := func() client.Tokens { // none after a logout, or the login of somebody else
		if now := keptSession(r.url); now != nil && now.Email == s.Email {
			return now.Tokens
		}
		return client.Tokens{}
	}
	renewed := func(t client.Tokens) {
		s.Tokens = t
		if kept() == (client.Tokens{}) {
			return
		}
		if err := s.save(); err != nil {
			fmt.Fprintln(os.Stderr, "ticketing: cannot save the session:", err)
		}
	}
	c, err := r.open(client.Options{Token: s.Tokens.Access, Refresh: s.Tokens.Refresh, Kept: kept, Renewed: renewed})
	if err != nil {
		return nil, err
	}
	if _, yes := led(ctx, c); !yes { // nobody can say; some commands are answered all the same
		return c, nil
	}
	var refused *client.Error
	if _, err := c.Sessions(ctx); errors.As(err, &refused) && refused.Status == http.StatusUnauthorized {
		return nil, errSessionEnded
	}
	return c, nil // what else is wrong, the command's own request says
}

// end ends the session on the server.
func (s *session) end(ctx context.Context, r remote) error {
	c, err := s.resume(ctx, r)
	if errors.Is(err, errSessionEnded) {
		return nil
	}
	if err != nil {
		return err
	}
	return c.SignOut(ctx)
}
