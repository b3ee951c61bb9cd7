package accounts_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// redeem signs up with an invitation, and returns the status. Any success is 200.
func redeem(s *testserver.Site, name, invitation string) int {
	return testserver.StatusOf(s.Client("", "").SignUp(s.Ctx, name+"@example.org", testserver.Password, "", client.WithInvitation(invitation)))
}

func TestStoryInvitations(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	widget := s.Embed("", domain.GuestsAllowed)

	s.Do(s.Operator.Token(), "PATCH", "/api/site", `{"signups":"never"}`).Want(400)
	setSignUpMode(s, domain.SignUpsInvitation)
	assert.Equal(t, "without an invitation", redeem(s, "ann", ""), 403)
	assert.Equal(t, "a guest", widget.Exchange("guestName", "Kim").Status, 403)

	two := must(s.Operator.CreateInvitation(s.Ctx, client.NewInvitation{MaxUses: new(2)}))
	assert.Equal(t, "a forged invitation", redeem(s, "ann", two.URL[:len(two.URL)-3]+"abc"), 403)
	assert.Equal(t, "the first use", redeem(s, "ann", two.URL), 200)
	assert.Equal(t, "a taken address", redeem(s, "ann", two.URL), 400)

	_, token, _ := strings.Cut(two.URL, "=")
	bob := map[string]any{"email": "bob@example.org", "password": testserver.Password, "invitation": token}
	for range 2 { // the retry must not need a third use
		s.DoJSON("", "POST", "/api/users/signup", bob, "Idempotency-Key", "bob-signs-up").Want(201)
	}

	assert.Equal(t, "a third person", redeem(s, "cy", two.URL), 403)
	s.Get("", "/signup?invitation="+token).Want(200, "no longer valid")

	earlier := must(s.Operator.CreateInvitation(s.Ctx, client.NewInvitation{}))
	setSignUpMode(s, domain.SignUpsClosed)
	s.Do("", "POST", "/api/users/signup", `{"email":"ann@example.org","password":"x"}`).Want(403, "signups_closed")
	assert.Equal(t, "an earlier invitation", redeem(s, "cy", earlier.URL), 403)
	later := must(s.Operator.CreateInvitation(s.Ctx, client.NewInvitation{}))
	assert.Equal(t, "a later invitation", redeem(s, "cy", later.URL), 200)
	s.Get(s.Operator.Token(), "/invitations").Want(200, "paused while", "used up")

	setSignUpMode(s, domain.SignUpsInvitation)
	must(0, s.Operator.RevokeInvitation(s.Ctx, earlier.ID))
	assert.Equal(t, "a revoked invitation", redeem(s, "dee", earlier.URL), 403)
	s.WantNotInBackup(token)
}

func TestSignUpsWithApproval(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	widget := s.Embed("", domain.GuestsAllowed)
	post := s.Post(s.Member("Old"), "", "Welcome.")

	setSignUpMode(s, domain.SignUpsApproval)
	ann := s.Client("", "")
	u := must(ann.SignUp(s.Ctx, "ann@example.org", testserver.Password, "Ann", client.WithMessage("I ride <b>gravel</b>.")))
	must(0, ann.SignIn(s.Ctx, u.Email, testserver.Password))
	wantApproval := func(want domain.Approval, status int) {
		t.Helper()
		s.Until("the approval is "+string(want), func() bool { return must(ann.Me(s.Ctx)).Approval == want })
		s.Do(ann.Token(), "POST", testserver.CommentsPath(post), `{"text":"Hello."}`).Want(status)
		s.Do(ann.Token(), "POST", "/api/tickets", `{"kind":"report","postId":"`+post.ID.String()+`","text":"No."}`).
			Want(status)
	}

	wantApproval(domain.ApprovalPending, 403)
	s.Get(ann.Token(), "/").Want(200, "waiting for a moderator")
	s.Get("", "/u/"+u.Handle).Want(404)
	s.Get(ann.Token(), "/posts/"+post.ID.String()).Want(200).Lacks("<textarea")
	s.Get("", "/signup?invitation=expired").Want(200, "no longer valid", "A moderator approves")

	s.Until("the ticket", func() bool { return len(s.OpenTickets()) == 1 })
	ticket := s.OpenTickets()[0].ID
	s.Get(s.Operator.Token(), "/queue/"+ticket.String()).
		Want(200, "Request to join", "I ride &lt;b&gt;", "ann@example.org", "Approve sign-up")

	must(s.Operator.Decide(s.Ctx, ticket, "*", "reject", "We are full."))
	wantApproval(domain.ApprovalRejected, 403)
	s.Get(s.Operator.Token(), "/api/export").Want(200, `"unapproved":true`)

	s.Do(s.Operator.Token(), "POST", "/api/tickets/"+ticket.String()+"/undo", "").Want(200)
	wantApproval(domain.ApprovalPending, 403)

	must(s.Operator.Decide(s.Ctx, ticket, "*", "approve", ""))
	wantApproval("", 201)
	s.Get(ann.Token(), "/dashboard/notices").Want(200, "The sign-up was approved")

	invited := must(s.Client("", "").SignUp(s.Ctx, "bob@example.org", testserver.Password, "", client.WithInvitation(must(s.Operator.CreateInvitation(s.Ctx, client.NewInvitation{})).URL)))
	assert.Equal(t, "an invited member's approval", invited.Approval, "")

	guest, _ := widget.Tokens("guestName", "Kim")
	comment := widget.Fetch(guest, "POST", testserver.CommentsPath(post), `{"text":"Hello."}`).Want(201).Field("id")
	s.Ticket(func(t client.Ticket) bool { return t.Subject.String() == comment })
}

func TestApplicantLinkedToBan(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithProxy())
	sam := credentials("sam@example.org", testserver.Password)
	s.DoJSON("", "POST", "/api/users/signup", sam, "X-Forwarded-For", "192.0.2.1").Want(201)
	s.Ban("", s.SignIn(sam))

	setSignUpMode(s, domain.SignUpsApproval)
	must(s.Client("", "").SignUp(s.Ctx, "sam+2@example.org", testserver.Password, ""))
	s.Until("the ticket", func() bool { return len(s.OpenTickets()) == 1 })
	s.Get(s.Operator.Token(), "/queue").Want(200, "linked to a banned or muted author")
	s.Do(s.Operator.Token(), "POST", "/queue/"+s.OpenTickets()[0].ID.String()+"/author", "author-note=+").WantRedirect()
}
