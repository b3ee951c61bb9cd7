package testserver

import (
	"net/http"
	"regexp"
	"slices"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/mailtest"
)

// An inbox has the emails that [Site.EmailedToken] has received while it waited for another.
type inbox struct {
	unread []mailtest.Mail
}

// EmailedToken waits for an email to an address with a link to path, and returns the link's token. Each email counts
// once. Emails that arrive meanwhile are kept for later calls, so [Site.SMTP] no longer has them.
func (s *Site) EmailedToken(to, path string) string {
	s.T.Helper()
	pattern := regexp.MustCompile(path + `\?token=(\S+)`)
	for i := 0; ; i++ {
		if i == len(s.inbox.unread) {
			s.inbox.unread = append(s.inbox.unread, s.SMTP.Next())
		}

		email := s.inbox.unread[i]
		if found := pattern.FindStringSubmatch(email.Text); found != nil && email.To == to {
			s.inbox.unread = slices.Delete(s.inbox.unread, i, i+1)
			return found[1]
		}
	}
}

// Verify confirms a new member's address with the emailed link, and returns the member.
func (s *Site) Verify(m Member) Member {
	s.T.Helper()
	token := s.EmailedToken(m.Email, "/verify")
	s.DoJSON("", http.MethodPost, "/api/users/verify/confirm", map[string]any{"token": token}).Want(http.StatusOK)

	s.WaitIdle()
	stored := Must(s.Node.Services().Query.User(s.Ctx, m.ID))
	assert.Equal(s.T, "the address is verified in the read model", stored.Verified, true)
	return m
}

// RequestEmailChange returns the token that confirms the change.
func (s *Site) RequestEmailChange(m Member, to string) string {
	s.T.Helper()
	change := map[string]any{"email": to, "password": Password}
	s.DoJSON(m.Token(), http.MethodPost, "/api/users/me/email", change).Want(http.StatusAccepted)
	return s.EmailedToken(to, "/address")
}

// ChangeEmail changes a member's address, and signs in with the new one.
func (s *Site) ChangeEmail(m Member, to string) Member {
	s.T.Helper()
	token := s.RequestEmailChange(m, to)
	s.DoJSON("", http.MethodPost, "/api/users/email/confirm", map[string]any{"token": token}).Want(http.StatusOK)
	return s.SignIn(map[string]any{"email": to, "password": Password})
}
