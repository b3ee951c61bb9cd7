package accounts_test

import (
	"testing"
	"time"

	"ticketing/test/testutil/ramdir"
	"ticketing/test/testutil/testserver"
)

func wantTokenExpired(s *testserver.Site, token string) {
	s.T.Helper()
	s.Get(token, "/api/users/me").Want(401, "token_expired")
}

func TestAccessTokenStaysExpiredAfterRestartWithClockSetBack(t *testing.T) {
	t.Parallel()
	dir := ramdir.New(t)
	s := testserver.Start(t, testserver.WithData(dir))

	for _, step := range []time.Duration{3 * time.Hour, 20 * time.Minute} {
		old := s.Operator.Token()
		s.Advance(step)
		wantTokenExpired(s, old)
		must(0, s.Node.Close(s.Ctx))

		s = testserver.Start(t, testserver.WithData(dir)) // at the real time again
		wantTokenExpired(s, old)
		s.Get(s.Operator.Token(), "/api/users/me").Want(200)
	}
}

func TestClientRefreshesTokenAfterClockSetBack(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("Ann")

	s.Advance(20 * time.Minute)
	wantTokenExpired(s, ann.Token())
	s.Member("Bob")

	s.Advance(-20 * time.Minute)
	wantTokenExpired(s, ann.Token())
	if _, err := ann.Me(s.Ctx); err != nil {
		t.Errorf("the session has ended: %v", err)
	}
}

func TestFutureDatedTokensAreRenewedWhileTheirSessionLasts(t *testing.T) {
	t.Parallel()
	dir := ramdir.New(t)
	s := testserver.Start(t, testserver.WithData(dir))
	ann := s.Member("Ann")
	bob := s.Member("Bob")
	signedIn := s.SignedInBrowser(ann.Email, testserver.Password)
	revoked := s.SignedInBrowser(bob.Email, testserver.Password)

	s.Do(bob.Token(), "DELETE", "/api/users/me/sessions", "").Want(204)
	must(0, s.Node.Close(s.Ctx))

	past := func() time.Time { return time.Now().Add(-3 * time.Hour) }
	s = testserver.Start(t, testserver.WithData(dir), testserver.WithClock(past))
	signedIn.Server = s.URL
	revoked.Server = s.URL
	signedIn.Get("/api/users/me").Want(200, ann.Email)
	revoked.Get("/api/users/me").Want(401)
	wantTokenExpired(s, ann.Token()) // any other code makes the widget discard its session
}
