package edge

import (
	"testing"
	"time"

	"ticketing/domain"
)

// The request that renews an expired cookie gets its identity from the session, and the next ones from the token.
func TestSessionAndTokenAgreeOnSignUp(t *testing.T) {
	now := time.Now()
	us := domain.UserSession{Session: domain.Session{ID: domain.NewID(1, now, 2)},
		User: domain.User{ID: domain.NewID(1, now, 1), Roles: domain.RoleUser, Challenge: domain.No}}
	us.User.SignUpReview.State = domain.ApprovalPending
	tokens := newTokens(oneKey{}, time.Now)
	token, err := tokens.Issue(ForAPI, us)
	if err != nil {
		t.Fatal(err)
	}
	fromToken, err := tokens.verify(ForAPI, []byte(token))
	if err != nil {
		t.Fatal(err)
	}
	for source, id := range map[string]*Identity{"token": fromToken, "session": identityOf(us, now)} {
		if id.Approval != domain.ApprovalPending || id.Challenge != domain.No {
			t.Errorf("from the %s: approval %q, challenge %v", source, id.Approval, id.Challenge)
		}
	}
}
