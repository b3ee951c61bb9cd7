// Package mail sends email over SMTP. It requires TLS unless the server is on the local machine, because the emails
// contain links that grant access to accounts.
package mail

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/mail"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
	"unicode"

	smtp "github.com/wneessen/go-mail"

	"ticketing/domain"
)

// timeout is the time limit for one step of an SMTP session.
const timeout = 15 * time.Second

// Config configures a Mailer.
type Config struct {
	// URL is smtp://user:password@host:587 for STARTTLS, or smtps://user:password@host:465 for implicit TLS. The
	// credentials and the port are optional. STARTTLS is optional for a server on this machine.
	URL string
	// From is the sender, such as "Ticketing <noreply@example.org>".
	From string
	// SiteName, if set, returns the sender's name for a From without one. The last resort is the domain of From.
	SiteName func() string
	// TLS, if set, replaces the system's certificates. Without it, the certificate of a server on loopback is not
	// verified: stock local servers have a self-signed one, and the connection never leaves the machine.
	TLS *tls.Config
}

// Mailer sends email. It is safe for concurrent use.
type Mailer struct {
	host     string
	from     *mail.Address
	domain   string        // of from
	siteName func() string // may be nil
	implicit bool
	options  []smtp.Option
	// loginSlot is held during a login. It is nil without credentials.
	loginSlot chan struct{}

	sent, failed atomic.Uint64
	refusals     refusalHistory
	relays       relayHistory
	observer     Observer // may be nil
}

// New validates the configuration and returns a Mailer. It does not connect.
func New(c Config) (*Mailer, error) {
	u, err := url.Parse(c.URL)
	if err != nil || (u.Scheme != "smtp" && u.Scheme != "smtps") || u.Hostname() == "" || strings.Trim(u.Path, "/") != "" || u.RawQuery != "" {
		return nil, errors.New("mail: expected a URL such as smtp://user:password@host:587 or " +
			"smtps://user:password@host:465") // never quote the URL, which may contain a password
	}
	m := &Mailer{host: u.Hostname(), implicit: u.Scheme == "smtps", siteName: c.SiteName}
	if m.from, err = mail.ParseAddress(c.From); err != nil {
		return nil, fmt.Errorf("mail: %q is not a valid sender, such as \"Ticketing <noreply@example.org>\"", c.From)
	}
	m.domain = domainOf(m.from.Address)
	port := 587
	if m.implicit {
		port = 465
	}
	if p := u.Port(); p != "" {
		if port, err = strconv.Atoi(p); err != nil || port < 1 || port > 65535 {
			return nil, fmt.Errorf("mail: %q is not a valid port", p)
		}
	}
	// Greet with the sender's domain. Many servers reject an unqualified host name, such as a container's.
	m.options = append(m.options, smtp.WithPort(port), smtp.WithTimeout(timeout), smtp.WithoutNoop(), smtp.WithHELO(m.domain))
	m.options = append(m.options, m.securityOptions(c.TLS, u.User)...)
	if u.User != nil {
		m.loginSlot = make(chan struct{}, 1)
	}
	return m, nil
}

// securityOptions chooses TLS and authentication. Only a server on loopback may do without TLS, even for a password.
func (m *Mailer) securityOptions(trust *tls.Config, user *url.Userinfo) []smtp.Option {
	local := strings.EqualFold(m.host, "localhost") || net.ParseIP(m.host).IsLoopback()
	tc := &tls.Config{MinVersion: tls.VersionTLS12, InsecureSkipVerify: local}
	if trust != nil {
		tc = trust.Clone()
	}
	tc.ServerName = m.host
	transport := smtp.WithTLSPolicy(smtp.TLSMandatory)
	auth := smtp.WithSMTPAuth(smtp.SMTPAuthAutoDiscover)
	if local {
		transport = smtp.WithTLSPolicy(smtp.TLSOpportunistic)
		// Automatic discovery never picks PLAIN or LOGIN without TLS. It still applies if none of these is offered.
		auth = smtp.WithOpportunisticSMTPAuth(smtp.SMTPAuthSCRAMSHA256, smtp.SMTPAuthSCRAMSHA1,
			smtp.SMTPAuthPlainNoEnc, smtp.SMTPAuthLoginNoEnc)
	}
	if m.implicit {
		transport = smtp.WithSSL()
	}
	options := []smtp.Option{smtp.WithTLSConfig(tc), transport}
	if user != nil {
		password, _ := user.Password()
		options = append(options, auth, smtp.WithUsername(user.Username()), smtp.WithPassword(password))
	}
	return options
}

// Deliveries counts the attempts to hand an email to the server since the Mailer was created. Each retry counts.
func (m *Mailer) Deliveries() (sent, failed uint64) { return m.sent.Load(), m.failed.Load() }

// Send submits a plain text email to the server. Only errors of kind Unavailable should be retried.
func (m *Mailer) Send(ctx context.Context, to, subject, text string) error {
	return m.SendOnce(ctx, to, subject, text, func() error { return nil })
}

// SendOnce is like Send, but calls begin after connecting. If begin fails, nothing is sent and its error is returned
// unchanged. If the server receives the whole message but does not acknowledge it, the error is not Unavailable,
// because the email may still be delivered.
func (m *Mailer) SendOnce(ctx context.Context, to, subject, text string, begin func() error) error {
	return m.SendMessage(ctx, domain.EmailMessage{To: to, Subject: subject, Text: text}, begin)
}

