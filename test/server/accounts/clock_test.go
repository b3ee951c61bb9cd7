package accounts_test

import (
	"sync/atomic"
	"testing"
	"time"

	"ticketing/config"
	"ticketing/test/testutil/ramdir"
	"ticketing/test/testutil/testserver"
)

// A wrongClock differs from the real one by an offset in nanoseconds.
type wrongClock struct{ offset atomic.Int64 }

func (c *wrongClock) now() time.Time { return time.Now().Add(time.Duration(c.offset.Load())) }

func (c *wrongClock) move(d time.Duration) { c.offset.Add(int64(d)) }

func wantTokenExpired(t *testing.T, s *testserver.Site, token string) {
	t.Helper()
	s.Do(t, token, "GET", "/api/users/me", "").Want(401, "token_expired")
}

func TestAccessTokenStaysExpiredAfterRestartWithClockSetBack(t *testing.T) {
	t.Parallel()
	var clock wrongClock
	dir := ramdir.New(t)
	inDir := func(c *config.Config) { c.Data = dir }
	s := testserver.StartWithClock(t, clock.now, inDir)

	for _, step := range []time.Duration{3 * time.Hour, 20 * time.Minute} {
		old := s.Operator.Token()
		clock.move(step)
		wantTokenExpired(t, s, old)
		testserver.Must(0, s.Node.Close(t.Context()))

		clock.move(-step)
		s = testserver.StartWithClock(t, clock.now, inDir)
		wantTokenExpired(t, s, old)
		s.Do(t, s.Operator.Token(), "GET", "/api/users/me", "").Want(200)
	}
}

func TestClientRefreshesTokenAfterClockSetBack(t *testing.T) {
	t.Parallel()
	var clock wrongClock
	s := testserver.StartWithClock(t, clock.now)
	ann := s.Member(t, "Ann", "")

	clock.move(20 * time.Minute)
	wantTokenExpired(t, s, ann.Token())
	s.Member(t, "Bob", "")

	clock.move(-20 * time.Minute)
	wantTokenExpired(t, s, ann.Token())
	if _, err := ann.Me(t.Context()); err != nil {
		t.Errorf("the session has ended: %v", err)
	}
}

func TestFutureDatedTokensAreRenewedWhileTheirSessionLasts(t *testing.T) {
	t.Parallel()
	var clock wrongClock
	dir := ramdir.New(t)
	inDir := func(c *config.Config) { c.Data = dir }
	s := testserver.StartWithClock(t, clock.now, inDir)
	ann := s.Member(t, "Ann", "")
	bob := s.Member(t, "Bob", "")
	signedIn := s.Browser(t, ann.Email, testserver.Password)
	revoked := s.Browser(t, bob.Email, testserver.Password)
	s.Do(t, bob.Token(), "DELETE", "/api/users/me/sessions", "").Want(204)
	testserver.Must(0, s.Node.Close(t.Context()))

	clock.move(-3 * time.Hour)
	s = testserver.StartWithClock(t, clock.now, inDir)
	signedIn.Server = s.URL
	revoked.Server = s.URL
	signedIn.Do("GET", "/api/users/me", "").Want(200, ann.Email)
	revoked.Do("GET", "/api/users/me", "").Want(401)
	wantTokenExpired(t, s, ann.Token()) // any other code makes the widget discard its session
}
