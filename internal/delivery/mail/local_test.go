package mail

import (
	"net"
	"strings"
	"testing"

	smtp "github.com/wneessen/go-mail"

	"ticketing/test/testutil/mailtest"
)

// A stock local mail server has a self-signed certificate or no TLS at all.
func TestLocalServer(t *testing.T) {
	for name, tc := range map[string]struct {
		scheme, mechanism string
		mode              mailtest.Mode
	}{
		"self-signed STARTTLS": {"smtp", "PLAIN", mailtest.STARTTLS},
		"self-signed TLS":      {"smtps", "LOGIN", mailtest.TLS},
		"PLAIN without TLS":    {"smtp", "PLAIN", mailtest.Plain},
		"LOGIN without TLS":    {"smtp", "LOGIN", mailtest.Plain},
	} {
		t.Run(name, func(t *testing.T) {
			s := mailtest.New(t, tc.mode)
			s.Mechanism = tc.mechanism
			m, err := New(Config{URL: address(tc.scheme, mailtest.User, mailtest.Password, s.Addr),
				From: "a@example.org"})
			if err != nil {
				t.Fatal(err)
			}
			if err := m.Send(t.Context(), "ann@example.org", "s", "t"); err != nil {
				t.Fatal(err)
			}
			if got := s.Next(); got.User != mailtest.User || got.TLS != (tc.mode != mailtest.Plain) {
				t.Errorf("%+v", got)
			}
		})
	}
}

func TestReplyIsLoggedWithoutAddress(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	reply := "554-5.7.1 <Ann.Lee@Example.org>: sender is not verified\x1b[2J\r\n554 5.7.1 unknown user: \"ann.lee\"\r\n"
	m, err := New(Config{URL: "smtp://" + hangsUp(t, ln, reply), From: "noreply@example.org"})
	if err != nil {
		t.Fatal(err)
	}
	text := m.Send(t.Context(), "ann.lee@example.org", "s", "t").Error()
	if !strings.Contains(text, "554") || !strings.Contains(text, "sender is not verified") ||
		strings.Contains(strings.ToLower(text), "ann.lee") || strings.ContainsAny(text, "\n\x1b") {
		t.Errorf("%q", text)
	}
	if sent, failed := m.Deliveries(); sent != 0 || failed != 1 {
		t.Errorf("%d sent, %d failed", sent, failed)
	}
}

// The exceptions for loopback do not apply to any other host. This test opens no connection.
func TestRemoteServerNeedsTLS(t *testing.T) {
	for host, local := range map[string]bool{"localhost": true, "127.0.0.2": true, "[::1]": true,
		"mail.example.org": false, "localhost.example.org": false, "192.0.2.1": false} {
		m, err := New(Config{URL: "smtp://user:secret@" + host, From: "noreply@example.org"})
		if err != nil {
			t.Fatal(err)
		}
		c, err := smtp.NewClient(host, m.options...)
		if err != nil {
			t.Fatal(err)
		}
		if mandatory := c.TLSPolicy() == smtp.TLSMandatory.String(); mandatory == local {
			t.Errorf("%s: %s", host, c.TLSPolicy())
		}
	}
}
