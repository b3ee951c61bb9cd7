package gateway

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/delivery/mail"
	"ticketing/test/testutil/mailtest"
)

// newMailSite is a site that sends mail to a real SMTP server.
func newMailSite(t *testing.T, change ...func(*edge.Config)) (*site, *mailtest.Server) {
	t.Helper()
	server := mailtest.New(t, mailtest.STARTTLS)
	mailer, err := mail.New(mail.Config{URL: "smtp://" + server.Addr, From: "Ticketing <noreply@example.org>", TLS: server.TLS})
	if err != nil {
		t.Fatal(err)
	}
	n := newNode(t)
	n.Mail = mailer
	change = append(change, func(c *edge.Config) { c.PublicURL = "https://tickets.example.org" })
	s := newSiteOf(t, n, change...)
	return s, server
}

// mailedToken returns the token of a mail's link.
func mailedToken(t *testing.T, m mailtest.Mail, path string) string {
	t.Helper()
	_, rest, ok := strings.Cut(m.Text, "https://tickets.example.org"+path+"?token=")
	if !ok {
		t.Fatalf("no link to %s in %q", path, m.Text)
	}
	token, _, _ := strings.Cut(rest, "\n")
	return token
}

func TestVerifyEmail(t *testing.T) {
	t.Parallel()
	s, mails := newMailSite(t)
	c := s.anonymous()
	if a := c.do("POST", "/api/users/signup", signUpAnn).want(201); a.json()["verified"] != false {
		t.Errorf("%s", a.Body)
	}
	first := mails.Next()
	if first.To != "ann@example.org" || first.Header.Get("Subject") != "Confirm your email address" {
		t.Errorf("%+v", first)
	}
	c.do("POST", "/api/users/verify", "").want(202)
	token := mailedToken(t, mails.Next(), "/verify")
	confirm := func(token string) response {
		return s.anonymous().do("POST", "/api/users/verify/confirm", `{"token":`+quote(token)+`}`)
	}
	confirm(mailedToken(t, first, "/verify")).want(400) // the second one took its place
	s.clock.advance(time.Second)
	if a := confirm(token).want(200); a.json()["verified"] != true {
		t.Errorf("%s", a.Body)
	}
	confirm(token).want(400)
	s.clock.advance(time.Second)
	if a := c.do("GET", "/api/users/me", "").want(200); a.json()["verified"] != true {
		t.Errorf("%s", a.Body)
	}
}

func TestResetPassword(t *testing.T) {
	t.Parallel()
	s, mails := newMailSite(t)
	c := s.anonymous()
	c.do("POST", "/api/users/signup", signUpAnn).want(201)
	mails.Next()
	known := s.anonymous().do("POST", "/api/users/reset", `{"email":"Ann@example.org"}`, "X-Request-Id", "12345678").want(202)
	unknown := s.anonymous().do("POST", "/api/users/reset", `{"email":"bob@example.org"}`, "X-Request-Id", "12345678").want(202)
	if string(known.Body) != string(unknown.Body) {
		t.Errorf("%s\n%s", known.Body, unknown.Body)
	}
	token := mailedToken(t, mails.Next(), "/reset")
	confirm := func(token, password string) response {
		return s.anonymous().do("POST", "/api/users/reset/confirm", `{"token":`+quote(token)+`,"password":`+quote(password)+`}`)
	}
	confirm(token, "short").want(400)
	confirm(token, "ann@example.org").want(400) // what anybody would try
	forged := token[:40] + map[bool]string{true: "B", false: "A"}[token[40] == 'A'] + token[41:]
	if a := confirm(forged, "ann@example.org").want(400); !strings.Contains(string(a.Body), `"field":"token"`) {
		t.Errorf("a stranger learns whose account it is: %s", a.Body)
	}
	for _, bad := range []string{"", "x", token[:len(token)-1], token + "A", strings.Repeat("z", len(token)), strings.Repeat("a", 50_000), "_" + token[1:]} {
		confirm(bad, "another long one").want(400)
	}
	s.clock.advance(time.Second)
	if a := confirm(token, "another long one").want(200); a.Header.Get("Set-Cookie") != "" || a.json()["verified"] != true {
		t.Errorf("%v %s", a.Header, a.Body)
	}
	c.do("GET", "/api/users/me", "").want(401)
	s.anonymous().do("POST", "/api/users/signin", signInAnn).want(401)
	confirm(token, "a third long one").want(400) // once
	s.clock.advance(time.Hour)
	s.anonymous().do("POST", "/api/users/signin", `{"email":"ann@example.org","password":"another long one"}`).want(200)
	told := map[string]bool{mails.Next().Header.Get("Subject"): true, mails.Next().Header.Get("Subject"): true}
	if !told["Your password was changed"] || !told["New sign-in to your account"] {
		t.Errorf("she is told %v", told)
	}

	s.anonymous().do("POST", "/api/users/reset", `{"email":"ann@example.org"}`).want(202)
	late := mailedToken(t, mails.Next(), "/reset")
	s.clock.advance(domain.ResetLife)
	confirm(late, "a third long one").want(400)
	if mails.Waiting() != 0 {
		t.Error("somebody else got mail")
	}
	if log := s.logs.String(); strings.Contains(log, token) || strings.Contains(log, "bob@") || !strings.Contains(log, `"event":"password reset"`) {
		t.Errorf("%s", log)
	}
	s.anonymous().do("POST", "/api/users/reset", `{"email":"nonsense"}`).want(400)
}

