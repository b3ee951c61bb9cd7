// Package mailtest runs an SMTP server for tests and records the messages that it receives.
package mailtest

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"io"
	"math/big"
	"net"
	"net/mail"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"mime"
	"mime/multipart"
	"mime/quotedprintable"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"
)

// The credentials that the server accepts.
const (
	User     = "mailer"
	Password = "mail secret"
)

// Mail is a received email.
type Mail struct {
	From, To string // of the envelope
	Header   mail.Header
	Text     string            // decoded
	HTML     string            // likewise; empty if the email has no such part
	Inline   map[string][]byte // the embedded files, by Content-ID
	TLS      bool              // whether it arrived over TLS
	User     string            // the authenticated user
}

// Server is a running SMTP server. Its fields may be set before the first email is sent.
type Server struct {
	Addr string      // host:port
	TLS  *tls.Config // for clients: trusts the server
	CA   []byte      // the server's self-signed certificate, in PEM

	t    testing.TB
	smtp *smtp.Server
	mu   sync.Mutex
	// fail has the errors for the next attempts to reach each address.
	fail  map[string][]error
	mails chan Mail
	// Mechanism is the only SASL mechanism that the server offers: PLAIN, the default, or LOGIN.
	Mechanism string

	revoked      atomic.Bool
	failedLogins atomic.Int32
}

// Mode selects the server's transport encryption.
type Mode int

const (
	STARTTLS Mode = iota
	TLS           // implicit TLS
	Plain         // no encryption
)

// New starts a server on loopback, which stops with the test.
func New(t testing.TB, mode Mode) *Server {
	t.Helper()
	return NewAt(t, mode, "127.0.0.1:0")
}

// NewAt is [New] for an address in the form host:port. The server's certificate also names that host.
func NewAt(t testing.TB, mode Mode, address string) *Server {
	t.Helper()
	ln, err := net.Listen("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	host, _, _ := net.SplitHostPort(address) // Listen has accepted it
	return NewOn(t, mode, ln, host)
}

// NewOn is [New] for a listener, which it closes. The server's certificate also names the host.
func NewOn(t testing.TB, mode Mode, ln net.Listener, host string) *Server {
	t.Helper()
	cert, pool := certificate(t, host)
	s := &Server{
		t:         t,
		Addr:      ln.Addr().String(),
		TLS:       &tls.Config{RootCAs: pool},
		mails:     make(chan Mail, 1024),
		Mechanism: sasl.Plain,
		fail:      map[string][]error{},
	}
	s.CA = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert.Certificate[0]})
	s.smtp = smtp.NewServer(s)
	s.smtp.Domain = "mail.test"
	s.smtp.ReadTimeout = 10 * time.Second
	s.smtp.WriteTimeout = 10 * time.Second
	s.smtp.ErrorLog = discard{}
	s.smtp.AllowInsecureAuth = mode == Plain
	if mode != Plain {
		s.smtp.TLSConfig = &tls.Config{Certificates: []tls.Certificate{cert}}
	}
	if mode == TLS {
		ln = tls.NewListener(ln, s.smtp.TLSConfig)
	}
	done := make(chan struct{})
	go func() { defer close(done); _ = s.smtp.Serve(ln) }()
	t.Cleanup(func() { _ = s.smtp.Close(); <-done })
	return s
}

// Stop makes the server refuse connections.
func (s *Server) Stop() { _ = s.smtp.Close() }

// Fail makes the server answer the next emails to an address with these SMTP codes, such as 450 or 550. Emails to other
// addresses, such as alerts that are sent in the background, do not use them up.
func (s *Server) Fail(to string, codes ...int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range codes {
		s.fail[to] = append(s.fail[to],
			&smtp.SMTPError{Code: c, EnhancedCode: smtp.EnhancedCode{c / 100, 2, 0}, Message: "not now"})
	}
}

// RefuseLogins makes the server refuse the correct password, or accept it again.
func (s *Server) RefuseLogins(refuse bool) { s.revoked.Store(refuse) }

// FailedLogins returns the number of logins that the server has refused.
func (s *Server) FailedLogins() int { return int(s.failedLogins.Load()) }

// Next waits for the next email.
func (s *Server) Next() Mail {
	s.t.Helper()
	select {
	case m := <-s.mails:
		return m
	case <-time.After(2 * time.Minute):
		s.t.Fatal("no mail arrives")
		return Mail{}
	}
}

// Waiting returns the number of received emails that Next has not returned yet.
func (s *Server) Waiting() int { return len(s.mails) }