// SendMessage is SendOnce with optional headers for threading and unsubscribing.
func (m *Mailer) SendMessage(ctx context.Context, email domain.EmailMessage, begin func() error) error {
	const op = "mail.Send"
	msg, err := m.message(email)
	if err != nil {
		return domain.Wrap(op, err)
	}
	client, err := m.newClient()
	if err != nil {
		return domain.Wrap(op, err)
	}

	policy := obeyPause
	if email.Test {
		policy = ignorePause
	}
	fault := &domain.Error{
		Kind: domain.Unavailable,
		Op:   op,
		Msg:  "The email could not be delivered to the SMTP server.",
	}
	session, err := m.connect(ctx, client, policy)
	if err != nil {
		m.failed.Add(1)
		fault.Err = err
		return fault
	}
	defer client.CloseWithSMTPClient(session) // an error on close does not affect delivery

	if err := begin(); err != nil {
		return err
	}
	err = client.SendWithSMTPClient(session, msg)
	if err == nil || msg.IsDelivered() {
		m.recordSent(email.To)
		return nil
	}

	m.failed.Add(1)
	fault.Err = cause(err, email.To)
	outage, final := m.assess(email, err, fault.Err.Error())
	if outage && m.observer != nil && !errors.Is(ctx.Err(), context.Canceled) {
		m.observer.EmailFailed(fault.Err.Error(), false)
	}

	switch {
	case final:
		fault.Kind = domain.BadRequest
		fault.Msg = "The SMTP server rejected the email."
	case uncertain(err):
		fault.Kind = domain.Internal
		fault.Msg = "The SMTP server received the email but did not confirm that it was accepted."
	}
	return fault
}

func (m *Mailer) newClient() (*smtp.Client, error) {
	host := m.host
	if strings.Contains(host, ":") { // the library does not bracket IPv6 addresses
		host = "[" + host + "]"
	}
	return smtp.NewClient(host, m.options...)
}

// sender returns the From address, which always has a name.
func (m *Mailer) sender() *mail.Address {
	name := m.from.Name
	if name == "" && m.siteName != nil {
		name = m.siteName()
	}
	return &mail.Address{Name: cmp.Or(name, m.domain), Address: m.from.Address}
}

func (m *Mailer) message(email domain.EmailMessage) (*smtp.Msg, error) {
	msg := smtp.NewMsg(smtp.WithNoDefaultUserAgent())
	msg.FromMailAddress(m.sender())
	if err := msg.To(email.To); err != nil {
		return nil, err
	}
	// A mail client would decode what looks like an encoded word (RFC 2047) into text that no moderator has seen.
	msg.Subject(strings.ReplaceAll(email.Subject, "=?", "= ?"))
	msg.SetDate()
	msg.SetMessageIDWithValue(rand.Text() + "@" + m.domain) // does not reveal this machine's name
	msg.SetGenHeader("Auto-Submitted", "auto-generated")    // suppresses out-of-office replies
	if !email.Thread.IsZero() {
		root := "<thread-" + email.Thread.String() + "@" + m.domain + ">"
		msg.SetGenHeaderPreformatted(smtp.HeaderInReplyTo, root)
		msg.SetGenHeaderPreformatted(smtp.HeaderReferences, root)
	}
	if email.Unsubscribe != "" { // on one line, because some receivers cannot read a folded URL
		msg.SetGenHeaderPreformatted(smtp.HeaderListUnsubscribe, "<"+email.Unsubscribe+">")
		msg.SetGenHeaderPreformatted(smtp.HeaderListUnsubscribePost, "List-Unsubscribe=One-Click")
	}
	msg.SetBodyString(smtp.TypeTextPlain, email.Text)
	if email.HTML != "" {
		msg.AddAlternativeString(smtp.TypeTextHTML, email.HTML)
	}
	if logo := email.Logo; logo.Name != "" {
		return msg, msg.EmbedReader(logo.Name, strings.NewReader(logo.Content))
	}
	return msg, nil
}

// maxCause bounds the characters of a server's reply in the log.
const maxCause = 500

// cause returns the error, including the server's reply, as one line for the log. It hides the recipient, whom the
// library and many servers name, either in full or by the local part alone.
func cause(err error, to string) error {
	text, _, _ := strings.Cut(err.Error(), ", affected ") // the library appends recipients and the message ID
	local, domain, _ := strings.Cut(regexp.QuoteMeta(strings.ToValidUTF8(to, "")), "@")
	recipient := regexp.MustCompile(`(?i)(^|[^a-z0-9])` + local + `(@` + domain + `|\b)`)
	return oneLine(recipient.ReplaceAllString(text, "${1}[recipient]"))
}

// oneLine returns a server's reply as an error of one short, printable line.
func oneLine(text string) error {
	words := strings.FieldsFunc(text, func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) })
	return fmt.Errorf("%.*s", maxCause, strings.Join(words, " "))
}

// uncertain reports whether the server received the whole message but did not respond.
func uncertain(err error) bool {
	var sent *smtp.SendError
	return errors.As(err, &sent) && sent.Reason == smtp.ErrSMTPDataClose && sent.ErrorCode() == 0
}
