package mail

import (
	"bufio"
	"crypto/tls"
	"io"
	"net"
	"net/url"
	"os"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/mailtest"
)

func address(scheme, user, password, addr string) string {
	u := url.URL{Scheme: scheme, Host: addr}
	if user != "" {
		u.User = url.UserPassword(user, password)
	}
	return u.String()
}

func TestSend(t *testing.T) {
	for scheme, mode := range map[string]mailtest.Mode{"smtp": mailtest.STARTTLS, "smtps": mailtest.TLS} {
		t.Run(scheme, func(t *testing.T) {
			s := mailtest.New(t, mode)
			m, err := New(Config{URL: address(scheme, mailtest.User, mailtest.Password, s.Addr), From: "Ticketing <noreply@example.org>", TLS: s.TLS})
			if err != nil {
				t.Fatal(err)
			}
			long := "Grüße:\n\nhttps://example.org/reset?token=" + strings.Repeat("a=b", 50) + "\n.\nEnd\n"
			if err := m.Send(t.Context(), "ann@example.org", "A subject", long); err != nil {
				t.Fatal(err)
			}
			got := s.Next()
			if got.From != "noreply@example.org" || got.To != "ann@example.org" || !got.TLS || got.User != mailtest.User {
				t.Errorf("%+v", got)
			}
			if strings.TrimSpace(got.Text) != strings.TrimSpace(long) {
				t.Errorf("%q, want %q", got.Text, long)
			}
			h := got.Header
			if h.Get("Subject") != "A subject" || h.Get("From") != `"Ticketing" <noreply@example.org>` || h.Get("Auto-Submitted") != "auto-generated" ||
				h.Get("Date") == "" || !strings.HasSuffix(h.Get("Message-Id"), "@example.org>") {
				t.Errorf("%v", h)
			}
		})
	}
}

// Nobody can put headers or recipients into a mail.
func TestInjection(t *testing.T) {
	s := mailtest.New(t, mailtest.STARTTLS)
	m, err := New(Config{URL: "smtp://" + s.Addr, From: "noreply@example.org", TLS: s.TLS})
	if err != nil {
		t.Fatal(err)
	}
	if err := m.Send(t.Context(), "ann@example.org\r\nBcc: eve@example.org", "s", "t"); err == nil {
		t.Error("a recipient with a line break is accepted")
	}
	if err := m.Send(t.Context(), "ann@example.org", "s\r\nBcc: eve@example.org", "t"); err != nil {
		t.Fatal(err)
	}
	if got := s.Next(); got.To != "ann@example.org" || got.Header.Get("Bcc") != "" {
		t.Errorf("%+v", got)
	}
}

func TestKindsOfFailure(t *testing.T) {
	s := mailtest.New(t, mailtest.STARTTLS)
	good := Config{URL: "smtp://" + s.Addr, From: "noreply@example.org", TLS: s.TLS}
	for _, tc := range []struct {
		name string
		fail int
		set  func(*Config)
		want domain.Kind
	}{
		{"later", 450, nil, domain.Unavailable},
		{"never", 550, nil, domain.BadRequest},
		{"nobody listens", 0, func(c *Config) { c.URL = "smtp://127.0.0.1:1" }, domain.Unavailable},
		{"unknown certificate", 0, func(c *Config) { c.TLS = &tls.Config{} }, domain.Unavailable},
		{"wrong password", 0, func(c *Config) { c.URL = address("smtp", mailtest.User, "wrong", s.Addr) },
			domain.Unavailable},
	} {
		t.Run(tc.name, func(t *testing.T) {
			c := good
			if tc.set != nil {
				tc.set(&c)
			}
			if tc.fail != 0 {
				s.Fail("ann@example.org", tc.fail)
			}
			m, err := New(c)
			if err != nil {
				t.Fatal(err)
			}
			err = m.Send(t.Context(), "ann@example.org", "s", "t")
			if domain.KindOf(err) != tc.want {
				t.Errorf("%v: %v", domain.KindOf(err), err)
			}
			if strings.Contains(err.Error(), "ann@") || strings.Contains(err.Error(), mailtest.Password) {
				t.Errorf("the log would tell too much: %v", err)
			}
		})
	}
	if s.Waiting() != 0 {
		t.Error("a refused mail arrived")
	}
}

