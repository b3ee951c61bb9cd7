package node

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"strings"
	"sync"

	"ticketing/actors/control"
	"ticketing/actors/users"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/gateway"
	"ticketing/gateway/account"
	"ticketing/internal/delivery/mail"
	"ticketing/internal/pemfile"
)

// onceOperator is the marker in the control service that records that the cluster has ever had an operator.
const onceOperator = "operator"

// firstOperator creates the operator from the config, unless the cluster has ever had one. If the email address belongs
// to an ordinary account, that account is not promoted, because it may be someone else's. The setup link stays
// available instead.
func (n *Node) firstOperator(ctx context.Context) error {
	if n.cfg.OperatorEmail == "" {
		return nil
	}
	err := n.control.Once(ctx, onceOperator, func(ctx context.Context) error {
		_, taken := n.CreateUser(ctx, n.cfg.OperatorEmail, "Operator", n.cfg.OperatorPassword, domain.RoleOperator)
		if domain.KindOf(taken) != domain.Conflict {
			return taken
		}
		made, err := n.operates(ctx, n.cfg.OperatorEmail)
		if err != nil || made { // created before a crash, or by another node
			return err
		}
		return taken
	})
	if domain.KindOf(err) == domain.Conflict {
		n.log.Error("operator.email belongs to an existing account that is not an operator; create the first operator " +
			"with the setup link that the server prints, using another email address")
		return nil
	}
	return err
}

// operates reports whether the account with an email address is an operator.
func (n *Node) operates(ctx context.Context, email string) (bool, error) {
	email, err := gateway.NormalizeEmail(email)
	if err != nil {
		return false, err
	}
	c, err := n.users.Credentials(ctx, email)
	return c.User.Roles.Has(domain.RoleOperator), err
}

// CreateUser creates an account with a password, roles and a verified email address, without signing it in. It returns
// the same errors as sign-up.
func (n *Node) CreateUser(ctx context.Context, email, name, password string, roles domain.Roles) (domain.User, error) {
	email, err := gateway.NormalizeEmail(email)
	if err != nil {
		return domain.User{}, err
	}
	if err := gateway.CheckPassword(password, email, n.cfg.PasswordMin); err != nil {
		return domain.User{}, err
	}
	id, err := n.users.UserID(ctx, email, n.opts.Now())
	if err != nil {
		return domain.User{}, err
	}
	hash := account.HashPasswordWith(password, n.opts.PasswordMemory)
	return n.users.SignUp(ctx, domain.SignUp{
		ID:           id,
		Email:        email,
		Name:         name,
		PasswordHash: hash,
		Roles:        roles | domain.RoleUser,
		Verified:     true,
	})
}

// OperatorExists records that the cluster has an operator, so that no setup link is printed again.
func (n *Node) OperatorExists(ctx context.Context) error {
	return n.control.Once(ctx, onceOperator, func(context.Context) error { return nil })
}

// SetupLink returns the secret URL at which the first operator is created, or "" if an operator exists. It waits until
// that is known, which requires a quorum. listening is the base URL to use if public.url is not set, such as
// http://127.0.0.1:8080.
func (n *Node) SetupLink(ctx context.Context, listening string) string {
	select {
	case <-n.setup.known:
	case <-ctx.Done():
	}
	token := n.setup.printable()
	if token == "" {
		return ""
	}
	if n.cfg.PublicURL != "" {
		listening = n.cfg.PublicURL
	}
	return strings.TrimRight(listening, "/") + gateway.SetupPath + "?token=" + token
}

// setup implements gateway.Setup. Its token is only in memory, so every start has a new one.
type setup struct {
	control control.Client
	users   users.Client
	known   chan struct{} // closed when prepare has succeeded

	mu    sync.Mutex // held throughout Claim, so that only one of two concurrent claims succeeds
	token string     // empty if an operator exists, or before prepare
}

var _ gateway.Setup = (*setup)(nil)

// prepare generates a token if the cluster has never had an operator.
func (s *setup) prepare(ctx context.Context) error {
	exists, err := s.control.Done(ctx, onceOperator)
	if err != nil {
		return err
	}
	defer close(s.known)
	if exists {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.token = rand.Text() + rand.Text() // 2 × 26 characters of 5 bits each
	return nil
}

func (s *setup) printable() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.token
}

// Open implements gateway.Setup.
func (s *setup) Open(token string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.fits(token)
}

// fits compares a token in constant time. s.mu must be held.
func (s *setup) fits(token string) bool {
	a := sha256.Sum256([]byte(token))
	b := sha256.Sum256([]byte(s.token))
	return s.token != "" && subtle.ConstantTimeCompare(a[:], b[:]) == 1
}

// Claim implements gateway.Setup.
func (s *setup) Claim(ctx context.Context, token string, c domain.SignUp) (u domain.User, err error) {
	const op = "node.Claim"
	s.mu.Lock()
	defer s.mu.Unlock()
	closed := domain.Errorf(domain.Forbidden, "An operator already exists.")
	if !s.fits(token) {
		return u, domain.Wrap(op, closed)
	}
	made := false
	err = s.control.Once(ctx, onceOperator, func(ctx context.Context) error {
		u, err = s.users.SignUp(ctx, c)
		made = err == nil
		return err
	})
	switch {
	case err != nil:
		return u, domain.Wrap(op, err)
	case !made: // claimed on another node
		err = domain.Wrap(op, closed)
	}
	s.token = ""
	return u, err
}

// newMailer returns nil if the config names no mail server. siteName may be nil.
func newMailer(c config.Config, siteName func() string) (gateway.Mailer, error) {
	if c.SMTPURL == "" {
		return nil, nil
	}
	cfg := mail.Config{URL: c.SMTPURL, From: c.SMTPFrom, SiteName: siteName}
	if c.SMTPCA != "" {
		text, err := pemfile.Read(c.SMTPCA)
		if err != nil {
			return nil, fmt.Errorf("smtp.ca: %w", err)
		}
		cfg.TLS = &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: x509.NewCertPool()}
		if !cfg.TLS.RootCAs.AppendCertsFromPEM(text) {
			return nil, fmt.Errorf("smtp.ca: %s contains no certificate", c.SMTPCA)
		}
	}
	return mail.New(cfg)
}
