package mail

import (
	"sync"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/mailtest"
)

func TestConcurrentEmailsCauseOneFailedLogin(t *testing.T) {
	server := mailtest.New(t, mailtest.Plain)
	m, err := New(Config{URL: address("smtp", mailtest.User, "wrong", server.Addr), From: "noreply@example.org"})
	if err != nil {
		t.Fatal(err)
	}
	var got failures
	m.Observe(&got)

	var emails sync.WaitGroup
	for range 20 {
		emails.Go(func() {
			if err := m.Send(t.Context(), "auth@example.org", "s", "t"); domain.KindOf(err) != domain.Unavailable {
				t.Errorf("the email is not kept: %v", err)
			}
		})
	}
	emails.Wait()
	if server.FailedLogins() != 1 || !LoginRefused(got[0]) {
		t.Errorf("%d failed logins: %q", server.FailedLogins(), got)
	}
}