// Without a mail system a reset answers the same; the log says so once, and never shows a link unless Dev is set.
func TestResetWithoutMail(t *testing.T) {
	t.Parallel()
	s := newSite(t, func(c *edge.Config) { c.Dev, c.Hosts = false, []string{"127.0.0.1"} })
	for range 3 {
		s.anonymous().do("POST", "/api/users/reset", `{"email":"ann@example.org"}`).want(202)
	}
	if n := strings.Count(s.logs.String(), "smtp.url is not set"); n != 1 {
		t.Errorf("%d warnings", n)
	}

	d := newSite(t)
	d.anonymous().do("POST", "/api/users/signup", signUpAnn).want(201)
	d.eventually("the link is in the log", func() bool {
		return strings.Contains(d.logs.String(), "http://"+d.addr+"/verify"+"?token=")
	})
}

func TestStrictSignUp(t *testing.T) {
	t.Parallel()
	s, mails := newMailSite(t, func(c *edge.Config) { c.SignUpStrict = true })
	ask := func() response {
		return s.anonymous().do("POST", "/api/users/signup", signUpAnn, "X-Request-Id", "12345678").want(202)
	}
	first := ask()
	welcome := mails.Next()
	second := ask()
	if string(first.Body) != string(second.Body) || first.Header.Get("Set-Cookie") != "" || len(first.Header) != len(second.Header) {
		t.Errorf("%s %v\n%s %v", first.Body, first.Header, second.Body, second.Header)
	}
	if notice := mails.Next(); notice.Header.Get("Subject") != "You already have an account" ||
		!strings.Contains(notice.Text, "https://tickets.example.org/reset\n") {
		t.Errorf("%+v", notice)
	}
	// Signing in tells no more than signing up, until the address is confirmed.
	a := s.anonymous().do("POST", "/api/users/signin", signInAnn, "X-Request-Id", "12345678").want(401)
	b := s.anonymous().do("POST", "/api/users/signin", strings.ReplaceAll(signInAnn, "ann", "bob"), "X-Request-Id", "12345678").want(401)
	if string(a.Body) != string(b.Body) {
		t.Errorf("%s\n%s", a.Body, b.Body)
	}
	s.anonymous().do("POST", "/api/users/verify/confirm", `{"token":`+quote(mailedToken(t, welcome, "/verify"))+`}`).want(200)
	s.anonymous().do("POST", "/api/users/signin", signInAnn).want(200)
}

// countedProofs counts the different tokens that are created for emails.
type countedProofs struct {
	domain.UserService
	started atomic.Int64
	seen    sync.Map // token hashes
}

func (u *countedProofs) StartProof(ctx context.Context, c domain.StartProof) (domain.User, error) {
	if _, again := u.seen.LoadOrStore(string(c.Token), true); !again {
		u.started.Add(1)
	}
	return u.UserService.StartProof(ctx, c)
}

// A mail server that is away for a while loses nothing; one that says no for good is not asked again.
func TestMailIsTriedAgain(t *testing.T) {
	t.Parallel()
	s, mails := newMailSite(t)
	proofs := &countedProofs{UserService: s.node.Users}
	s.g.edge.Services.Users = proofs
	s.g.account.Outbox.Delays = make([]time.Duration, 3) // the clock stands still
	mails.Fail("ann@example.org", 450, 451)
	s.anonymous().do("POST", "/api/users/signup", signUpAnn).want(201)
	token := mailedToken(t, mails.Next(), "/verify")
	// Every attempt has the same token, so an email that was taken for lost works too.
	if n := proofs.started.Load(); n != 1 {
		t.Errorf("%d tokens were made", n)
	}
	s.anonymous().do("POST", "/api/users/verify/confirm", `{"token":`+quote(token)+`}`).want(200)
	mails.Fail("ann@example.org", 550)
	s.anonymous().do("POST", "/api/users/reset", `{"email":"ann@example.org"}`).want(202)
	s.eventually("the loss is in the log", func() bool { return strings.Contains(s.logs.String(), "email dropped") })
	mails.Fail("ann@example.org", 450, 450, 450, 450)
	s.anonymous().do("POST", "/api/users/reset", `{"email":"ann@example.org"}`).want(202)
	s.eventually("so is the second", func() bool { return strings.Count(s.logs.String(), "email dropped") == 2 })
	s.eventually("nothing is kept of what is sent or lost", func() bool { return len(s.node.queuedEmails()) == 0 })
	if mails.Waiting() != 0 {
		t.Error("a mail arrived")
	}
	if log := s.logs.String(); strings.Contains(log, "ann@example.org") {
		t.Errorf("an address is in the log: %s", log)
	}
}