// NewSession implements smtp.Backend.
func (s *Server) NewSession(c *smtp.Conn) (smtp.Session, error) {
	return &session{server: s, conn: c}, nil
}

type session struct {
	server *Server
	conn   *smtp.Conn
	mail   Mail
}

func (s *session) AuthMechanisms() []string { return []string{s.server.Mechanism} }

func (s *session) Auth(mechanism string) (sasl.Server, error) {
	if mechanism == sasl.Login {
		return &login{session: s}, nil
	}
	return sasl.NewPlainServer(func(_, user, password string) error { return s.authenticate(user, password) }), nil
}

func (s *session) authenticate(user, password string) error {
	if user != User || password != Password || s.server.revoked.Load() {
		s.server.failedLogins.Add(1)
		return smtp.ErrAuthFailed
	}
	s.mail.User = user
	return nil
}

// login is the server side of the LOGIN mechanism, which go-sasl does not have.
type login struct {
	session *session
	user    string
}

func (l *login) Next(response []byte) (challenge []byte, done bool, err error) {
	switch {
	case response == nil:
		return []byte("Username:"), false, nil
	case l.user == "":
		l.user = string(response)
		return []byte("Password:"), false, nil
	}
	return nil, true, l.session.authenticate(l.user, string(response))
}

func (s *session) Mail(from string, _ *smtp.MailOptions) error {
	s.mail.From = from
	return nil
}

func (s *session) Rcpt(to string, _ *smtp.RcptOptions) error {
	s.server.mu.Lock()
	defer s.server.mu.Unlock()
	if failures := s.server.fail[to]; len(failures) > 0 {
		s.server.fail[to] = failures[1:]
		return failures[0]
	}
	s.mail.To = to
	return nil
}

func (s *session) Data(r io.Reader) error {
	raw, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	m, err := mail.ReadMessage(bytes.NewReader(raw))
	if err != nil {
		return err
	}
	if err := s.mail.readPart(m.Header.Get, m.Body); err != nil {
		return err
	}
	_, s.mail.TLS = s.conn.TLSConnectionState()
	s.mail.Header = m.Header
	s.server.mails <- s.mail
	return nil
}

// readPart decodes the text, the HTML and the embedded files in a MIME part.
func (m *Mail) readPart(header func(name string) string, body io.Reader) error {
	kind, params, _ := mime.ParseMediaType(header("Content-Type"))
	if strings.HasPrefix(kind, "multipart/") {
		return m.readParts(multipart.NewReader(body, params["boundary"]))
	}

	if id := header("Content-ID"); id != "" {
		if m.Inline == nil {
			m.Inline = map[string][]byte{}
		}
		file, err := io.ReadAll(base64.NewDecoder(base64.StdEncoding, body))
		m.Inline[strings.Trim(id, "<>")] = file
		return err
	}

	if header("Content-Transfer-Encoding") == "quoted-printable" {
		body = quotedprintable.NewReader(body)
	}
	raw, err := io.ReadAll(body)
	text := strings.ReplaceAll(string(raw), "\r\n", "\n")
	if kind == "text/html" {
		m.HTML = text
	} else {
		m.Text = text
	}
	return err
}

func (m *Mail) readParts(parts *multipart.Reader) error {
	for {
		part, err := parts.NextRawPart()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
		if err := m.readPart(part.Header.Get, part); err != nil {
			return err
		}
	}
}

func (s *session) Reset()        {}
func (s *session) Logout() error { return nil }

type discard struct{}

func (discard) Printf(string, ...any) {}
func (discard) Println(...any)        {}

// certificate returns a self-signed certificate for 127.0.0.1, localhost and host, and a pool that trusts it.
func certificate(t testing.TB, host string) (tls.Certificate, *x509.CertPool) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	c := &x509.Certificate{
		SerialNumber:          big.NewInt(1),
		NotBefore:             time.Now().Add(-time.Hour),
		NotAfter:              time.Now().Add(time.Hour),
		IPAddresses:           []net.IP{net.IPv4(127, 0, 0, 1)},
		DNSNames:              []string{"localhost"},
		IsCA:                  true,
		BasicConstraintsValid: true,
		KeyUsage:              x509.KeyUsageDigitalSignature | x509.KeyUsageCertSign,
	}
	if net.ParseIP(host) == nil {
		c.DNSNames = append(c.DNSNames, host)
	}
	der, err := x509.CreateCertificate(rand.Reader, c, c, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	parsed, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	pool := x509.NewCertPool()
	pool.AddCert(parsed)
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, pool
}
