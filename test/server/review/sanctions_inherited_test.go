package review_test

import (
	"testing"
	"time"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// banFor bans a user on the whole server, and returns the ban's path.
func banFor(s *testserver.Site, u testserver.Member, hours int) string {
	ban := map[string]any{"user": u.ID, "kind": "ban", "reason": "Spam.", "hours": hours}
	return "/api/sanctions/" + s.DoJSON(s.Operator.Token(), "POST", "/api/sanctions", ban).Want(201).Field("id")
}

func bannedHours(s *testserver.Site, u testserver.Member) int {
	s.WaitIdle()
	stored := must(s.Node.Services().Users.User(s.Ctx, u.ID))
	return int(max(0, time.Until(stored.Suspension.Until)).Round(time.Hour).Hours())
}

func TestInheritedBansEndWithTheOriginal(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	app := s.App("Garden Club")
	op := s.Operator.Token()

	ann := s.MemberWithEmail("", "ann@example.org")
	deleteAccount(s, ann)
	ban := banFor(s, ann, 100)
	deleteAccount(s, s.MemberWithEmail("", ann.Email))
	third := s.MemberWithEmail("", ann.Email)
	assert.Equal(t, "a copy of a copy", bannedHours(s, third), 100)
	s.Do(op, "POST", ban+"/undo", "").Want(200)
	assert.Equal(t, "after the undo", bannedHours(s, third), 0)

	bob := s.MemberWithEmail("", "bob@example.org")
	ban = banFor(s, bob, 100)
	deleteAccount(s, bob)
	moved := s.ChangeEmail(s.MemberWithEmail("", "bob@example.net"), bob.Email)
	banFor(s, moved, 5)
	assert.Equal(t, "after a change of address", bannedHours(s, moved), 100)
	s.Do(op, "DELETE", ban, "").Want(200)
	assert.Equal(t, "the account's own ban", bannedHours(s, moved), 5)

	cat := s.MemberWithEmail("", "cat@example.org")
	short := banFor(s, cat, 5)
	ban = banFor(s, cat, 100)
	deleteAccount(s, cat)
	second := s.MemberWithEmail("", cat.Email)
	s.Do(op, "DELETE", ban, "").Want(200)
	assert.Equal(t, "the remaining ban", bannedHours(s, second), 5)
	s.Do(op, "DELETE", short, "").Want(200)
	assert.Equal(t, "after both bans", bannedHours(s, second), 0)

	dan := s.SignIn(s.Assertion(app, "7", nil))
	s.Suspend(dan)
	s.DoJSON(dan.Token(), "DELETE", "/api/users/me", s.Assertion(app, "7", nil)).Want(200)
	second = s.SignIn(s.Assertion(app, "7", nil))
	assert.Equal(t, "an SSO user", bannedHours(s, second), 720)
	s.Do(op, "POST", "/api/users/"+dan.ID.String()+"/unsuspend", "").Want(200)
	assert.Equal(t, "after the suspension", bannedHours(s, second), 0)
}
