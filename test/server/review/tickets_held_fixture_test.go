package review_test

import (
	"fmt"

	"ticketing/client"
	"ticketing/test/testutil/testserver"
)

// holdComments has a rule hold n comments below a new post, and returns their tickets. The texts are "Cheap tires 0."
// and so on.
func holdComments(s *testserver.Site, author testserver.Member, n int) []client.Ticket {
	s.T.Helper()
	s.SetRules("", testserver.WordRule("tires", "hold"))
	post := s.Post(author, "", "A title")

	var tickets []client.Ticket
	for i := range n {
		tickets = append(tickets, s.TicketAbout(s.Comment(author, post.ID, fmt.Sprintf("Cheap tires %d.", i)).ID))
	}
	return tickets
}
