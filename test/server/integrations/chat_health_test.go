package integrations_test

import (
	"fmt"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/testserver"
)

// smtpLogin makes the server authenticate to its mail server. It must follow [testserver.WithEmail].
var smtpLogin = testserver.WithConfig(func(cfg *config.Config) {
	login := url.UserPassword(mailtest.User, mailtest.Password)
	cfg.SMTPURL = strings.Replace(cfg.SMTPURL, "//", "//"+login.String()+"@", 1)
})

func healthCheck(s *testserver.Site, name string) domain.HealthCheck {
	checks := must(s.Operator.Status(s.Ctx)).Checks
	return checks[slices.IndexFunc(checks, func(c domain.HealthCheck) bool { return c.Name == name })]
}

func wantHealth(s *testserver.Site, name string, state domain.HealthState, detail string) {
	s.T.Helper()
	if got := healthCheck(s, name); got.State != state || !strings.Contains(got.Detail, detail) {
		s.T.Fatalf("got %+v, want %s with %q", got, state, detail)
	}
}

func TestStoryOwnerHearsInTheChatThatEmailIsDown(t *testing.T) {
	t.Parallel()
	backups := t.TempDir()
	s := testserver.Start(t, testserver.WithEmail(), smtpLogin,
		testserver.WithConfig(func(cfg *config.Config) { cfg.BackupTo = backups }))
	chat := newChatService(t)
	must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{Format: "ntfy", URL: new(chat.url + "/forum")}))
	s.Until("the first backup is verified", func() bool { return healthCheck(s, "backup").State == domain.HealthOK })
	wantHealth(s, "backup", domain.HealthOK, backups)

	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	overview := b.Get("/admin").Want(200, "No email has been sent yet.", "The last backup was verified.",
		"1 of 8", "Send a test email to check that it works.")
	b.Submit(overview, "/admin", url.Values{}).Want(200, "The mail server accepted the test email.")
	if got := s.SMTP.Next(); got.To != testserver.OperatorEmail || got.Header.Get("Subject") != "Test email" {
		t.Fatalf("%+v", got)
	}
	b.Get("/admin").Want(200, "The mail server accepted the last email.", "2 of 8")

	s.SMTP.Stop()
	b.Submit(overview, "/admin", url.Values{}).Want(200, "The test email was not sent",
		"connection refused", "Needs attention", "The server cannot send email.", "1 of 8")
	b.Get("/site").Want(200, "The server cannot send email.")

	metrics := httptest.NewRecorder()
	s.Node.Metrics().ServeHTTP(metrics, httptest.NewRequest("GET", "/metrics", nil))
	assert.Contains(t, "the metrics", metrics.Body.String(),
		`failing{check="email"} 1`, `failing{check="backup"} 0`, "verified_timestamp_seconds 1")

	s.Until("the chat receives the alert", func() bool { return len(chat.received()) > 0 })
	if got := chat.received()[0]; !strings.Contains(got, "The server cannot send email. Check your mail server") ||
		!strings.HasSuffix(got, s.URL+"/admin") {
		t.Fatalf("the chat got %q", got)
	}
}

// awaitEmail skips emails until one contains a text.
func awaitEmail(s *testserver.Site, text string) mailtest.Mail {
	s.T.Helper()
	for {
		if m := s.SMTP.Next(); strings.Contains(m.Text, text) {
			return m
		}
	}
}

func TestOwnerHearsOfFailingBackupsDespiteADeadChat(t *testing.T) {
	t.Parallel()
	notADirectory := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(notADirectory, nil, 0o600); err != nil {
		t.Fatal(err)
	}

	s := testserver.Start(t, testserver.WithEmail(), smtpLogin,
		testserver.WithConfig(func(cfg *config.Config) { cfg.BackupTo = notADirectory }))
	chat := newChatService(t)
	chat.status.Store(404)
	must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{Format: "ntfy", URL: new(chat.url + "/forum")}))
	s.Until("the first backup fails", func() bool { return healthCheck(s, "backup").State == domain.HealthFailing })
	wantHealth(s, "backup", domain.HealthFailing, notADirectory+": not a directory")

	s.Advance(time.Minute)
	s.Until("the chat refuses the alert", func() bool {
		return healthCheck(s, "webhooks").State == domain.HealthFailing
	})
	s.Advance(time.Minute)
	if got := awaitEmail(s, "The last backup failed. Check that"); got.To != testserver.OperatorEmail {
		t.Fatalf("%+v", got)
	}

	if err := os.Remove(notADirectory); err != nil {
		t.Fatal(err)
	}

	s.Advance(4 * time.Minute)
	awaitEmail(s, "“backup” no longer fails. The last backup was verified.")
}

