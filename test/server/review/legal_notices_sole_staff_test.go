package review_test

import (
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// awaitEmailWith skips all other emails.
func awaitEmailWith(s *testserver.Site, to, text string) {
	for {
		if m := s.SMTP.Next(); m.To == to && strings.Contains(m.Text, text) {
			return
		}
	}
}

func TestSoleOperatorHandlesNotice(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	owner := s.Owner()
	s.Key("", "read", "moderate")

	thread := s.Post(owner, "", "Where does everybody live?")
	comment := s.Comment(s.Member("Ann"), thread.ID, "She lives at the old mill.")

	n := sendNotice(s, "Kim", postURL(s, thread))
	ticket := s.TicketAbout(thread.ID)
	wantInTicket(s, owner, ticket, "says Kim")
	wantHiddenAt(s, owner, ticketViews(ticket), "Kim Sender", "senders.example")
	awaitEmailWith(s, testserver.OperatorEmail, reviewPathOf(ticket))
	s.Get(owner.Token(), "/admin").Want(200, reviewPathOf(ticket))

	submitNoticeForm(s, owner, ticket, "do=reply&text=Which+comment")
	assert.Equal(t, "the answer", n.submit("", "do", "answer", "link", "0", "text", "The last one."), 303)
	must(owner.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	assert.Equal(t, "the objection", n.submit("", "link", "0", "text", "It is my home."), 303)
	ticket = s.TicketAbout(thread.ID)
	wantInTicket(s, owner, ticket, "Which comment", "The last one.", "It is my home.")

	submitNoticeForm(s, owner, ticket, "do=attach&url="+postURL(s, thread)+"/comments/"+comment.ID.String())
	ticket = s.OpenTickets()[0]
	wantInTicket(s, owner, ticket, "says Kim", "old mill")
	wantHiddenAt(s, owner, ticketViews(ticket), "Kim Sender", "senders.example")
	must(owner.Decide(s.Ctx, ticket.ID, "*", "reject", ""))
	awaitEmailWith(s, "kim@senders.example", "We removed the content.")
}

func TestSoleOperatorFollowsStaffChanges(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	owner := s.Owner()
	sid := s.Verify(s.Moderator("sid"))
	s.Do(sid.Token(), "PATCH", "/api/users/me/email-settings", `{"tickets":"immediate"}`).Want(200)

	p := s.Post(owner, "", "A rude remark.")
	sendNotice(s, "Kim", postURL(s, p))
	ticket := must(s.Member("Annabel").Report(s.Ctx, domain.KindPost, p.ID, "This hurts."))
	awaitEmailWith(s, "sid@example.org", reviewPathOf(ticket))
	submitNoticeForm(s, sid, ticket, "do=reply&text=Dear+Kim+Sender")
	must(sid.Note(s.Ctx, ticket.ID, "Annabel is right."))

	after := func(change func()) {
		t.Helper()
		wantHiddenAt(s, owner, ticketViews(ticket), "says Kim", "This hurts.")
		change()
		wantInTicket(s, owner, ticket, "says Kim", "This hurts.")
		wantHiddenAt(s, owner, ticketViews(ticket), "Kim Sender", "senders.example", "Annabel")
	}

	var ban client.Sanction
	after(func() { ban = s.Ban("", sid) })
	s.Do(owner.Token(), "DELETE", "/api/sanctions/"+ban.ID.String(), "")
	after(func() { must(owner.Disable(s.Ctx, sid.ID)) })
	s.Do(owner.Token(), "POST", "/api/users/"+sid.ID.String()+"/enable", "").Want(200)
	after(func() { must(owner.SetRoles(s.Ctx, sid.ID, "user")) })

	s.Advance(6 * time.Minute)
	awaitEmailWith(s, testserver.OperatorEmail, reviewPathOf(ticket))
}

func TestSoleImpartialModeratorDropsOut(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	owner := s.Owner()
	moe := s.MemberOf("moe", "moderator", "chess")

	decided := s.Post(owner, "chess", "The first remark.")
	n := sendNotice(s, "Kim", postURL(s, decided))
	first := s.TicketAbout(decided.ID)
	must(moe.Decide(s.Ctx, first.ID, "*", "approve", ""))
	n.submit("", "link", "0", "text", "Look again.")
	wantInTicket(s, owner, s.TicketAbout(decided.ID), "says Kim", "Look again.")

	moes := s.Post(moe, "chess", "I agree with that.")
	sendNotice(s, "Lee", postURL(s, moes), postURL(s, s.Post(owner, "chess", "Something about both.")))
	wantInTicket(s, owner, s.TicketAbout(moes.ID), "says Lee")
	wantHiddenAt(s, owner, ticketViews(s.TicketAbout(moes.ID)), "Lee Sender")

	for text, by := range map[string]testserver.Member{"Passed up by a colleague.": moe, "Escalated by its author.": owner} {
		p := s.Post(owner, "chess", text)
		sendNotice(s, "Max", postURL(s, p))
		ticket := must(by.Escalate(s.Ctx, s.TicketAbout(p.ID).ID, "Not for me."))
		assert.Equal(t, text, strings.Contains(s.Get(owner.Token(), reviewPathOf(ticket)).Want(200).Body, "says Max"),
			by.ID == moe.ID)
	}

	must(0, owner.RemoveSpaceMember(s.Ctx, "chess", moe.ID))
	wantHiddenAt(s, owner, ticketViews(first), "says Kim")

	otto := s.MemberOf("otto", "operator", "golf")
	ottos := s.Post(otto, "golf", "I run this space alone.")
	sendNotice(s, "Pat", postURL(s, ottos))
	wantHiddenAt(s, otto, ticketViews(s.TicketAbout(ottos.ID)), "says Pat")
	wantInTicket(s, owner, s.TicketAbout(ottos.ID), "Pat Sender")
}

func TestSoleOperatorDecidesOwnSanctionAppeal(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	heir := s.Member("heir")
	ban := s.Ban("", heir)
	must(s.Operator.SetRoles(s.Ctx, heir.ID, "user", "operator"))
	must(0, heir.SignIn(s.Ctx, "heir@example.org", testserver.Password))
	must(heir.AppealSanction(s.Ctx, ban.ID, "That was long ago."))
	appeal := s.OpenTickets()[0]
	assert.Equal(t, "beside another operator",
		testserver.StatusOf(heir.Decide(s.Ctx, appeal.ID, "*", "approve", "")), 403)

	must(s.Node.Services().Users.SetRoles(s.Ctx, domain.SetRoles{ // the ban keeps the heir from doing that
		Meta:  domain.Meta{At: s.Now()},
		By:    domain.Principal{ID: heir.ID, Roles: domain.RoleOperator},
		User:  s.Owner().ID,
		Roles: domain.RoleUser | domain.RoleModerator,
	}))
	s.Get(heir.Token(), reviewPathOf(appeal)).Want(200, reviewPathOf(appeal)+"/decide")
	if _, err := heir.Decide(s.Ctx, appeal.ID, "*", "approve", ""); err != nil {
		t.Fatal(err)
	}

	s.Until("the suspension ends", func() bool {
		return !must(s.Node.Services().Users.User(s.Ctx, heir.ID)).Suspension.Active(time.Now())
	})
}

func TestNoticeContextReachesReviewers(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	owner := s.Owner()
	ann := s.Member("Ann")

	p := s.Post(ann, "", "She lives at the old mill.")
	sendNotice(s, "Kim", postURL(s, p))
	first := s.TicketAbout(p.ID)
	s.Do(owner.Token(), "DELETE", "/api/posts/"+p.ID.String(), "", "If-Match", "*")

	sendNotice(s, "Lee", postURL(s, p))
	late := s.OpenTickets()[0]
	s.Get(owner.Token(), reviewPathOf(late)).Want(200, "old mill", ">removed<")

	appeal := must(ann.Appeal(s.Ctx, domain.KindPost, p.ID, "It is a museum."))
	wantInTicket(s, owner, appeal, first.ID.String(), late.ID.String())
	wantHiddenAt(s, ann, []string{"/api/tickets/" + appeal.ID.String()}, late.ID.String())
	must(owner.Decide(s.Ctx, appeal.ID, "*", "reject", ""))
}

func TestNoticeContextSelectsSpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	moe := s.MemberOf("moe", "moderator", "chess")
	for space, origins := range map[string]string{"chess": `"https://chess.example",`, "golf": ""} {
		s.Do(s.Operator.Token(), "PUT", "/api/embed/settings?space="+space,
			`{"origins":[`+origins+`"https://shared.example"]}`).Want(200)
	}

	for link, space := range map[string]string{
		"https://chess.example/openings?utm_source=feed": "chess",
		"www.chess.example/openings#comments":            "chess",
		s.URL + "/spaces/chess":                          "chess",
		s.URL + "/spaces/missing":                        "",
		"https://elsewhere.example/spaces/chess":         "",
		"https://shared.example/hello":                   "",
	} {
		n := sendNotice(s, "Kim", link)
		for range 2 { // the first and the second review
			ticket := s.OpenTickets()[0]
			assert.Equal(t, link, ticket.Space, space)
			if ticket.Space != "" {
				wantInTicket(s, moe, ticket, "says Kim")
			}

			must(s.Operator.Decide(s.Ctx, ticket.ID, "*", "answered", ""))
			n.submit("", "link", "0", "text", "Look again.")
		}
	}
}

func TestNoticeWithoutName(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	for _, contact := range []string{"", `"email":"kim@senders.example",`, `"name":"Kim",`} {
		s.Do("", "POST", "/api/legal-notices",
			`{`+contact+`"urls":["blog.example/a"],"category":"violence","explanation":"A threat.","goodFaith":true}`).
			Want(202)
	}
}

func TestNoticeWithUnknownAuthorHidesSender(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	owner := s.Owner()
	ann := s.Member("Ann")

	check := func() {
		t.Helper()
		for _, ticket := range s.OpenTickets() {
			wantInTicket(s, owner, ticket, "says Kim")
			wantHiddenAt(s, owner, ticketViews(ticket), "Kim Sender", "senders.example")
		}
	}

	sendNotice(s, "Kim", "https://blog.example/hello")
	check()

	submitNoticeForm(s, owner, s.OpenTickets()[0], "do=attach&url="+postURL(s, s.Post(ann, "", "Any other post.")))
	check()

	sendNotice(s, "Kim", postURL(s, s.Post(ann, "", "I agree with the article.")), "https://blog.example/hello")
	check()

	b := s.Embed("", domain.GuestsAllowed)
	guest, _ := b.Tokens("guestName", "Gil")
	made := b.Fetch(guest, "POST", "/api/embed/comments", `{"url":"https://default.example/a","text":"Well said."}`)
	thread := client.Post{ID: must(domain.ParseID(made.Want(201).Field("postId")))}
	sendNotice(s, "Kim", postURL(s, thread))
	wantHiddenAt(s, owner, ticketViews(s.TicketAbout(thread.ID)), "Kim Sender", "senders.example")
}
