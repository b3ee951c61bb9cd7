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
	"ticketing/domain"
)

// A session is saved by ticketing login for later commands. There is one file per server, and it has no password.
type session struct {
	Email       string        `json:"email"`
	CA          string        `json:"ca,omitzero"` // an absolute path
	Fingerprint string        `json:"fingerprint,omitzero"`
	Tokens      client.Tokens `json:"tokens"`
	file        string
}

var errSessionEnded = errors.New("the session has expired or was revoked")

// sessionFile returns the path of the session file for a server.
func sessionFile(server string) (string, error) {
	dir, err := os.UserConfigDir()
	return filepath.Join(dir, "ticketing", url.QueryEscape(strings.TrimRight(server, "/"))+".json"), err
}

// loadSession returns the saved session for a server, or nil if it is missing or unreadable.
func loadSession(server string) *session {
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

func (s *session) save() error { return savePrivateJSON(s.file, s) }

// savePrivateJSON replaces a file atomically, because other commands may be reading it. Only its owner can read it.
func savePrivateJSON(file string, value any) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	f, err := os.CreateTemp(filepath.Dir(file), ".session-")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	if err := errors.Join(json.NewEncoder(f).Encode(value), f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), file)
}

// resume returns a client that continues the session, which concurrent commands may share. It returns errSessionEnded
// if the server rejects the session.
func (s *session) resume(ctx context.Context, r remote) (*client.Client, error) {
	if r.ca == "" && r.fingerprint == "" {
		r.ca = s.CA
		r.fingerprint = s.Fingerprint
	}
	kept := func() client.Tokens { // zero after a logout, or after another user's login
		if now := loadSession(r.url); now != nil && now.Email == s.Email {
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
	// The session cannot be verified without a quorum, but some commands still work.
	leaderless := leaderlessShards(ctx, c)
	if hasShardOf(leaderless, domain.ServiceControl) {
		return c, nil
	}
	if hasShardOf(leaderless, accountsService) {
		fmt.Fprintln(os.Stderr, "ticketing: some shards with accounts have no leader, so an expired session cannot be "+
			"renewed. Without signing in, cluster status --data DIRECTORY works on a node's machine.")
		return c, nil
	}
	var refused *client.Error
	if _, err := c.Sessions(ctx); errors.As(err, &refused) && refused.Status == http.StatusUnauthorized {
		return nil, fmt.Errorf("%w; sign in again with ticketing login --url %s", errSessionEnded, r.shownURL())
	}
	return c, nil // the command's own request reports any other error
}

// end revokes the session on the server.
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