func TestEmailsOutlastARefusedLogin(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail(), smtpLogin)
	s.SMTP.RefuseLogins(true)
	names := []string{"Ada", "Bob", "Cleo"}

	for _, name := range names {
		body := fmt.Sprintf(`{"name":%q,"email":"%s@example.org","password":"seven quiet lanterns"}`, name, name)
		s.Do("", "POST", "/api/users/signup", body).Want(201)
	}

	s.Until("all emails wait for a retry", func() bool {
		queued := must(s.Node.Services().Users.Mails(s.Ctx, time.Now().Add(time.Hour)))
		return len(slices.DeleteFunc(queued, func(m domain.Mail) bool { return m.Tries == 0 })) == len(names)
	})
	if got := s.SMTP.FailedLogins(); got != 1 {
		t.Fatalf("%d failed logins", got)
	}

	s.SMTP.RefuseLogins(false)
	s.Advance(3 * 24 * time.Hour)
	s.RenewSessions()
	if got := must(s.Operator.SendTestEmail(s.Ctx)); !got.Accepted {
		t.Fatalf("%+v", got)
	}

	for range names {
		_, link, _ := strings.Cut(awaitEmail(s, "/verify?token=").Text, "?token=")
		s.Do("", "POST", "/api/users/verify/confirm", fmt.Sprintf(`{"token":%q}`, strings.Fields(link)[0])).Want(200)
	}
}

func TestUnknownRecipientIsNoEmailFailure(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail(), smtpLogin)
	must(s.Operator.SendTestEmail(s.Ctx))

	s.SMTP.Fail(testserver.OperatorEmail, 550)
	if got := must(s.Operator.SendTestEmail(s.Ctx)); got.Accepted || !strings.Contains(got.Error, "550") {
		t.Fatalf("%+v", got)
	}
	wantHealth(s, "email", domain.HealthOK, "")
}

func TestMisconfiguredProxyFailsItsCheck(t *testing.T) {
	t.Parallel()
	unlisted := testserver.Start(t, testserver.WithEmail(), smtpLogin)
	wantHealth(unlisted, "proxy", domain.HealthOK, "")

	unlisted.Get("", "/", "X-Forwarded-For", "203.0.113.7")
	wantHealth(unlisted, "proxy", domain.HealthFailing, "127.0.0.1 forwards requests")

	listed := testserver.Start(t, testserver.WithEmail(), smtpLogin,
		testserver.WithConfig(func(cfg *config.Config) { cfg.Proxies = []string{"127.0.0.1"} }))
	wantHealth(listed, "proxy", domain.HealthOK, "")

	listed.Get("", "/", "Sec-Fetch-Dest", "document")
	wantHealth(listed, "proxy", domain.HealthFailing, "does not send X-Forwarded-For")

	listed.Get("", "/", "X-Forwarded-For", "203.0.113.7")
	wantHealth(listed, "proxy", domain.HealthOK, "")
}

func TestOverdueNoticeFailsItsCheck(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail(), smtpLogin)
	ada := s.Member("Ada")
	bob := s.Member("Bob")

	var posts []client.Post
	for _, title := range []string{"Tomatoes", "Compost", "Beans"} {
		posts = append(posts, must(ada.CreatePost(s.Ctx, "", title, "What I learned about "+title)))
	}

	for _, p := range posts[:2] {
		must(bob.Report(s.Ctx, domain.KindPost, p.ID, "Off topic"))
	}

	must(s.Client("", "").SendLegalNotice(s.Ctx, client.NewLegalNotice{
		Name:        "A Sender",
		GoodFaith:   true,
		URLs:        []string{s.URL + "/posts/" + posts[2].ID.String()},
		Email:       "a@senders.example",
		Explanation: "It is mine.",
	}))
	wantHealth(s, "notices", domain.HealthOK, "")

	s.Advance(domain.NoticeDue + time.Hour)
	s.RenewSessions()
	wantHealth(s, "notices", domain.HealthFailing, "notices: 1.")
}
