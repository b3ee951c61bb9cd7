package client

import (
	"net/http"
	"slices"
	"testing"
)

func TestCallsThatReplaceTokensRefreshAnExpiredOne(t *testing.T) {
	respond := func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == "/api/token":
			ok(`{"accessToken":"refreshed","refreshToken":"r2"}`)(w, r)
		case r.Header.Get("Authorization") != "Bearer refreshed":
			problem(401, `{}`)(w, r)
		case r.Method == http.MethodPost:
			ok(`{"accessToken":"replaced","refreshToken":"r3"}`)(w, r)
		default:
			ok(`{}`)(w, r)
		}
	}

	for name, call := range map[string]func(*Client) error{
		"SetPassword":    func(c *Client) error { return c.SetPassword(t.Context(), "old", "new") },
		"Reauthenticate": func(c *Client) error { return c.Reauthenticate(t.Context(), FactorProof{}) },
	} {
		c, _ := serve(t, slices.Repeat([]func(http.ResponseWriter, *http.Request){respond}, 4)...)
		c.tokens = Tokens{"expired", "r1"}

		if err := call(c); err != nil || c.tokens != (Tokens{"replaced", "r3"}) {
			t.Errorf("%s: %v, with the tokens %v", name, err, c.tokens)
		}
	}
}
