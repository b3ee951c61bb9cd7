package setup

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	netmail "net/mail"
	"net/url"
	"os"
	"strings"

	"ticketing/config"
	"ticketing/internal/delivery/mail"
	"ticketing/internal/pemfile"
	"ticketing/internal/text/lists"
)

// WithoutMail says what a server loses if it has no mail server.
const WithoutMail = "Without email, members cannot reset their passwords,\n" +
	"and you get no email about held comments or legal notices."

// mailAnswers are the answers about the mail server. After a failed check, they are the defaults of the next try.
type mailAnswers struct {
	server     *url.URL // nil for no email
	user, from string
	password   string
}

func (m mailAnswers) url() string {
	u := *m.server
	if m.user != "" {
		u.User = url.UserPassword(m.user, m.password)
	}
	return u.String()
}

func (s *setup) askMail(ctx context.Context) error {
	trust, err := s.readMailCA()
	if err != nil {
		return fmt.Errorf("--smtp.ca: %w", err)
	}

	var m mailAnswers
	givenPassword := os.Getenv("TICKETING_SMTP_PASSWORD")
	for {
		if err := s.askMailServer(&m); err != nil || m.server == nil {
			return err
		}
		if err := s.askMailAccount(&m, givenPassword); err != nil {
			return err
		}

		next, err := s.checkMail(ctx, m, trust)
		if err != nil || next == dropAnswers {
			return err
		}
		if next == keepAnswers {
			return s.change(func(c *config.Config) {
				c.SMTPURL = m.url()
				c.SMTPFrom = m.from
			})
		}

		s.flags.SMTPServer = ""
		s.flags.SMTPUser = ""
		s.flags.SMTPFrom = ""
		givenPassword = ""
	}
}

// readMailCA returns the TLS configuration that --smtp.ca stands for, or nil without that flag.
func (s *setup) readMailCA() (*tls.Config, error) {
	if s.flags.SMTPCA == "" {
		return nil, nil
	}
	path, err := absolutePath(s.flags.SMTPCA)
	if err != nil {
		return nil, err
	}
	text, err := pemfile.Read(path)
	if err != nil {
		return nil, err
	}

	trust := &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: x509.NewCertPool()}
	if !trust.RootCAs.AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("%s contains no certificate", path)
	}
	s.cfg.SMTPCA = path
	return trust, s.target.checkReadable(path)
}

func (s *setup) askMailServer(m *mailAnswers) error {
	fallback := none
	if m.server != nil {
		fallback = m.server.String()
	}

	return s.dialog.ask(question{
		source: "--smtp.server",
		given:  s.flags.SMTPServer,
		intro: "Which SMTP server sends the site's email? For example, smtp.example.org:587.\n" +
			"Enter none to skip this.\n" + WithoutMail,
		prompt:   "Mail server",
		fallback: fallback,
		required: true,
		accept: func(answer string) (err error) {
			m.server = nil
			if !isNo(answer) {
				m.server, err = parseMailServer(answer)
			}
			return err
		},
	})
}

// parseMailServer turns HOST, HOST:PORT or an SMTP URL into a URL with a port. Its errors never quote the text, which
// may contain a password.
func parseMailServer(text string) (*url.URL, error) {
	if strings.Contains(text, "@") {
		return nil, errors.New("enter only the server, such as smtp.example.org:587, without a user name or password")
	}

	scheme, address, hasScheme := strings.Cut(strings.ToLower(text), "://")
	if !hasScheme {
		address = scheme
		scheme = "smtp"
	}
	address, err := lists.Host(strings.TrimSuffix(address, "/"))
	if err != nil || (scheme != "smtp" && scheme != "smtps") {
		return nil, errors.New("expected a server such as smtp.example.org:587, or none")
	}

	host, port, err := net.SplitHostPort(address)
	if err != nil {
		host = address
		port = defaultMailPort(scheme, host)
	}
	if port == "465" { // reserved for implicit TLS by RFC 8314
		scheme = "smtps"
	}
	return &url.URL{Scheme: scheme, Host: net.JoinHostPort(host, port)}, nil
}

func defaultMailPort(scheme, host string) string {
	switch {
	case scheme == "smtps":
		return "465"
	case host == "localhost" || net.ParseIP(host).IsLoopback(): // a stock Postfix or Exim has no submission port
		return "25"
	}
	return "587"
}

func (s *setup) askMailAccount(m *mailAnswers, givenPassword string) error {
	err := s.dialog.ask(question{
		source:   "--smtp.user",
		given:    s.flags.SMTPUser,
		prompt:   "User name",
		fallback: cmp.Or(m.user, none),
		accept:   store(&m.user),
	})
	if err != nil {
		return err
	}
	if strings.EqualFold(m.user, none) {
		m.user = ""
	}
	if err := s.askMailPassword(m, givenPassword); err != nil {
		return err
	}

	sender := "noreply@" + s.site.Hostname()
	if _, err := netmail.ParseAddress(m.user); err == nil {
		sender = m.user
	}
	return s.dialog.ask(question{
		source:   "--smtp.from",
		given:    s.flags.SMTPFrom,
		prompt:   "Sender address",
		fallback: cmp.Or(m.from, sender),
		accept: func(answer string) error {
			if _, err := netmail.ParseAddress(answer); err != nil {
				return errors.New(`expected an address such as forum@example.org or "Forum <forum@example.org>"`)
			}
			m.from = answer
			return nil
		},
	})
}

func (s *setup) askMailPassword(m *mailAnswers, given string) (err error) {
	if m.user == "" && s.flags.PasswordStdin {
		return errors.New("--password-stdin requires --smtp.user")
	}
	if m.user == "" {
		return nil
	}

	accept := storeNonEmpty(&m.password)
	if s.flags.PasswordStdin {
		if err := s.console.ReadPassword(accept); err != nil {
			return fmt.Errorf("--password-stdin: %w", err)
		}
		return nil
	}
	return s.dialog.ask(question{
		source:   "--password-stdin or TICKETING_SMTP_PASSWORD",
		given:    given,
		prompt:   "Password",
		required: true,
		secret:   true,
		accept:   accept,
	})
}

func (s *setup) checkMail(ctx context.Context, m mailAnswers, trust *tls.Config) (checkOutcome, error) {
	mailer, err := mail.New(mail.Config{URL: m.url(), From: m.from, TLS: trust})
	if err != nil {
		return dropAnswers, err
	}
	return s.checkConnection(ctx, "the mail server "+m.server.Host, "Continue without email", mailer.Check)
}
