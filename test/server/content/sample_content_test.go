package content_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/widgetauth"
)

// page requests a page, follows redirects, and returns the final status and body.
func page(t *testing.T, token, method, url string) (int, string) {
	t.Helper()
	if token != "" {
		token = "Bearer " + token
	}
	r := widgetauth.Send(t, http.DefaultClient, method, url, "", "Authorization", token,
		"Content-Type", "application/x-www-form-urlencoded")
	return r.Status, r.Body
}

// awaitTotals waits until the server has this many public posts, open tickets and accounts.
func awaitTotals(t *testing.T, op *client.Client, want [3]int) {
	t.Helper()
	for tick, end := time.Tick(10*time.Millisecond), time.Now().Add(2*time.Minute); ; <-tick {
		posts, err1 := op.Feed(t.Context(), client.Page{})
		tickets, err2 := op.Tickets(t.Context(), client.TicketFilter{State: domain.TicketOpen}, client.Page{})
		people, err3 := op.People(t.Context(), client.PeopleFilter{}, client.Page{})
		got := [3]int{len(posts.Items), len(tickets.Items), len(people.Items)}
		if got == want && err1 == nil && err2 == nil && err3 == nil {
			return
		}
		if time.Now().After(end) {
			t.Fatalf("posts, tickets and accounts: %v, want %v (%v, %v, %v)", got, want, err1, err2, err3)
		}
	}
}

func TestSampleContentIsLoadedAndRemoved(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	operator := s.Operator.Token()
	visitor, err := client.New(s.URL, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	expect := func(token, method, path, want string) {
		t.Helper()
		if status, body := page(t, token, method, s.URL+path); status != http.StatusOK || !strings.Contains(body, want) {
			t.Fatalf("%s %s: %d, and no %q in\n%s", method, path, status, want, body)
		}
	}
	expect("", "GET", "/", "Sign in to load sample content")
	for range 2 { // it can be loaded again after it was removed
		expect(operator, "GET", "/", "Load sample content")
		expect(operator, "POST", "/sample", "Which tires for commuting in winter?")
		expect(operator, "POST", "/sample", "Remove sample content") // a second click adds nothing
		awaitTotals(t, s.Operator, [3]int{5, 4, 9})
		if _, body := page(t, "", "GET", s.URL); strings.Contains(body, `id="sample"`) {
			t.Error("visitors are offered sample content although there are posts")
		}
		if err := visitor.SignIn(t.Context(), "sample.troll@sample.invalid", "!sample"); err == nil {
			t.Fatal("somebody signed in to a sample account")
		}
		expect(operator, "POST", "/sample/remove", "Load sample content")
		awaitTotals(t, s.Operator, [3]int{0, 0, 1})
	}
}
