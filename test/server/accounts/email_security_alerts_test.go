package accounts_test

import (
	"net/url"
	"testing"
	"time"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestSecurityMails(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	ann := s.Verify(s.Member("Ann"))
	wantEmail := func(subject string) {
		t.Helper()
		email := s.SMTP.Next()
		for email.To == testserver.OperatorEmail {
			email = s.SMTP.Next()
		}
		assert.Equal(t, "the next email", []string{email.To, email.Header.Get("Subject")}, []string{ann.Email, subject})
	}

	// A sign-in so soon after the sign-up causes no email.
	s.SignedInBrowser(ann.Email, testserver.Password).Get("/api/users/me").Want(200)
	s.Advance(time.Hour)
	s.RenewSessions()
	b := s.SignedInBrowser(ann.Email, testserver.Password)
	wantEmail("New sign-in to your account")

	// A known browser causes no email.
	b.DisableRedirects()
	b.Submit(b.Get("/account"), "/logout", url.Values{}).Want(303)
	b.Submit(b.Get("/login"), "/login", url.Values{"email": {ann.Email}, "password": {testserver.Password}}).Want(303)

	must(s.Operator.SetRoles(s.Ctx, ann.ID, "moderator"))
	wantEmail("You are now a moderator")
	must(s.Operator.SetRoles(s.Ctx, ann.ID, "user"))
	wantEmail("Your roles have changed")
	s.Suspend(ann)
	wantEmail("You were banned")

	passwords := url.Values{"current": {testserver.Password}, "new": {"staple horse correct"}}
	b.Submit(b.Get("/account"), "/account/password", passwords).Want(303)
	wantEmail("Your password was changed")
}
