package accounts_test

import (
	"crypto/tls"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/node"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// importReader imports an author, and returns their ID.
func importReader(s *testserver.Site, name, email string) domain.ID {
	record := api.Record{
		Type:  "user",
		ID:    domain.NewID(1, s.Now(), domain.Hash64([]byte(name))),
		Name:  name,
		Email: email,
	}
	return must(s.Operator.ImportRecords(s.Ctx, domain.ID{}, []api.Record{record}))[0].ID
}

func TestUnclaimedAccountsReserveNoName(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	app := s.App("Garden Club")
	widget := s.Embed("", domain.GuestsAllowed)

	importReader(s, "Regular Reader", "reader@example.org")
	importReader(s, "Robin", "robin@example.org")
	kim := importReader(s, "Kim", "")
	for _, name := range []string{"Regular Reader", "robin", "Kim"} {
		widget.Exchange("guestName", name).Want(200)
	}

	// Kim keeps the placeholder address after claiming the account.
	confirmReset(s, operatorResetToken(s, kim), testserver.Password).Want(200)
	s.SignIn(s.Assertion(app, "7", map[string]any{"name": "Sasha"}))
	s.DoJSON(s.Operator.Token(), "POST", "/api/keys", map[string]any{"name": "Herald", "scopes": []string{"read"}}).
		Want(201)
	for _, name := range []string{"Kim", "Sasha", "Herald"} {
		widget.Exchange("guestName", name).Want(400, "mistaken for a member")
	}
}

func TestSigningUpClaimsAnImportedAccount(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	app := s.App("Garden Club")

	for mode, status := range map[domain.SignUpMode]int{
		domain.SignUpsOpen:       202,
		domain.SignUpsApproval:   202,
		domain.SignUpsInvitation: 403,
		domain.SignUpsClosed:     403,
	} {
		setSignUpMode(s, mode)
		email := string(mode) + "@example.org"
		id := importReader(s, "Reader "+string(mode), email)
		typed := credentials(strings.ToUpper(email), testserver.Password)
		s.DoJSON("", "POST", "/api/users/signup", typed).Want(status)
		s.DoJSON("", "POST", "/api/token", typed).Want(401)
		if mode.Restricted() {
			s.Get("", "/signup").Want(200, "Claim your account")
			s.Get("", "/login").Want(200, "Claim your account")
		}

		confirmReset(s, s.EmailedToken(email, "/reset"), newPassword).Want(200)
		s.DoJSON("", "POST", "/api/token", typed).Want(401)
		assert.Equal(t, "the account", s.SignIn(credentials(email, newPassword)).ID, id)

		u := must(s.Node.Services().Users.User(s.Ctx, id))
		assert.Equal(t, "replies are emailed", u.Emails.Enabled()&domain.EmailReplies != 0, true)
	}

	setSignUpMode(s, domain.SignUpsOpen)
	s.SignIn(s.Assertion(app, "7", map[string]any{"email": "sso@example.org", "email_verified": true}))
	for _, email := range []string{"open@example.org", "sso@example.org"} {
		s.DoJSON("", "POST", "/api/users/signup", credentials(email, testserver.Password)).Want(400, "already in use")
	}
}

func TestClaimingReturnsToTheWidget(t *testing.T) {
	t.Parallel()
	for _, strict := range []bool{false, true} {
		s := testserver.Start(t, testserver.WithEmail(),
			testserver.WithConfig(func(c *config.Config) { c.SignUpStrict = strict }))
		importReader(s, "Robin", "robin@example.org")
		b := s.Embed("", domain.GuestsAllowed)
		b.Open(b.Origin + "/article")
		b.Submit(b.Get("/signup?next=/embed/authorize"), "/signup",
			url.Values{"email": {"robin@example.org"}, "password": {testserver.Password}}).Want(200, "Check your email")

		page := b.Get("/reset?token="+s.EmailedToken("robin@example.org", "/reset")).Want(200, "Claim your account")
		page = b.Submit(page, "/reset", url.Values{"password": {newPassword}}).Want(200, "Sign in to comment on")
		page = enterPassword(b, page, "robin@example.org", newPassword)
		b.Tokens("code", browser.Code(b.Submit(page, "/embed/authorize", url.Values{"allow": {"1"}})))
	}
}

// A development server logs its links, so only a production server lacks email.
func TestClaimingWithoutEmail(t *testing.T) {
	t.Parallel()
	ln := must(net.Listen("tcp", "127.0.0.1:0"))

	cfg := config.Default()
	cfg.Data = t.TempDir()
	cfg.Shards = 1
	cfg.Dev = true
	opts := node.Options{Log: slog.New(slog.DiscardHandler), Fatal: func(err error) { t.Error(err) }, Now: time.Now}
	testserver.Tune(&opts)

	const email = "robin@example.org"
	n := must(node.Open(t.Context(), cfg, opts))
	users := n.Services().Users
	must(users.SignUp(t.Context(), domain.SignUp{
		ID:       must(users.UserID(t.Context(), email, time.Now())),
		Email:    email,
		Name:     "Robin",
		Existing: true,
	}))
	must(0, n.Close(t.Context()))

	cfg.Dev = false
	cfg.Hosts = []string{"localhost", ln.Addr().String()}
	n = must(node.Open(t.Context(), cfg, opts))
	served := make(chan error, 1)
	go func() { served <- n.Serve(ln) }()
	defer func() {
		must(0, n.Close(t.Context()))
		must(0, <-served)
	}()

	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true}
	browser.Send(t, &http.Client{Transport: transport}, "POST", "https://"+ln.Addr().String()+"/api/users/signup",
		`{"email":"`+email+`","password":"`+testserver.Password+`"}`, "Content-Type", "application/json").
		Want(400, "ask the site operator")
}

