package review_test

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// allTicketViews returns what someone gets from every page and route that can show a ticket.
func allTicketViews(s *testserver.Site, reader testserver.Caller, t client.Ticket) map[string]string {
	id := t.ID.String()
	author := t.Author.String()
	bodies := map[string]string{}
	for _, path := range []string{"/tickets", "/tickets/" + id, "/dashboard", "/api/tickets", "/api/tickets/" + id,
		"/api/tickets?sort=priority", "/api/tickets?author=" + author, "/api/users/me/export", "/api/users/me/notices",
		"/queue", "/queue/" + id, "/queue/next", "/queue/bulk?outcome=approve&id=" + id, "/people/" + author,
		"/people/" + author + "/tickets", "/moderation/rules/edit?ticket=" + id} {
		r := s.Follow(reader.Token(), "GET", path, "")
		bodies[path] = r.Body
		if r.Status >= http.StatusInternalServerError {
			s.T.Errorf("%s: %d", path, r.Status)
		}
	}
	return bodies
}

func wantReportHidden(s *testserver.Site, who string, reader testserver.Caller, t client.Ticket, secrets ...string) {
	s.T.Helper()
	for path, body := range allTicketViews(s, reader, t) {
		assert.Lacks(s.T, path+" as seen by "+who, body, secrets...)
	}
}

func TestOnlyOtherModeratorsReadReports(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	thread := createThread(s)
	ann := s.Member("Annabel")
	cyd := s.Member("Cyd")
	dan := s.Member("Dan")
	mod := s.Moderator("Mona")
	peer := s.Moderator("Pete")

	const words = "he follows me home"
	secrets := []string{words, "Annabel", ann.ID.String()}

	t.Run("members who join a report", func(t *testing.T) {
		s := s.For(t)
		comment := s.Comment(cyd, thread, "The parking spaces are too narrow.").ID
		s.WantListedStatus(thread, comment, domain.Approved)
		ticket := reportComment(s, ann, comment, words)
		reportComment(s, cyd, comment, "reporting myself")
		moderatorView(s, must(dan.ReportViolation(s.Ctx, domain.KindComment, comment, "privacy", "a second opinion")))
		wantReportHidden(s, "the author", cyd, ticket, append(secrets, "a second opinion")...)
		wantReportHidden(s, "a later reporter", dan, ticket, append(secrets, "reporting myself")...)
		wantReportHidden(s, "the first reporter", ann, ticket, "a second opinion", "reporting myself", `"privacy"`)
		for _, path := range []string{"/tickets", "/api/tickets", "/tickets/" + ticket.ID.String()} {
			s.Follow(cyd.Token(), "GET", path, "").Want(200, "reporting myself")
		}
		closeTicket(s, ticket.ID, domain.OutcomeApprove)
		wantReportHidden(s, "the author", cyd, ticket, secrets...)
	})

	t.Run("a reported name", func(t *testing.T) {
		s := s.For(t)
		author := cyd.ID
		id := must(ann.ReportUser(s.Ctx, author, words))
		must(cyd.ReportUser(s.Ctx, author, "reporting my name"))
		wantReportHidden(s, "the author", cyd, moderatorView(s, must(s.Operator.Note(s.Ctx, id, "Noted."))), secrets...)
		closeTicket(s, id, domain.OutcomeAnswered)
	})

	t.Run("a moderator", func(t *testing.T) {
		s := s.For(t)
		bea := s.Member("Beatrix") // the moderator may read the earlier reports
		words := "she shouts at my children"
		secrets := []string{words, "Beatrix", bea.ID.String()}
		comment := s.Comment(mod, thread, "Please keep the stairwell clear.").ID
		s.WantListedStatus(thread, comment, domain.Approved)
		ticket := reportComment(s, bea, comment, words)
		moderatorView(s, must(peer.Note(s.Ctx, ticket.ID, "Beatrix seems worried.")))
		wantReportHidden(s, "the moderator", mod, ticket, secrets...)
		assert.Equal(t, "reading the ticket", testserver.StatusOf(mod.Ticket(s.Ctx, ticket.ID)), http.StatusNotFound)
		for reader, want := range map[testserver.Member]int{mod: 0, peer: 1} {
			listed := must(reader.Tickets(s.Ctx, client.TicketFilter{ByPriority: true}, client.Page{})).Items
			if counted := must(reader.CountTickets(s.Ctx)).Open["report"]; counted != want || len(listed) != want {
				t.Errorf("%d reports are counted and %d listed, want %d", counted, len(listed), want)
			}
		}
		reportComment(s, mod, comment, "reporting myself")
		wantReportHidden(s, "the moderator who joined", mod, ticket, secrets...)
		_, claimed := mod.Claim(s.Ctx, ticket.ID)
		_, noted := mod.Note(s.Ctx, ticket.ID, "Let me see.")
		_, decided := mod.Decide(s.Ctx, ticket.ID, "", domain.OutcomeApprove, "")
		for _, err := range []error{claimed, noted, decided} {
			if testserver.StatusOf(nil, err) != http.StatusForbidden {
				t.Errorf("working on the ticket: %v", err)
			}
		}
		s.Follow(peer.Token(), "GET", "/queue/"+ticket.ID.String(), "").Want(200, words)
		closeTicket(s, ticket.ID, domain.OutcomeApprove)
	})

	// A site may have nobody else, so an operator can still close the ticket.
	t.Run("an operator", func(t *testing.T) {
		s := s.For(t)
		ticket := reportComment(s, ann, publishedComment(s, thread), words)
		s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).WantText(200, "This report is about you")
		moderatorView(s, must(peer.Escalate(s.Ctx, ticket.ID, "Annabel complains about you.")))
		for path, body := range allTicketViews(s, s.Operator, ticket) {
			if strings.Contains(path, ticket.ID.String()) && strings.Contains(body, "Annabel") {
				t.Errorf("the operator reads the reporter's name at %s", path)
			}
		}
		s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).WantText(200, words)
		closed := must(s.Operator.Decide(s.Ctx, ticket.ID, "", domain.OutcomeApprove, ""))
		if closed.Text != "" || !closed.Opener.IsZero() || closed.Reporters != nil {
			t.Errorf("the response to the decision reveals the report: %+v", closed)
		}
	})
}
