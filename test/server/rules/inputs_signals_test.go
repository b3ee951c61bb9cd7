package rules_test

import (
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestEmailSignalsAndAttributes(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.Member("ada")
	s.SetRules("", `{"name":"unverified","when":{"all":[{"field":"author.emailVerified","op":"is","value":false},
		{"field":"author.emailDomain","op":"inDomains","value":["example.org"]}]}}`,
		`{"name":"novice","action":"reject","when":{"field":"author.attributes.level","op":"lt","value":5}}`)

	p := s.Post(ada, "", "A fine day")
	assert.Equal(t, "an unverified author's post", p.Status, domain.Held)
	d := s.LastDecision(p.ID)
	s.WantSameReplay(d.ID)

	must(0, ada.RemoveMe(s.Ctx, testserver.Password))
	s.Until("the email domain is erased", func() bool {
		seen, err := s.Node.Services().Moderation.Seen(s.Ctx, d.ID)
		return err != nil || seen.Signals == nil ||
			(seen.Signals.EmailDomain == "" && seen.Signals.EmailVerified == nil)
	})

	judge := func(attributes map[string]any) (client.Verdict, error) {
		text := testserver.Item(strconv.Itoa(len(attributes)), "Good game")
		text.Keep = true
		text.Author.Attributes = attributes
		return s.Operator.Judge(s.Ctx, "chess", text)
	}
	assert.Equal(t, "no attributes", must(judge(nil)).Action, "allow")
	assert.Equal(t, "a high level", must(judge(map[string]any{"level": 9})).Action, "allow")
	v := must(judge(map[string]any{"level": 3, "id": uint64(1<<63 + 1), "vip": false, "clan": "Ü", "none": nil}))
	assert.Equal(t, "a low level", v.Action, "reject")
	assert.Equal(t, "what rules saw", must(s.Node.Services().Moderation.Seen(s.Ctx, v.Decision)).Signals.Attributes,
		map[string]string{"clan": "Ü", "id": "9223372036854775809", "level": "3", "vip": "false"})
	s.WantSameReplay(v.Decision)

	many := map[string]any{}
	for i := range domain.MaxAttributes + 1 {
		many[strings.Repeat("a", i+1)] = i
	}
	for _, bad := range []map[string]any{many, {"a b": 1}, {"": 1}, {"a": []int{1}}, {"a": strings.Repeat("x", 201)}} {
		assert.Equal(t, "invalid attributes", testserver.StatusOf(judge(bad)), http.StatusBadRequest)
	}
}

func TestReportsTriggerRules(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	bob := s.Member("bob")
	cat := s.Member("cat")
	report := func(p client.Post, by ...testserver.Member) (ticket client.Ticket) {
		for _, reporter := range by {
			ticket = must(reporter.Report(s.Ctx, domain.KindPost, p.ID, "Rude."))
		}
		return ticket
	}
	wantNote := func(ticket client.Ticket) {
		t.Helper()
		assert.Equal(t, "the ticket's notes", must(s.Operator.Ticket(s.Ctx, ticket.ID)).Notes, 1)
	}

	old := s.Post(ada, "", "On apples")
	kept := s.Post(ada, "", "Some pears")
	ignored := s.Post(ada, "", "Ripe plums")
	s.SetRules("", testserver.WordRule("apples", "reject"),
		`{"name":"reported","when":{"field":"reports","op":"gte","value":2}}`)

	report(old, bob, bob)
	ticket := report(kept, bob, cat)
	s.WantPostStatus(s.Operator, kept, domain.Held)
	assert.Equal(t, "a rule that ignores reports", len(must(s.Operator.Decisions(s.Ctx, old.ID))), 1)
	d := s.LastDecision(kept.ID)
	assert.Equal(t, "reports", d.Reports, 2)
	s.WantSameReplay(d.ID)
	wantNote(ticket)
	assert.Equal(t, "the author's counts", must(s.Operator.History(s.Ctx, ada.ID)).Rules,
		domain.Counts{Approved: 2, Held: 1, Reports: 2})

	must(s.Operator.Decide(s.Ctx, ticket.ID, "", domain.OutcomeApprove, ""))
	s.WantPostStatus(s.Operator, kept, domain.Approved)
	report(kept, bob, cat)
	ticket = report(ignored, bob, cat)
	s.WantPostStatus(s.Operator, ignored, domain.Held)
	wantNote(ticket)
	assert.Equal(t, "decisions after a moderator's", len(must(s.Operator.Decisions(s.Ctx, kept.ID))), 3)

	must(s.Operator.Decide(s.Ctx, ticket.ID, "", domain.OutcomeAnswered, ""))
	s.Ticket(func(t client.Ticket) bool { return t.Subject == ignored.ID && t.Kind == domain.TicketHeld })
	held := must(s.Operator.Tickets(s.Ctx, client.TicketFilter{Kind: domain.TicketHeld}, client.Page{})).Items
	assert.Equal(t, "held tickets", len(held), 1)

	report(old, cat) // the rule about apples is stricter, but only the count may act
	s.WantPostStatus(s.Operator, old, domain.Held)
	must(ada.EditPost(s.Ctx, old.ID, must(ada.Post(s.Ctx, old.ID)).ETag, "Other", "Quite different words"))
	s.WantPostStatus(s.Operator, old, domain.Held)
}

func TestPublishAndQueue(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.Member("ada")
	bob := s.Member("bob")
	s.SetRules("", testserver.WordRule("apples", "review"))
	p := s.Post(ada, "", "On apples")
	assert.Equal(t, "the post", p.Status, domain.Approved)
	ticket := s.TicketAbout(p.ID)

	reports := func() (n uint64) {
		for _, day := range must(s.Node.Services().Query.Statistics(s.Ctx, time.Time{})).Days {
			n += day.Reports
		}
		return n
	}
	assert.Equal(t, "reports in the statistics", reports(), 0)
	assert.Equal(t, "the author's view", testserver.StatusOf(ada.Ticket(s.Ctx, ticket.ID)), http.StatusNotFound)
	assert.Equal(t, "a user's report", must(bob.Report(s.Ctx, domain.KindPost, p.ID, "Rude.")).ID, ticket.ID)
	s.WaitIdle()
	assert.Equal(t, "reports after a user's report", reports(), 1)

	const note = "for moderators only"
	s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).Want(200, note)
	for path, reader := range map[string]testserver.Member{
		"/api/decisions?subject=" + p.ID.String(): ada,
		"/api/tickets/" + ticket.ID.String():      bob,
		"/tickets/" + ticket.ID.String():          bob,
	} {
		s.Get(reader.Token(), path).Want(200).Lacks(note)
	}

	must(s.Operator.Decide(s.Ctx, ticket.ID, "", domain.OutcomeReject, ""))
	s.WantPostStatus(s.Operator, p, domain.Rejected)
	assert.Equal(t, "reports", must(s.Operator.History(s.Ctx, ada.ID)).Rules.Reports, 1)

	text := testserver.Item("1", "More apples")
	text.Keep = true
	assert.Equal(t, "external content", must(s.Operator.Judge(s.Ctx, "chess", text)).Action, "flag")
	text.Revision = 2
	text.Text = "Other apples"
	must(s.Operator.Judge(s.Ctx, "chess", text))
	ticket = s.Ticket(func(t client.Ticket) bool { return t.Outside != nil && t.Outside.Text == text.Text })
	must(s.Operator.Decide(s.Ctx, ticket.ID, "", domain.OutcomeReject, ""))
	assert.Equal(t, "after the rejection", must(s.Operator.Judge(s.Ctx, "chess", text)).Action, "reject")
}

func TestAllowExemptsFromOtherRules(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess")
	allow := testserver.WordRule("more", "allow", `"exempt":["blocklist"],`)
	s.SetRules("chess", allow)
	assert.Equal(t, "a space's rule against the server's",
		s.Post(ada, "chess", testserver.HeldText).Status, domain.Held)

	s.SetRules("", allow)
	v := must(s.Operator.Judge(s.Ctx, "golf", testserver.Item("1", testserver.HeldText)))
	assert.Equal(t, "the verdict: action", v.Action, "allow")
	assert.Equal(t, "the verdict: hits", v.Hits, nil)
	assert.Equal(t, "the verdict: reason", v.Reason, "")

	p := s.Post(s.Member("bob"), "", testserver.HeldText)
	assert.Equal(t, "the post", p.Status, domain.Approved)
	s.WantSameReplay(s.LastDecision(p.ID).ID)
	assert.Equal(t, "holds in the statistics", must(s.Operator.RuleStats(s.Ctx, "blocklist"))[0].Actions["hold"], 1)
}
