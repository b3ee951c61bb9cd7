package review_test

import (
	"net/url"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestSenderSharesNameLater(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	owner := s.Owner()
	n := sendNotice(s, "Kim", "https://blog.example/hello", postURL(s, s.Post(owner, "", "A rude remark.")))
	for _, ticket := range s.WantOpenTickets(s.Operator, 2) {
		wantHiddenAt(s, owner, ticketViews(ticket), "Kim Sender", "senders.example")
	}

	n.wantPage("Share with the staff", "even if one of them wrote the content")
	assert.Equal(t, "sharing", n.submit("", "do", "share"), 303)
	n.wantPage("You shared your name")
	for _, ticket := range s.OpenTickets() {
		wantInTicket(s, owner, ticket, "Kim Sender", "kim@senders.example")
	}

	s.Do(owner.Token(), "DELETE", "/api/legal-notices/"+n.Reference.String()+"/sender", "").Want(204)
	s.Get("", n.path()).Want(200).Lacks("Share with the staff", "You shared", "Kim Sender")
}

func TestSenderSharesNameAtOnce(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	owner := s.Owner()
	b := s.Browser()
	b.Submit(b.Get("/legal-notices"), "/legal-notices", url.Values{
		"urls":        {"https://blog.example/hello"},
		"explanation": {"That is my photo."},
		"name":        {"Kim Sender"},
		"goodFaith":   {"1"},
		"shareSender": {"1"},
	})
	wantInTicket(s, owner, s.OpenTickets()[0], "Kim Sender")

	ann := s.Member("Ann")
	post := s.Post(ann, "", "Look at this photo.")
	submitNoticeForm(s, owner, s.OpenTickets()[0], "do=attach&url="+postURL(s, post))
	wantInTicket(s, owner, s.TicketAbout(post.ID), "Kim Sender")
	s.Get(ann.Token(), "/api/tickets/"+s.TicketAbout(post.ID).ID.String()).Want(404)
}

// Release 8bd709b0 stored a notice about an unknown page without Concerns.
func TestSenderSharesNameOfOlderNotice(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	n := sendNotice(s, "Kim", "https://blog.example/hello")
	must(s.Operator.Decide(s.Ctx, s.OpenTickets()[0].ID, "*", "answered", ""))

	notices := s.Node.Services().Notices
	old := must(notices.Submission(s.Ctx, n.Reference))[0]
	old.ID = domain.NewID(old.ID.Slot(), s.Now(), 1)
	old.Concerns = nil
	old.Outcome = ""
	must(notices.RegisterNotice(s.Ctx, domain.RegisterNotice{Reference: n.Reference, Notices: []domain.ID{old.ID}}))
	must(notices.FileNotice(s.Ctx, domain.FileNotice{Notice: old}))
	s.WaitIdle()

	ticket := s.OpenTickets()[0]
	wantHiddenAt(s, s.Owner(), ticketViews(ticket), "Kim Sender")
	n.submit("", "do", "share")
	wantInTicket(s, s.Owner(), ticket, "Kim Sender")
}
