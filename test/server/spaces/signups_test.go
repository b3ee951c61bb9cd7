package spaces_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func (s *site) signUps(mode domain.SignUpMode) {
	must(s.Operator.ChangeSite(s.ctx, client.AnyVersion, client.SiteChange{SignUps: &mode}))
}

// join returns the status of a refused sign-up, or 0.
func (s *site) join(name, invitation string) int {
	return statusOf(s.as("", "").SignUpWith(s.ctx,
		client.NewAccount{Email: name + "@example.org", Password: password, Invitation: invitation}))
}

func TestStoryInvitations(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	widget := s.embedding("", domain.GuestsAllowed)
	s.expect(s.Operator.Token(), "PATCH", "/api/site", `{"signups":"never"}`, 400)
	s.signUps(domain.SignUpsInvitation)
	s.equal("without an invitation", s.join("ann", ""), 403)
	s.equal("a guest", widget.Exchange("guestName", "Kim").Status, 403)

	two := must(s.Operator.CreateInvitation(s.ctx, client.NewInvitation{MaxUses: new(2)}))
	s.equal("a forged invitation", s.join("ann", two.URL[:len(two.URL)-3]+"abc"), 403)
	s.equal("the first use", s.join("ann", two.URL), 0)
	s.equal("a taken address", s.join("ann", two.URL), 400)
	_, token, _ := strings.Cut(two.URL, "=")
	for range 2 { // the retry must not need a third use
		s.Do(t, "", "POST", "/api/users/signup",
			`{"email":"bob@example.org","password":"`+password+`","invitation":"`+token+`"}`,
			"Idempotency-Key", "bob-signs-up").Want(201)
	}
	s.equal("a third person", s.join("cy", two.URL), 403)
	s.expect("", "GET", "/signup?invitation="+token, "", 200, "no longer valid")

	earlier := must(s.Operator.CreateInvitation(s.ctx, client.NewInvitation{}))
	s.signUps(domain.SignUpsClosed)
	s.expect("", "POST", "/api/users/signup", `{"email":"ann@example.org","password":"x"}`, 403, "signups_closed")
	s.equal("an earlier invitation", s.join("cy", earlier.URL), 403)
	s.equal("a later one", s.join("cy", must(s.Operator.CreateInvitation(s.ctx, client.NewInvitation{})).URL), 0)
	s.expect(s.Operator.Token(), "GET", "/invitations", "", 200, "paused while", "used up")

	s.signUps(domain.SignUpsInvitation)
	must(0, s.Operator.RevokeInvitation(s.ctx, earlier.ID))
	s.equal("a revoked invitation", s.join("dee", earlier.URL), 403)
	s.inBackup(false, token)
}

func TestSignUpsWithApproval(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	widget, post := s.embedding("", domain.GuestsAllowed), s.post(s.person("Old", ""), "", "Welcome.")
	s.signUps(domain.SignUpsApproval)
	ann := s.as("", "")
	u := must(ann.SignUpWith(s.ctx, client.NewAccount{Email: "ann@example.org", Password: password, Name: "Ann",
		Message: "I ride <b>gravel</b>."}))
	must(0, ann.SignIn(s.ctx, u.Email, password))
	becomes := func(want domain.Approval, status int) {
		t.Helper()
		s.until("the approval is "+string(want), func() bool { return must(ann.Me(s.ctx)).Approval == want })
		s.expect(ann.Token(), "POST", commentsOf(post), `{"text":"Hello."}`, status)
		s.expect(ann.Token(), "POST", "/api/tickets", `{"kind":"report","postId":"`+post.ID.String()+`","text":"No."}`,
			status)
	}
	becomes(domain.ApprovalPending, 403)
	s.expect(ann.Token(), "GET", "/", "", 200, "waiting for a moderator")
	s.expect("", "GET", "/u/"+u.Handle, "", 404)
	page := s.Do(t, ann.Token(), "GET", "/posts/"+post.ID.String(), "").Want(200)
	s.equal("an applicant gets the comment form", strings.Contains(string(page.Body), "<textarea"), false)
	s.expect("", "GET", "/signup?invitation=expired", "", 200, "no longer valid", "A moderator approves")

	s.until("the ticket", func() bool { return len(s.openTickets()) == 1 })
	ticket := s.openTickets()[0].ID
	s.expect(s.Operator.Token(), "GET", "/queue/"+ticket.String(), "", 200, "Request to join", "I ride &lt;b&gt;",
		"ann@example.org", "Approve sign-up")
	must(s.Operator.Decide(s.ctx, ticket, "*", "reject", "We are full."))
	becomes(domain.ApprovalRejected, 403)
	s.expect(s.Operator.Token(), "GET", "/api/export", "", 200, `"unapproved":true`)
	s.expect(s.Operator.Token(), "POST", "/api/tickets/"+ticket.String()+"/undo", "", 200)
	becomes(domain.ApprovalPending, 403)
	must(s.Operator.Decide(s.ctx, ticket, "*", "approve", ""))
	becomes("", 201)
	s.expect(ann.Token(), "GET", "/dashboard/notices", "", 200, "The sign-up was approved")

	invited := must(s.as("", "").SignUpWith(s.ctx, client.NewAccount{Email: "bob@example.org", Password: password,
		Invitation: must(s.Operator.CreateInvitation(s.ctx, client.NewInvitation{})).URL}))
	s.equal("an invited member's approval", invited.Approval, "")
	guest, _ := widget.Tokens("guestName", "Kim")
	comment := widget.Fetch(guest, "POST", commentsOf(post), `{"text":"Hello."}`).Want(201).Field("id")
	s.ticket(func(t client.Ticket) bool { return t.Subject.String() == comment })
}

func TestApplicantLinkedToBan(t *testing.T) {
	t.Parallel()
	s := newSite(t, behindProxy)
	s.ban("", s.visitor("sam@example.org", "192.0.2.1").person)
	s.signUps(domain.SignUpsApproval)
	must(s.as("", "").SignUpWith(s.ctx, client.NewAccount{Email: "sam+2@example.org", Password: password}))
	s.until("the ticket", func() bool { return len(s.openTickets()) == 1 })
	s.expect(s.Operator.Token(), "GET", "/queue", "", 200, "linked to a banned or muted author")
	s.Do(t, s.Operator.Token(), "POST", "/queue/"+s.openTickets()[0].ID.String()+"/author", "author-note=+").Want(303)
}
