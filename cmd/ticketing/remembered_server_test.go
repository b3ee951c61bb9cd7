package main

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"ticketing/client"
)

func TestLoginRemembersItsServer(t *testing.T) {
	const email, password = "ann@example.org", "a long passphrase"
	l := server(t)
	api, err := client.New(l.url, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := api.SignUp(t.Context(), email, password, "Ann"); err != nil {
		t.Fatal(err)
	}
	anonymous(t)
	t.Setenv("TICKETING_URL", "")
	wantAll(t, fail(t, "", "space", "list"), "not signed in to "+defaultURL)

	succeed(t, password, "login", "--url", l.url+"/", "--email", email, "--password-stdin")
	wantAll(t, fail(t, "", "plugin", "list"), "(403)") // the server knows her, and she is not an operator
	wantAll(t, succeed(t, "", "--help"), l.url+"/docs/manual")
	wantAll(t, fail(t, "", "space", "list", "--url", defaultURL), "not signed in to "+defaultURL)

	wantAll(t, succeed(t, "", "logout"), "signed out of "+l.url)
	wantAll(t, fail(t, "", "space", "list"), "not signed in to "+defaultURL)
}

func TestOnlySavedSessionGoesToRememberedServer(t *testing.T) {
	const remembered, other = "https://forum.example.org", "https://other.example.org"
	for _, tc := range []struct{ name, environment, flags, want string }{
		{"no credentials", "", "", remembered},
		{"the session's account", "EMAIL=ann@example.org", "", remembered},
		{"another account", "", "--email bob@example.org", defaultURL},
		{"token in the environment", "TOKEN=secret", "", defaultURL},
		{"token flag", "", "--token secret", defaultURL},
		{"password in the environment", "EMAIL=ann@example.org PASSWORD=secret", "", defaultURL},
		{"password with an email flag", "PASSWORD=secret", "--email ann@example.org", defaultURL},
		{"URL in the environment", "URL=" + other, "", other},
		{"default URL as a flag", "", "--url " + defaultURL, defaultURL},
	} {
		t.Run(tc.name, func(t *testing.T) {
			anonymous(t)
			t.Setenv("TICKETING_URL", "")
			for _, variable := range strings.Fields(tc.environment) {
				name, value, _ := strings.Cut(variable, "=")
				t.Setenv("TICKETING_"+name, value)
			}
			s := &session{Email: "ann@example.org", Tokens: client.Tokens{Refresh: "saved"}}
			s.file, _ = sessionFile(remembered)
			if err := s.save(); err != nil {
				t.Fatal(err)
			}
			if err := rememberServer(remembered); err != nil {
				t.Fatal(err)
			}

			var r remote
			c := &cobra.Command{}
			r.flags(c)
			if err := c.ParseFlags(strings.Fields(tc.flags)); err != nil {
				t.Fatal(err)
			}
			r.useRememberedServer()
			if r.url != tc.want {
				t.Errorf("got %s, want %s", r.url, tc.want)
			}
		})
	}
}