// importCommenter imports an author with one comment, and returns their address.
func importCommenter(s *testserver.Site, name, status string) string {
	email := name + "@example.org"
	must(s.Operator.Import(s.Ctx, []client.Row{
		{Type: "user", Key: "owner", Name: "Blogger"},
		{Type: "post", Key: "post", Author: "owner", Title: "Gardens", Body: "About gardens.", Status: "approved"},
		{Type: "user", Key: name, Name: name, Email: email},
		{Type: "comment", Key: name, Post: "post", Author: name, Text: "Hello from " + name, Status: status},
	}))
	return email
}

func TestClaimingOnARestrictedSiteNeedsPublishedContent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	spammer := importCommenter(s, "sam", "rejected")
	regular := importCommenter(s, "robin", "approved")

	setSignUpMode(s, domain.SignUpsClosed)
	s.DoJSON("", "POST", "/api/users/reset", map[string]any{"email": spammer}).Want(202)
	s.DoJSON("", "POST", "/api/users/reset", map[string]any{"email": regular}).Want(202)
	others := awaitEmail(s, regular, "/reset?token=")

	setSignUpMode(s, domain.SignUpsApproval)
	typed := credentials(importCommenter(s, "kim", "held"), testserver.Password)
	s.DoJSON("", "POST", "/api/users/signup", typed).Want(400, "ask the site operator")

	setSignUpMode(s, domain.SignUpsOpen)
	s.DoJSON("", "POST", "/api/users/signup", typed).Want(202)
	others = append(others, awaitEmail(s, "kim@example.org", "/reset?token=")...)
	for _, m := range others {
		assert.Equal(t, "the spammer got a link", m.To == spammer, false)
	}
}

func TestChangingToAnImportedAddressExplainsTheClaim(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	importReader(s, "Robin", "robin@example.org")
	change := credentials("robin@example.org", testserver.Password)
	robin := s.MemberWithEmail("", "robin@example.net")
	s.DoJSON(robin.Token(), "POST", "/api/users/me/email", change).Want(400, "To claim it, sign out")
}

func invitedSignUp(email, invitation string) map[string]any {
	return map[string]any{"email": email, "password": testserver.Password, "invitation": invitation}
}

func TestInvitationLeadsToTheClaimEmail(t *testing.T) {
	t.Parallel()
	for _, strict := range []bool{false, true} {
		s := testserver.Start(t, testserver.WithEmail(),
			testserver.WithConfig(func(cfg *config.Config) { cfg.SignUpStrict = strict }))
		kim := importCommenter(s, "kim", "held")
		sam := importCommenter(s, "sam", "rejected")
		setSignUpMode(s, domain.SignUpsInvitation)
		link := must(s.Operator.CreateInvitation(s.Ctx, client.NewInvitation{MaxUses: new(1)})).URL

		s.DoJSON("", "POST", "/api/users/signup", invitedSignUp(kim, link)).Want(202)
		confirmReset(s, s.EmailedToken(kim, "/reset"), testserver.Password).Want(200)
		s.DoJSON("", "POST", "/api/users/signup", invitedSignUp(sam, link)).Want(403, "no longer valid")
	}
}
