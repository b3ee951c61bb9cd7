package edge

import (
	"testing"
	"time"

	"ticketing/domain"
)

func TestCachedTokenMatchesOnlyItsExactBytesAndUse(t *testing.T) {
	now := time.Now()
	tokens := newTokens(oneKey{}, time.Now)
	token, err := tokens.Issue(ForAPI, domain.UserSession{Session: domain.Session{ID: domain.NewID(1, now, 2)},
		User: domain.User{ID: domain.NewID(1, now, 1), Roles: domain.RoleUser}})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := tokens.verify(ForAPI, []byte(token)); err != nil {
		t.Fatal(err)
	}

	if _, err := tokens.verify(ForBrowser, []byte(token)); err == nil {
		t.Error("a bearer token was accepted as a cookie")
	}
	for i := range len(token) {
		changed := []byte(token)
		changed[i] ^= 1
		if _, err := tokens.verify(ForAPI, changed); err == nil {
			t.Errorf("accepted with a change in byte %d", i)
		}
		if _, err := tokens.verify(ForAPI, []byte(token[i+1:])); err == nil {
			t.Errorf("accepted without its first %d bytes", i+1)
		}
	}
}
