package review_test

import (
	"strings"
	"testing"

	"ticketing/test/testutil/testserver"
)

func wantSuspended(s *testserver.Site, what string, u testserver.Member, want bool) {
	s.T.Helper()
	r := s.DoJSON(u.Token(), "POST", "/api/posts", map[string]any{"title": what, "body": what})
	if got := r.Field("code") == "account_suspended"; got != want {
		s.T.Errorf("%s: suspended is %v, want %v: %s", what, got, want, r.Body)
	}
	if strings.Contains(r.Body, "Private detail") {
		s.T.Errorf("%s: the reason given to another account is disclosed: %s", what, r.Body)
	}
}

func TestSuspensionSurvivesDeletion(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	deleted := func(email string) testserver.Member {
		u := s.MemberWithEmail("", email)
		s.Suspend(u)
		deleteAccount(s, u)
		return u
	}

	lift := func(u testserver.Member) {
		s.Do(s.Operator.Token(), "POST", "/api/users/"+u.ID.String()+"/unsuspend", "").Want(200)
	}

	deleted("ann@example.org")
	ann := s.MemberWithEmail("", "Ann@Example.org")
	wantSuspended(s, "same address", ann, true)
	deleteAccount(s, ann)
	ann = s.MemberWithEmail("", "ann@example.org")
	wantSuspended(s, "deleted twice", ann, true)
	lift(ann)
	deleteAccount(s, ann)
	wantSuspended(s, "lifted, then deleted", s.MemberWithEmail("", "ann@example.org"), false)

	bob := s.MemberWithEmail("", "bob@example.org")
	s.Suspend(bob)
	deleteAccount(s, s.ChangeEmail(bob, "bob@example.net"))
	wantSuspended(s, "former address", s.MemberWithEmail("", "bob@example.org"), true)
	wantSuspended(s, "last address", s.MemberWithEmail("", "bob@example.net"), true)

	deleted("cy@example.org")
	wantSuspended(s, "another account moves in",
		s.ChangeEmail(s.MemberWithEmail("", "cy@example.net"), "cy@example.org"), true)

	di := deleted("di@example.org")
	s.Until("moderators find the deleted account", func() bool {
		return strings.Contains(s.Get(s.Operator.Token(), "/api/users?who=suspended").Body, di.ID.String())
	})
	s.Get(s.Operator.Token(), "/people/"+di.ID.String()).Want(200, "Lift ban").Lacks("Private detail")
	lift(di)
	wantSuspended(s, "lifted on the deleted account", s.MemberWithEmail("", "di@example.org"), false)

	deleteAccount(s, s.MemberWithEmail("", "ed@example.org"))
	wantSuspended(s, "never suspended", s.MemberWithEmail("", "ed@example.org"), false)
}

func TestSuspensionSurvivesSingleSignOn(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	app := s.App("Garden Club")
	kim := s.SignIn(s.Assertion(app, "kim", nil))
	s.Suspend(kim)
	s.DoJSON(kim.Token(), "DELETE", "/api/users/me", s.Assertion(app, "kim", nil)).Want(200)
	wantSuspended(s, "same subject", s.SignIn(s.Assertion(app, "kim", nil)), true)

	lee := s.SignIn(s.Assertion(app, "lee", nil))
	s.DoJSON(lee.Token(), "DELETE", "/api/users/me", s.Assertion(app, "lee", nil)).Want(200)
	s.Suspend(lee)
	wantSuspended(s, "banned after the deletion", s.SignIn(s.Assertion(app, "lee", nil)), true)

	ann := s.MemberWithEmail("", "ann@example.org")
	s.Suspend(ann)
	email := map[string]any{"email": ann.Email, "email_verified": true}
	twin := s.SignIn(s.Assertion(app, "twin", email))
	wantSuspended(s, "address of a suspended account", twin, true)
	s.Do(s.Operator.Token(), "POST", "/api/users/"+twin.ID.String()+"/unsuspend", "").Want(200)
	wantSuspended(s, "lifted", s.SignIn(s.Assertion(app, "twin", email)), false)

	deleteAccount(s, ann)
	heir := s.SignIn(s.Assertion(app, "ann", email))
	wantSuspended(s, "address of a deleted account", heir, true)
	s.SignIn(s.Assertion(app, "ann", map[string]any{"email": "ann@example.net", "email_verified": true}))
	wantSuspended(s, "address that the app gave up", s.MemberWithEmail("", "ann@example.org"), true)
}
