package review_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// createThread returns a published post by the operator.
func createThread(s *testserver.Site) domain.ID {
	s.T.Helper()
	id := s.PostWithTitle(s.Operator, "", "Neighborhood news", "What is going on?").ID
	must(s.Node.Services().Query.Thread(s.Ctx, domain.Viewer{}, id, domain.Page{})) // visitors can read it
	return id
}

// publishedComment returns a new comment to report. Its author is the operator, whom the rules do not limit.
func publishedComment(s *testserver.Site, thread domain.ID) domain.ID {
	s.T.Helper()
	id := s.Comment(s.Operator, thread, fmt.Sprint("Thanks for the update, number ", serial.Add(1))).ID
	s.WantListedStatus(thread, id, domain.Approved)
	return id
}

// listedComment checks a comment's status, and returns the read model's copy.
func listedComment(s *testserver.Site, thread, id domain.ID, want domain.Status) domain.Comment {
	s.T.Helper()
	s.WantListedStatus(thread, id, want)
	page := domain.Page{IDs: []domain.ID{id}}
	return must(s.Node.Services().Query.Thread(s.Ctx, domain.Viewer{Moderates: true}, thread, page)).Comments[0]
}

// moderatorView reads a ticket again, with the fields that only moderators see.
func moderatorView(s *testserver.Site, t client.Ticket) client.Ticket {
	return must(s.Operator.Ticket(s.Ctx, t.ID)).Ticket
}

// closeTicket has the operator decide a ticket, which must stay readable.
func closeTicket(s *testserver.Site, ticket domain.ID, outcome string) {
	moderatorView(s, must(s.Operator.Decide(s.Ctx, ticket, "", outcome, "")))
}

// wantQueue returns the open tickets by priority, and ends the test unless there are n. It reads them in small pages.
func wantQueue(s *testserver.Site, n int) []client.Ticket {
	s.T.Helper()
	var all []client.Ticket
	page := client.Page{Limit: 10}
	for {
		found := must(s.Operator.Tickets(s.Ctx, client.TicketFilter{ByPriority: true}, page))
		all = append(all, found.Items...)
		if found.Next == "" {
			break
		}
		page.Cursor = found.Next
	}

	if len(all) != n {
		s.T.Fatalf("%d tickets are open, want %d", len(all), n)
	}
	return all
}

// addWordRule saves a rule in the builder that acts on a word, and sets the priority of its tickets.
func addWordRule(s *testserver.Site, word, action, priority string) {
	s.T.Helper()
	const editor = "/moderation/rules/edit"
	s.OpenForm(s.Operator, editor, "rule-form").
		Set("name", word, "c1-text", word, "then", action, "state", "on").
		Save(editor, "queuePriority", priority, "message", "It looks like "+word+".").
		Want(200)
}

func reportComment(s *testserver.Site, by testserver.Member, comment domain.ID, text string) client.Ticket {
	s.T.Helper()
	return moderatorView(s, must(by.Report(s.Ctx, domain.KindComment, comment, text)))
}

func wantPriority(t *testing.T, got client.Ticket, priority domain.TicketPriority, cause domain.PriorityCause) {
	t.Helper()
	if got.Priority != priority || got.PriorityCause != cause {
		t.Errorf("got %+v, want %v because of %q", got.TicketDue, priority, cause)
	}
}

func reviewPathOf(t client.Ticket) string { return "/queue/" + t.ID.String() }

func ticketViews(t client.Ticket) []string {
	return []string{reviewPathOf(t), "/api/tickets/" + t.ID.String()}
}

// wantInTicket checks a ticket's page and its API response.
func wantInTicket(s *testserver.Site, p testserver.Member, t client.Ticket, texts ...string) {
	s.T.Helper()
	for _, path := range ticketViews(t) {
		s.Get(p.Token(), path).Want(200, texts...)
	}
}

// wantHiddenAt checks that a member can read the paths, and finds none of the texts there.
func wantHiddenAt(s *testserver.Site, p testserver.Member, paths []string, hidden ...string) {
	s.T.Helper()
	for _, path := range paths {
		s.Get(p.Token(), path).Want(200).Lacks(hidden...)
	}
}
