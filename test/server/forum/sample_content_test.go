package forum_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/testserver"
)

// awaitTotals waits until the server has this many public posts, open tickets and accounts.
func awaitTotals(s *testserver.Site, posts, tickets, accounts int) {
	s.T.Helper()
	s.Until(fmt.Sprintf("there are %d posts, %d tickets and %d accounts", posts, tickets, accounts), func() bool {
		feed, feedErr := s.Operator.Feed(s.Ctx, client.Page{})
		people, peopleErr := s.Operator.People(s.Ctx, client.PeopleFilter{}, client.Page{})
		return feedErr == nil && peopleErr == nil &&
			len(feed.Items) == posts && len(s.OpenTickets()) == tickets && len(people.Items) == accounts
	})
}

func TestSampleContentIsLoadedAndRemoved(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	operator := s.Operator.Token()
	visitor := s.Client("", "")

	s.Follow("", "GET", "/", "").Want(200, "Sign in to load sample content")
	for range 2 { // it can be loaded again after it was removed
		s.Follow(operator, "GET", "/", "").Want(200, "Load sample content")
		s.Follow(operator, "POST", "/sample", "").Want(200, "Which tires for commuting in winter?")
		s.Follow(operator, "POST", "/sample", "").Want(200, "Remove sample content") // a second click adds nothing
		awaitTotals(s, 5, 4, 9)
		s.Get("", "/").Want(200).Lacks(`id="sample"`) // there are posts now
		if err := visitor.SignIn(s.Ctx, "sample.troll@sample.invalid", "!sample"); err == nil {
			t.Fatal("somebody signed in to a sample account")
		}
		s.Follow(operator, "POST", "/sample/remove", "").Want(200, "Load sample content")
		awaitTotals(s, 0, 0, 1)
	}
}
