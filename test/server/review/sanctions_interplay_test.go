package review_test

import (
	"net/http"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// The cases share one server, and each has a space of its own.
func TestSanctionsWithOtherFeatures(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	for _, tc := range []struct {
		space string
		run   func(*testserver.Site, testserver.Integration)
	}{
		{"two-bans", testUndoLeavesWhatAnotherBanRemoves}, {"own-appeal", testOperatorCannotLiftOwnSanctionByAppeal},
		{"removed-item", testItemRemovedByABan}, {"deleted-item", testUndoReopensNoTicketOfADeletedItem},
		{"reporter", testErasureEndsATrackRecord}, {"export", testExportHasAppealsAgainstSanctions},
		{"peer-appeal", testPeerCannotDecideAnAppeal},
	} {
		t.Run(tc.space, func(t *testing.T) {
			s := s.For(t)
			s.CreateSpace(tc.space)
			tc.run(s, s.Integration(tc.space))
		})
	}
}

func testUndoLeavesWhatAnotherBanRemoves(s *testserver.Site, app testserver.Integration) {
	sid := s.MemberOf("sid", "member", app.Space)
	post := s.Post(sid, app.Space, "Cheap boards")
	inSpace := must(app.API.CreateSanction(s.Ctx, app.Space, banWithRemoval(sid.ID, "")))
	s.AwaitSanctionContent(inSpace.ID, "removed")
	everywhere := must(s.Operator.CreateSanction(s.Ctx, "", banWithRemoval(sid.ID, "")))
	s.AwaitSanctionContent(everywhere.ID, "removed")

	must(app.API.UndoSanction(s.Ctx, inSpace.ID))
	s.AwaitSanctionContent(inSpace.ID, "restored")
	d := s.LastDecision(post.ID)
	removed, _ := s.AwaitSanctionContent(everywhere.ID, "removed")
	assert.Equal(s.T, "the status after the first undo", d.Status, domain.Rejected)
	assert.Equal(s.T, "the responsible ban", d.Sanction, everywhere.ID)
	assert.Equal(s.T, "items that the other ban removed", removed, 1)

	must(s.Operator.UndoSanction(s.Ctx, everywhere.ID))
	s.AwaitSanctionContent(everywhere.ID, "restored")
	assert.Equal(s.T, "after the second undo", s.LastDecision(post.ID).Status, domain.Approved)
	s.WantPostStatus(s.Operator, post, domain.Approved)
}

func testOperatorCannotLiftOwnSanctionByAppeal(s *testserver.Site, app testserver.Integration) {
	ola := s.MemberOf("ola", "operator", app.Space)
	olga := s.Member("olga")
	must(s.Operator.SetRoles(s.Ctx, olga.ID, "operator"))
	must(0, olga.SignIn(s.Ctx, "olga@example.org", testserver.Password))
	for _, muted := range []testserver.Member{ola, olga} {
		mute := must(s.Operator.CreateSanction(s.Ctx, app.Space, sanctionOf(muted, "mute")))
		appeal := must(muted.AppealSanction(s.Ctx, mute.ID, "I was polite.")).Appeal
		for _, by := range []*client.Client{muted.Client, app.API} {
			assert.Equal(s.T, "refused",
				testserver.StatusOf(by.Decide(s.Ctx, appeal, "*", "approve", "")) >= http.StatusForbidden, true)
		}
		assert.Equal(s.T, "the appellant's view", testserver.StatusOf(muted.Ticket(s.Ctx, appeal)), 200)
		assert.Equal(s.T, "another operator",
			testserver.StatusOf(s.Operator.Decide(s.Ctx, appeal, "*", "approve", "")), 200)
		assert.Equal(s.T, "the mute", must(app.API.Sanction(s.Ctx, mute.ID)).State, "lifted")
	}
}

func testPeerCannotDecideAnAppeal(s *testserver.Site, app testserver.Integration) {
	mia := s.MemberOf("mia", "moderator", app.Space)
	moe := s.MemberOf("moe", "moderator", app.Space)
	otto := s.MemberOf("otto", "operator", app.Space)
	mute := must(s.Operator.CreateSanction(s.Ctx, app.Space, sanctionOf(mia, "mute")))
	appeal := must(mia.AppealSanction(s.Ctx, mute.ID, "I was polite.")).Appeal
	const refusal = "whose role is not below yours"
	id := appeal.String()
	s.Do(moe.Token(), "POST", "/api/tickets/"+id+"/decide", `{"outcome":"approve"}`).Want(http.StatusForbidden, refusal)
	s.Do(moe.Token(), "POST", "/api/tickets/decide", `{"ids":["`+id+`"],"outcome":"approve"}`).
		Want(http.StatusOK, refusal)
	s.Do(moe.Token(), "POST", "/queue/"+id+"/decide", "outcome=approve").Want(http.StatusForbidden, refusal)
	s.Get(moe.Token(), "/queue/"+id).Want(http.StatusOK, refusal)
	must(otto.Decide(s.Ctx, appeal, "*", "approve", ""))
	assert.Equal(s.T, "the mute", must(app.API.Sanction(s.Ctx, mute.ID)).State, "lifted")
}

// The statement names the ban's policy in the author's language, and someone else decides the appeal.
func testItemRemovedByABan(s *testserver.Site, app testserver.Integration) {
	line := itemByKim("1", "Gutes Spiel", true)
	line.Language = "de"
	must(app.API.Judge(s.Ctx, app.Space, line))
	hook := must(app.API.CreateWebhook(s.Ctx, client.NewWebhook{})).ID
	s.AwaitSanctionContent(must(app.API.CreateSanction(s.Ctx, app.Space, banWithRemoval(domain.ID{}, "kim"))).ID,
		"removed")
	assert.Equal(s.T, "a moderator's events", app.HumanDecisions(hook), []string{"1 reject false"})
	st := must(app.API.ExternalItem(s.Ctx, app.Space, "kim", "1")).Statement
	assert.Equal(s.T, "the restriction", st.Restriction, "removed")
	assert.Equal(s.T, "the language", st.Language, "de")
	assert.Equal(s.T, "the policy", st.Policy.ID, "spam")

	assert.Equal(s.T, "the decision is automated", st.AutomatedDecision, true)
	assert.Equal(s.T, "the decider", must(app.API.Judge(s.Ctx, app.Space, line)).By, "")
	assert.Equal(s.T, "strikes",
		len(must(app.API.ExternalAuthor(s.Ctx, app.Space, "kim", client.Page{})).Strikes.Strikes), 0)

	appeal := must(app.Appeal("kim", "1", "It was no spam."))
	assert.Equal(s.T, "their own ban", testserver.StatusOf(app.API.Decide(s.Ctx, appeal.ID, "*", "reject", "")),
		http.StatusForbidden)
}

func testUndoReopensNoTicketOfADeletedItem(s *testserver.Site, app testserver.Integration) {
	app.Store("kim", "1", "Cheap boards")
	app.Store("kim", "2", "Cheap clocks")
	deleted := must(app.Report("kim", "1", "ada", "Spam.", ""))
	kept := must(app.Report("kim", "2", "ada", "Spam.", ""))
	ban := must(app.API.CreateSanction(s.Ctx, app.Space, banWithRemoval(domain.ID{}, "kim")))
	s.AwaitSanctionContent(ban.ID, "removed")
	app.Erase("items?author=kim&id=1")
	must(app.API.UndoSanction(s.Ctx, ban.ID))
	s.AwaitSanctionContent(ban.ID, "restored")
	assert.Equal(s.T, "the deleted item's ticket", must(app.API.Ticket(s.Ctx, deleted.ID)).State, domain.TicketClosed)
	assert.Equal(s.T, "the other ticket", must(app.API.Ticket(s.Ctx, kept.ID)).State, domain.TicketOpen)
}

func testErasureEndsATrackRecord(s *testserver.Site, app testserver.Integration) {
	app.Store("kim", "1", "Cheap boards")
	ticket := must(app.Report("kim", "1", "rex", "Spam.", ""))
	must(app.Report("kim", "1", "ada", "Spam.", ""))
	app.Erase("authors?id=rex")
	rex := (&domain.OutsideText{Space: app.Space, Writer: "rex"}).Author().ID
	record := must(s.Node.Services().Query.Tickets(s.Ctx, domain.TicketFilter{Opener: rex}, domain.Page{Limit: 10}))
	assert.Equal(s.T, "the track record", len(record.Tickets), 0)
	left := must(s.Node.Services().Tickets.Case(s.Ctx, ticket.ID))
	assert.Equal(s.T, "the ticket's state", left.Ticket.State, domain.TicketOpen)
	assert.Equal(s.T, "reporters", len(left.Ticket.Reporters), 2)
	assert.Equal(s.T, "the timeline names the erased reporter", left.Timeline[0].By.ID == rex, false)

	s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).Want(200)
}

func testExportHasAppealsAgainstSanctions(s *testserver.Site, app testserver.Integration) {
	mute := must(app.API.CreateSanction(s.Ctx, app.Space,
		client.NewSanction{Author: client.SanctionedAuthor{ID: "kim"}, Kind: "mute", Reason: "Insults."}))
	must(app.API.AppealSanction(s.Ctx, mute.ID, "It was a quote."))
	tickets := must(app.API.ExternalAuthor(s.Ctx, app.Space, "kim", client.Page{})).Tickets
	if len(tickets) != 1 || tickets[0].Sanction != mute.ID || tickets[0].Reason != "It was a quote." {
		s.T.Errorf("the export has %+v, want the appeal", tickets)
	}
}
