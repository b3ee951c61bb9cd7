package mail

import (
	"net/url"
	"testing"

	"ticketing/test/testutil/mailtest"
)

func TestCheckAuthenticatesWithoutSending(t *testing.T) {
	for mode, scheme := range map[mailtest.Mode]string{mailtest.STARTTLS: "smtp", mailtest.TLS: "smtps"} {
		server := mailtest.New(t, mode)
		for password, accepted := range map[string]bool{mailtest.Password: true, "wrong": false} {
			u := url.URL{Scheme: scheme, Host: server.Addr, User: url.UserPassword(mailtest.User, password)}
			m, err := New(Config{URL: u.String(), From: "Forum <forum@example.org>", TLS: server.TLS})
			if err != nil {
				t.Fatal(err)
			}

			if err := m.Check(t.Context()); (err == nil) != accepted {
				t.Errorf("%s with the password %q: %v", scheme, password, err)
			}
			if sent, failed := m.Deliveries(); sent+failed > 0 || server.Waiting() > 0 {
				t.Errorf("%d sent, %d failed and %d received", sent, failed, server.Waiting())
			}
		}
	}
}
