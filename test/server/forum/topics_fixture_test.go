package forum_test

import (
	"slices"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// decidedPost returns a post from the read model, with the decision about its new revision.
func decidedPost(s *testserver.Site, written client.Post) client.Post {
	s.T.Helper()
	operator := s.In(written.Space, s.Operator)
	// Unlike a thread, the feed does not fall back to the posts service.
	found := must(operator.Feed(s.Ctx, client.Page{IDs: []domain.ID{written.ID}})).Items
	if len(found) != 1 || found[0].Version <= written.Version {
		s.T.Fatalf("the feed has %+v, want the decided revision", found)
	}
	return found[0]
}

func titlesOf(list client.List[client.Topic], err error) (titles []string) {
	for _, t := range must(list, err).Items {
		titles = append(titles, t.Post.Title)
	}
	return titles
}

// oldPost adds a published post that is ten days old.
func oldPost(s *testserver.Site, by testserver.Member, space string) domain.ID {
	at := s.Now().UTC().AddDate(0, 0, -10).Truncate(time.Millisecond)
	services := s.Node.Services()
	made := must(services.Posts.CreatePost(s.Ctx, domain.CreatePost{
		ID:       domain.NewID(1, at, uint64(len(space))),
		Author:   domain.Author{ID: by.ID, Name: "ada"},
		Title:    "Old news",
		Body:     "Old news",
		Dated:    at,
		Space:    space,
		Standing: &domain.Standing{By: by.ID, Status: domain.Approved},
	}))
	must(0, services.Query.Wait(s.Ctx, made.Position))
	return made.ID
}

// ticketInQueue returns the open ticket about an item, which must be in a moderator's own queue.
func ticketInQueue(s *testserver.Site, moderator testserver.Member, item domain.ID) client.Ticket {
	s.T.Helper()
	open := must(moderator.Tickets(s.Ctx, client.TicketFilter{State: domain.TicketOpen}, client.Page{})).Items
	i := slices.IndexFunc(open, func(ticket client.Ticket) bool { return ticket.Subject == item })
	if i < 0 {
		s.T.Fatalf("the queue of %s has no ticket about the item", moderator.Email)
	}
	return open[i]
}