// A server is found by its IPv6 address, too.
func TestServerByIPv6(t *testing.T) {
	ln, err := net.Listen("tcp", "[::1]:0")
	if err != nil {
		if os.Getenv("CI") == "true" {
			t.Fatal(err)
		}
		t.Skip("this machine has no IPv6: ", err)
	}
	m, err := New(Config{URL: "smtp://" + hangsUp(t, ln, "250 ok\r\n"), From: "noreply@example.org"})
	if err != nil {
		t.Fatal(err)
	}
	if err := m.Send(t.Context(), "ann@example.org", "s", "t"); err != nil {
		t.Error(err)
	}
}

func TestBadConfig(t *testing.T) {
	for _, c := range []Config{
		{URL: "http://x", From: "a@example.org"},
		{URL: "smtp://", From: "a@example.org"},
		{URL: "smtp://h:0", From: "a@example.org"},
		{URL: "smtp://h:99999", From: "a@example.org"},
		{URL: "smtp://h/x", From: "a@example.org"},
		{URL: "smtp://user:secret@h?x=%zz y", From: "nobody"},
		{URL: "smtp://h", From: ""},
	} {
		if _, err := New(c); err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

// What the server may have taken is not worth another try: somebody would get it twice.
func TestEndsBehindTheText(t *testing.T) {
	for _, tc := range []struct {
		name, reply string // to the whole text; then the server hangs up
		want        domain.Kind
	}{
		{"taken", "250 ok\r\n", domain.OK},
		{"silent", "", domain.Internal},
		{"quota", "550 5.4.5 Daily user sending limit exceeded\r\n", domain.Unavailable},
		{"sender", "554 Message rejected: Email address is not verified\r\n", domain.Unavailable},
		{"content", "554 5.7.1 Spam message rejected\r\n", domain.BadRequest},
		{"later", "451 busy\r\n", domain.Unavailable},
	} {
		t.Run(tc.name, func(t *testing.T) {
			ln, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			m, err := New(Config{URL: "smtp://" + hangsUp(t, ln, tc.reply), From: "noreply@example.org"})
			if err != nil {
				t.Fatal(err)
			}
			if err := m.Send(t.Context(), "ann@example.org", "s", "t"); domain.KindOf(err) != tc.want {
				t.Errorf("%v: %v", domain.KindOf(err), err)
			}
		})
	}
}

// hangsUp runs a server that takes one mail, answers its text with a reply, and hangs up. It returns its address.
func hangsUp(t *testing.T, ln net.Listener, reply string) string {
	t.Cleanup(func() { _ = ln.Close() })
	go func() {
		conn, err := ln.Accept()
		if err != nil {
			return
		}
		defer conn.Close()
		_, _ = io.WriteString(conn, "220 mail.test\r\n")
		text := false
		for lines := bufio.NewScanner(conn); lines.Scan(); {
			switch {
			case text && lines.Text() == ".":
				_, _ = io.WriteString(conn, reply)
				return
			case text:
			case lines.Text() == "DATA":
				text = true
				_, _ = io.WriteString(conn, "354 go on\r\n")
			default:
				_, _ = io.WriteString(conn, "250 ok\r\n")
			}
		}
	}()
	return ln.Addr().String()
}

func TestSenderName(t *testing.T) {
	s := mailtest.New(t, mailtest.STARTTLS)
	for _, tc := range []struct{ from, site, want string }{
		{"Desk <a@example.org>", "Garden", "Desk"},
		{"a@example.org", "Garden", "Garden"},
		{"a@example.org", `The "Shed", <and> \ more`, `The "Shed", <and> \ more`},
		{"a@example.org", `Zoë's "Café"`, `Zoë's "Café"`},
		{"a@example.org", "", "example.org"},
	} {
		m, err := New(Config{
			URL:      address("smtp", mailtest.User, mailtest.Password, s.Addr),
			From:     tc.from,
			SiteName: func() string { return tc.site },
		})
		if err != nil {
			t.Fatal(err)
		}
		if err := m.Send(t.Context(), "ann@example.org", "A subject", "A text"); err != nil {
			t.Fatal(err)
		}

		got := s.Next()
		from, err := got.Header.AddressList("From")
		if err != nil || len(from) != 1 || from[0].Name != tc.want || got.From != "a@example.org" {
			t.Errorf("%+v: sent from %v (%s): %v", tc, from, got.From, err)
		}
	}
}
