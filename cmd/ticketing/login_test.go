package main

import (
	"os"
	"strings"
	"testing"

	"ticketing/client"
)

// anonymous leaves commands nothing that says who asks.
func anonymous(t *testing.T) {
	t.Helper()
	for _, name := range []string{"TICKETING_TOKEN", "TICKETING_EMAIL", "TICKETING_PASSWORD", "XDG_CONFIG_HOME"} {
		t.Setenv(name, "")
	}
	t.Setenv("HOME", t.TempDir())
}

func TestLogin(t *testing.T) {
	const email, password = "ann@example.org", "a long passphrase"
	l := server(t)
	anonymous(t)
	api, err := client.New(l.url, client.Options{})
	if err == nil {
		_, err = api.SignUp(t.Context(), email, password, "Ann")
	}
	if err != nil {
		t.Fatal(err)
	}
	refused := func(want string, more ...string) {
		t.Helper()
		if got := fail(t, "", append([]string{"plugin", "list"}, more...)...); !strings.Contains(got, want) {
			t.Errorf("%s; want %q", got, want)
		}
	}
	save := func(s *session) {
		t.Helper()
		if err := s.save(); err != nil {
			t.Fatal(err)
		}
	}
	fail(t, "another passphrase", "login", "--email", email, "--password-stdin")
	refused("not signed in")
	succeed(t, password, "login", "--email", email, "--password-stdin")
	refused("(403)") // the server knows her, and she is no operator
	refused("TICKETING_PASSWORD is not set", "--email", "bob@example.org")
	refused("not signed in", "--url", strings.Replace(l.url, "http:", "https:", 1))
	first := loadSession(l.url)
	if info, err := os.Stat(first.file); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v", info, err)
	}
	for range 3 {
		s := loadSession(l.url)
		s.Tokens.Access = "expired"
		save(s)
		refused("(403)")
	}
	first.Tokens.Access = "expired"
	if _, err := first.resume(t.Context(), remote{url: l.url}); err != nil {
		t.Errorf("a command that began before others renewed the tokens: %v", err)
	}
	last := loadSession(l.url)
	succeed(t, "", "logout")
	refused("not signed in")
	save(last)
	refused("the session has expired or was revoked")
}
