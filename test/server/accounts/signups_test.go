package accounts_test

import (
	"fmt"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestSignUpsCannotFloodAMailbox(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	var last testserver.Member
	for i := range 6 {
		last = s.MemberWithEmail("", fmt.Sprintf("victim+%d@example.org", i))
	}

	for range 5 {
		s.DoJSON(last.Token(), "POST", "/api/users/verify", map[string]any{}).Want(202)
	}

	s.DoJSON(last.Token(), "POST", "/api/users/verify", map[string]any{}).Want(429)
	s.DoJSON(last.Token(), "POST", "/api/users/me/email", credentials("victim@example.org", testserver.Password)).
		Want(429)
	other := s.MemberWithEmail("", "other@example.org")
	for _, m := range awaitEmail(s, other.Email, "/verify?token=") {
		if m.To == "victim+3@example.org" || m.To == "victim+4@example.org" {
			t.Errorf("%s got an email", m.To)
		}
	}
}

func TestSignUpModesApplyToApps(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	app := s.App("Garden Club")

	s.SignIn(s.Assertion(app, "old", nil))
	setSignUpMode(s, domain.SignUpsClosed)
	s.SignIn(s.Assertion(app, "old", nil))
	s.DoJSON("", "POST", "/api/token", s.Assertion(app, "new", nil)).Want(403)
	setSignUpMode(s, domain.SignUpsApproval)
	u := s.SignIn(s.Assertion(app, "new", nil))
	assert.Equal(t, "the approval", s.Get(u.Token(), "/api/users/me").Field("approval"), "pending")
}
