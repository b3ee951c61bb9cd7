package accounts_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// awaitApproval waits until an account reflects a state of its sign-up's ticket, and returns the ticket.
func awaitApproval(s *testserver.Site, name string, want domain.Approval) domain.ID {
	s.T.Helper()
	s.Until(fmt.Sprintf("the approval of %s is %q", name, want), func() bool {
		review := accountOf(s, name).SignUpReview
		return review.Applied > 0 && review.State == want
	})
	return accountOf(s, name).SignUpReview.Ticket
}

func applyToJoin(s *testserver.Site, name string) domain.ID {
	s.DoJSON("", "POST", "/api/users/signup", map[string]any{
		"email":    name + "@example.org",
		"password": testserver.Password,
		"name":     name,
		"message":  "Greetings from " + name,
	}).Want(201)
	return awaitApproval(s, name, domain.ApprovalPending)
}

func TestRejectedSignUpCanBeApproved(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	moderator := s.Moderator("Mia")

	setSignUpMode(s, domain.SignUpsApproval)
	ticket := applyToJoin(s, "ann")
	must(s.Operator.Decide(s.Ctx, ticket, "*", "reject", "We are full."))
	awaitApproval(s, "ann", domain.ApprovalRejected)

	// A moderator who has not seen the rejection does not overrule it.
	s.DoJSON(moderator.Token(), "POST", "/api/tickets/"+ticket.String()+"/decide",
		map[string]any{"outcome": "approve"}).Want(409)

	page := "/people/" + accountOf(s, "ann").ID.String()
	b := s.SignedInBrowser(moderator.Email, testserver.Password)
	b.Submit(b.Get(page), page+"/approve", url.Values{}).Want(200, "The sign-up was approved.")
	awaitApproval(s, "ann", "")
	wantPublic(s, s.Post(s.SignIn(credentials("ann@example.org", testserver.Password)), "", "Hello at last"))
}

func TestUnconfirmedApplicantsAreEmailed(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	setSignUpMode(s, domain.SignUpsApproval)
	for outcome, want := range map[string]string{"approve": "was approved", "reject": "> We are full."} {
		ticket := applyToJoin(s, outcome)
		s.EmailedToken(outcome+"@example.org", "/verify")
		must(s.Operator.Decide(s.Ctx, ticket, "*", outcome, "We are full."))

		m := s.SMTP.Next()
		if m.To != outcome+"@example.org" || !strings.Contains(m.Text, want) {
			t.Errorf("%s got:\n%s", m.To, m.Text)
		}
	}
}

func TestInvitedPeopleShareANetwork(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail(),
		testserver.WithConfig(func(c *config.Config) { c.Limits = 0.2 })) // one sign-up an hour

	s.DoJSON("", "POST", "/api/users/signup", credentials("first@example.org", testserver.Password)).Want(201)
	for _, mode := range []domain.SignUpMode{domain.SignUpsInvitation, domain.SignUpsOpen} {
		setSignUpMode(s, mode)
		link := must(s.Operator.CreateInvitation(s.Ctx, client.NewInvitation{MaxUses: new(2)})).URL
		b := s.Browser()
		b.Submit(b.Get(strings.TrimPrefix(link, s.URL)), "/signup",
			url.Values{"email": {string(mode) + "@example.org"}, "password": {testserver.Password}}).Want(200)
		for i, status := range []int{201, 429} {
			s.DoJSON("", "POST", "/api/users/signup", map[string]any{
				"email":      fmt.Sprint(mode, i, "@example.org"),
				"password":   testserver.Password,
				"invitation": link,
			}).Want(status)
		}
	}
}

func TestScriptedSignUpsLeaveMembersTheirEmails(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail(), testserver.WithConfig(func(c *config.Config) {
		c.Limits = 0.2 // six emails an hour without a challenge
	}), testserver.WithProxy())
	ann := s.Verify(s.Member("Ann"))
	for i := range 6 {
		s.DoJSON("", "POST", "/api/users/signup", credentials(fmt.Sprint("u", i, "@example.org"), testserver.Password),
			"X-Forwarded-For", fmt.Sprint("203.0.113.", i+1)).Want(201)
	}

	s.RequestEmailChange(ann, "new@example.org")
	last := s.SignIn(credentials("u5@example.org", testserver.Password))
	s.DoJSON(last.Token(), "POST", "/api/users/verify", map[string]any{}).Want(202)
	s.Verify(last)
}

func TestInvitationsFollowTheirCreator(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	olga := setServerRole(s, s.Member("Olga"), "operator")

	setSignUpMode(s, domain.SignUpsInvitation)
	link := s.DoJSON(olga.Token(), "POST", "/api/invitations", map[string]any{"maxUses": 5}).Want(201).Field("url")
	join := func(email string) browser.Response {
		return s.DoJSON("", "POST", "/api/users/signup",
			map[string]any{"email": email, "password": testserver.Password, "invitation": link})
	}

	setServerRole(s, olga, "user")
	join("ann@example.org").Want(403)
	s.Get(s.Operator.Token(), "/api/invitations").Want(200, olga.ID.String(), `"suspended":true`)
	s.Get(s.Operator.Token(), "/invitations").Want(200, accountOf(s, "olga").Name, "its creator")

	setServerRole(s, olga, "operator")
	join("ann@example.org").Want(201)
	s.Suspend(olga)
	join("bob@example.org").Want(403)
}

func TestExportsCarrySignUpReviews(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	to := testserver.Start(t, testserver.WithEmail())

	setSignUpMode(from, domain.SignUpsApproval)
	ann := applyToJoin(from, "ann")
	bob := applyToJoin(from, "bob")
	must(from.Operator.Decide(from.Ctx, applyToJoin(from, "cy"), "*", "reject", "We are full."))
	awaitApproval(from, "cy", domain.ApprovalRejected)

	importExportOf(to, from, from.Operator.Token())
	staff := to.Operator.Token()
	to.Get(staff, "/queue/"+awaitApproval(to, "ann", domain.ApprovalPending).String()).Want(200, "Greetings from ann")
	to.Get(staff, "/queue/"+awaitApproval(to, "cy", domain.ApprovalRejected).String()).
		Want(200, "Greetings from cy", "We are full.")

	decidedHere := awaitApproval(to, "bob", domain.ApprovalPending)
	must(to.Operator.Decide(to.Ctx, decidedHere, "*", "reject", "Not here."))
	for name, ticket := range map[string]domain.ID{"ann": ann, "bob": bob} {
		must(from.Operator.Decide(from.Ctx, ticket, "*", "approve", ""))
		awaitApproval(from, name, "")
	}

	importExportOf(to, from, from.Operator.Token())
	awaitApproval(to, "ann", "")
	decided := must(to.Node.Services().Tickets.Ticket(to.Ctx, decidedHere))
	assert.Equal(t, "the decision made here", decided.Outcome, "reject")
}
