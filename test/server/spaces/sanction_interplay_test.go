package spaces_test

import (
	"net/http"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func banWithRemoval(user domain.ID, author string) client.NewSanction {
	return client.NewSanction{User: user, Author: client.SanctionedAuthor{ID: author}, Kind: "ban", Policy: "spam",
		RemoveContent: true}
}

// The cases share one server, and each has a space of its own.
func TestSanctionsWithOtherFeatures(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	for _, tc := range []struct {
		space string
		run   func(*testing.T, game)
	}{
		{"two-bans", testUndoLeavesWhatAnotherBanRemoves}, {"own-appeal", testOperatorCannotLiftOwnSanctionByAppeal},
		{"removed-item", testItemRemovedByABan}, {"deleted-item", testUndoReopensNoTicketOfADeletedItem},
		{"reporter", testErasureEndsATrackRecord}, {"export", testExportHasAppealsAgainstSanctions},
		{"peer-appeal", testPeerCannotDecideAnAppeal},
	} {
		t.Run(tc.space, func(t *testing.T) {
			must(s.Operator.CreateSpace(s.ctx, tc.space, "The "+tc.space+" game"))
			tc.run(t, (&site{s.Site, t, t.Context()}).game(tc.space))
		})
	}
}

func testUndoLeavesWhatAnotherBanRemoves(_ *testing.T, g game) {
	sid := g.person("sid", "member", g.space)
	post := g.post(sid, g.space, "Cheap boards")
	inSpace := must(g.api.CreateSanction(g.ctx, g.space, banWithRemoval(sid.id, "")))
	g.awaitContent(inSpace.ID, "removed")
	everywhere := must(g.Operator.CreateSanction(g.ctx, "", banWithRemoval(sid.id, "")))
	g.awaitContent(everywhere.ID, "removed")

	must(g.api.UndoSanction(g.ctx, inSpace.ID))
	g.awaitContent(inSpace.ID, "restored")
	d := g.lastDecision(post)
	removed, _ := g.awaitContent(everywhere.ID, "removed")
	g.equal("after the first undo", []any{d.Status, d.Sanction, removed}, []any{domain.Rejected, everywhere.ID, 1})

	must(g.Operator.UndoSanction(g.ctx, everywhere.ID))
	g.awaitContent(everywhere.ID, "restored")
	g.equal("after the second undo", g.lastDecision(post).Status, domain.Approved)
	g.wantStatus(post, domain.Approved)
}

func testOperatorCannotLiftOwnSanctionByAppeal(_ *testing.T, g game) {
	ola, olga := g.person("ola", "operator", g.space), g.person("olga", "")
	must(g.Operator.SetRoles(g.ctx, olga.id, "operator"))
	must(0, olga.SignIn(g.ctx, "olga@example.org", password))
	for _, muted := range []person{ola, olga} {
		mute := must(g.Operator.CreateSanction(g.ctx, g.space, sanctionOf(muted, "mute")))
		appeal := must(muted.AppealSanction(g.ctx, mute.ID, "I was polite.")).Appeal
		for _, by := range []*client.Client{muted.Client, g.api} {
			g.equal("refused", statusOf(by.Decide(g.ctx, appeal, "*", "approve", "")) >= http.StatusForbidden, true)
		}
		g.equal("the appellant's view", statusOf(muted.Ticket(g.ctx, appeal)), 0)
		g.equal("another operator", statusOf(g.Operator.Decide(g.ctx, appeal, "*", "approve", "")), 0)
		g.equal("the mute", must(g.api.Sanction(g.ctx, mute.ID)).State, "lifted")
	}
}

func testPeerCannotDecideAnAppeal(_ *testing.T, g game) {
	mia, moe := g.person("mia", "moderator", g.space), g.person("moe", "moderator", g.space)
	otto := g.person("otto", "operator", g.space)
	mute := must(g.Operator.CreateSanction(g.ctx, g.space, sanctionOf(mia, "mute")))
	appeal := must(mia.AppealSanction(g.ctx, mute.ID, "I was polite.")).Appeal
	const refusal = "whose role is not below yours"
	id := appeal.String()
	g.expect(moe.Token(), "POST", "/api/tickets/"+id+"/decide", `{"outcome":"approve"}`, http.StatusForbidden, refusal)
	g.expect(moe.Token(), "POST", "/api/tickets/decide", `{"ids":["`+id+`"],"outcome":"approve"}`, http.StatusOK,
		refusal)
	g.pageSays(moe, "POST", "/queue/"+id+"/decide", "outcome=approve", http.StatusForbidden, refusal)
	g.pageSays(moe, "GET", "/queue/"+id, "", http.StatusOK, refusal)
	must(otto.Decide(g.ctx, appeal, "*", "approve", ""))
	g.equal("the mute", must(g.api.Sanction(g.ctx, mute.ID)).State, "lifted")
}

// The statement names the ban's policy in the author's language, and someone else decides the appeal.
func testItemRemovedByABan(_ *testing.T, g game) {
	line := kimsLine("1", "Gutes Spiel", true)
	line.Language = "de"
	must(g.api.Judge(g.ctx, g.space, line))
	hook := must(g.api.CreateWebhook(g.ctx, client.NewWebhook{})).ID
	g.awaitContent(must(g.api.CreateSanction(g.ctx, g.space, banWithRemoval(domain.ID{}, "kim"))).ID, "removed")
	g.equal("a moderator's events", g.decidedEvents(hook), "[1 reject false]")
	st := must(g.api.ExternalItem(g.ctx, g.space, "kim", "1")).Statement
	g.equal("the statement", []any{st.Restriction, st.Language, st.Policy.ID}, "[removed de spam]")
	g.equal("nobody has read it", []any{st.AutomatedDecision, must(g.api.Judge(g.ctx, g.space, line)).By}, "[true ]")
	g.equal("strikes", len(must(g.api.ExternalAuthor(g.ctx, g.space, "kim", client.Page{})).Strikes.Strikes), 0)

	appeal := must(g.appeal("kim", "1", "It was no spam."))
	g.equal("their own ban", statusOf(g.api.Decide(g.ctx, appeal.ID, "*", "reject", "")), http.StatusForbidden)
}

func testUndoReopensNoTicketOfADeletedItem(_ *testing.T, g game) {
	g.say("kim", "1", "Cheap boards")
	g.say("kim", "2", "Cheap clocks")
	deleted, kept := must(g.report("kim", "1", "ada", "Spam.", "")), must(g.report("kim", "2", "ada", "Spam.", ""))
	ban := must(g.api.CreateSanction(g.ctx, g.space, banWithRemoval(domain.ID{}, "kim")))
	g.awaitContent(ban.ID, "removed")
	g.until("the item is deleted", func() bool { return g.erased("items?author=kim&id=1") })
	must(g.api.UndoSanction(g.ctx, ban.ID))
	g.awaitContent(ban.ID, "restored")
	g.equal("the tickets", []any{must(g.api.Ticket(g.ctx, deleted.ID)).State, must(g.api.Ticket(g.ctx, kept.ID)).State},
		"[closed open]")
}

func testErasureEndsATrackRecord(_ *testing.T, g game) {
	g.say("kim", "1", "Cheap boards")
	ticket := must(g.report("kim", "1", "rex", "Spam.", ""))
	must(g.report("kim", "1", "ada", "Spam.", ""))
	g.until("the reporter is erased", func() bool { return g.erased("authors?id=rex") })
	rex := (&domain.OutsideText{Space: g.space, Writer: "rex"}).Author().ID
	record := must(g.Node.Services().Query.Tickets(g.ctx, domain.TicketFilter{Opener: rex}, domain.Page{Limit: 10}))
	g.equal("the track record", len(record.Tickets), 0)
	left := must(g.Node.Services().Tickets.Case(g.ctx, ticket.ID))
	g.equal("the ticket", []any{left.Ticket.State, len(left.Ticket.Reporters), left.Timeline[0].By.ID == rex},
		"[open 2 false]")
	g.page(g.Operator.Token(), "/queue/"+ticket.ID.String())
}

func testExportHasAppealsAgainstSanctions(_ *testing.T, g game) {
	mute := must(g.api.CreateSanction(g.ctx, g.space,
		client.NewSanction{Author: client.SanctionedAuthor{ID: "kim"}, Kind: "mute", Reason: "Insults."}))
	must(g.api.AppealSanction(g.ctx, mute.ID, "It was a quote."))
	tickets := must(g.api.ExternalAuthor(g.ctx, g.space, "kim", client.Page{})).Tickets
	if len(tickets) != 1 || tickets[0].Sanction != mute.ID || tickets[0].Reason != "It was a quote." {
		g.t.Errorf("the export has %+v, want the appeal", tickets)
	}
}
