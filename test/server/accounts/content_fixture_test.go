package accounts_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// wantApproved ends the test unless the rules have approved a post or comment, which it returns.
func wantApproved[T client.Post | client.Comment](tb testing.TB, content T) T {
	tb.Helper()
	return wantStatus(tb, content, domain.Approved)
}

// wantHeld ends the test unless the rules hold a post or comment, which it returns.
func wantHeld[T client.Post | client.Comment](tb testing.TB, content T) T {
	tb.Helper()
	return wantStatus(tb, content, domain.Held)
}

func wantStatus[T client.Post | client.Comment](tb testing.TB, content T, want domain.Status) T {
	tb.Helper()
	var got domain.Status
	switch c := any(content).(type) {
	case client.Post:
		got = c.Status
	case client.Comment:
		got = c.Status
	}

	if got != want {
		tb.Fatalf("the status is %v, want %v: %+v", got, want, content)
	}
	return content
}

// wantPublic ends the test unless a visitor finds a post in the feed. It returns the post's ID, for use in paths.
func wantPublic(s *testserver.Site, post client.Post) string {
	s.T.Helper()
	id := post.ID.String()
	s.Get("", "/api/feed").Want(200, id)
	return id
}
