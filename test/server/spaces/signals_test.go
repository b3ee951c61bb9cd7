package spaces_test

import (
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

// conditions saves the rules of a space, or of the server.
func (s *site) conditions(space string, rules ...string) {
	must(s.Node.Services().RuleEditor.SaveConditions(s.ctx, domain.SaveConditions{Space: space,
		IfMatch: domain.AnyMatch, By: domain.Principal{ID: domain.ID{0, 1}, Roles: domain.RoleOperator},
		Config: []byte(`{"rules":[` + strings.Join(rules, ",") + `]}`)}))
}

// onWord is a rule that is named after the word on which it acts.
func onWord(word, action string, more ...string) string {
	return `{"name":"` + word + `","action":"` + action + `","note":"for moderators only",` + strings.Join(more, "") +
		`"when":{"field":"text","op":"containsWord","value":["` + word + `"]}}`
}

func (s *site) wantStatus(p client.Post, want domain.Status) {
	s.t.Helper()
	s.equal("the status of "+p.Title, must(s.Operator.Post(s.ctx, p.ID)).Status, want)
}

// becomes waits until a background job has given a post a status.
func (s *site) becomes(p client.Post, want domain.Status) {
	s.t.Helper()
	s.until(p.Title+" is "+want.String(), func() bool { return must(s.Operator.Post(s.ctx, p.ID)).Status == want })
}

func (s *site) ticketAbout(p client.Post) client.Ticket {
	s.t.Helper()
	return s.ticket(func(t client.Ticket) bool { return t.Subject == p.ID })
}

func (s *site) lastDecision(p client.Post) domain.Decision {
	all := must(s.Operator.Decisions(s.ctx, p.ID))
	return all[len(all)-1]
}

func (s *site) replays(decision domain.ID) {
	s.t.Helper()
	if r := must(s.Operator.Replay(s.ctx, decision)); !r.Same {
		s.t.Errorf("the decision does not replay: %+v", r)
	}
}

func (s *site) page(token, path string) string {
	s.t.Helper()
	status, text := s.request(token, http.MethodGet, path, "")
	s.equal(path, status, http.StatusOK)
	return text
}

func TestEmailSignalsAndAttributes(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "")
	s.conditions("", `{"name":"unverified","when":{"all":[{"field":"author.emailVerified","op":"is","value":false},
		{"field":"author.emailDomain","op":"inDomains","value":["example.org"]}]}}`,
		`{"name":"novice","action":"reject","when":{"field":"author.attributes.level","op":"lt","value":5}}`)
	p := s.post(ada, "", "A fine day")
	s.equal("an unverified author's post", p.Status, domain.Held)
	d := s.lastDecision(p)
	s.replays(d.ID)
	must(0, ada.RemoveMe(s.ctx, password))
	s.until("the email domain is erased", func() bool {
		seen, err := s.Node.Services().Moderation.Seen(s.ctx, d.ID)
		return err != nil || seen.Signals == nil || seen.Signals.EmailDomain == "" && seen.Signals.EmailVerified == nil
	})

	judge := func(attributes map[string]any) (client.Verdict, error) {
		text := line(strconv.Itoa(len(attributes)), "Good game")
		text.Keep, text.Author.Attributes = true, attributes
		return s.Operator.Judge(s.ctx, "chess", text)
	}
	s.equal("no attributes", must(judge(nil)).Action, "allow")
	s.equal("a high level", must(judge(map[string]any{"level": 9})).Action, "allow")
	v := must(judge(map[string]any{"level": 3, "id": uint64(1<<63 + 1), "vip": false, "clan": "Ü", "none": nil}))
	s.equal("a low level", v.Action, "reject")
	s.equal("what rules saw", must(s.Node.Services().Moderation.Seen(s.ctx, v.Decision)).Signals.Attributes,
		"map[clan:Ü id:9223372036854775809 level:3 vip:false]")
	s.replays(v.Decision)
	many := map[string]any{}
	for i := range domain.MaxAttributes + 1 {
		many[strings.Repeat("a", i+1)] = i
	}
	for _, bad := range []map[string]any{many, {"a b": 1}, {"": 1}, {"a": []int{1}}, {"a": strings.Repeat("x", 201)}} {
		s.equal("invalid attributes", statusOf(judge(bad)), http.StatusBadRequest)
	}
}

func TestReportsTriggerRules(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob, cat := s.person("ada", ""), s.person("bob", ""), s.person("cat", "")
	report := func(p client.Post, by ...person) (ticket client.Ticket) {
		for _, one := range by {
			ticket = must(one.Report(s.ctx, domain.KindPost, p.ID, "Rude."))
		}
		return ticket
	}
	wantNote := func(ticket client.Ticket) {
		t.Helper()
		s.equal("the ticket's notes", must(s.Operator.Ticket(s.ctx, ticket.ID)).Notes, 1)
	}
	old, kept, ignored := s.post(ada, "", "On apples"), s.post(ada, "", "Some pears"), s.post(ada, "", "Ripe plums")
	s.conditions("", onWord("apples", "reject"), `{"name":"reported","when":{"field":"reports","op":"gte","value":2}}`)
	report(old, bob, bob)
	ticket := report(kept, bob, cat)
	s.wantStatus(kept, domain.Held)
	s.equal("a rule that ignores reports", len(must(s.Operator.Decisions(s.ctx, old.ID))), 1)
	d := s.lastDecision(kept)
	s.equal("reports", d.Reports, 2)
	s.replays(d.ID)
	wantNote(ticket)
	s.equal("the author's counts", must(s.Operator.History(s.ctx, ada.id)).Rules,
		domain.Counts{Approved: 2, Held: 1, Reports: 2})

	must(s.Operator.Decide(s.ctx, ticket.ID, "", domain.OutcomeApprove, ""))
	s.wantStatus(kept, domain.Approved)
	report(kept, bob, cat)
	ticket = report(ignored, bob, cat)
	s.wantStatus(ignored, domain.Held)
	wantNote(ticket)
	s.equal("decisions after a moderator's", len(must(s.Operator.Decisions(s.ctx, kept.ID))), 3)

	must(s.Operator.Decide(s.ctx, ticket.ID, "", domain.OutcomeAnswered, ""))
	s.ticket(func(t client.Ticket) bool { return t.Subject == ignored.ID && t.Kind == domain.TicketHeld })
	held := must(s.Operator.Tickets(s.ctx, client.TicketFilter{Kind: domain.TicketHeld}, client.Page{})).Items
	s.equal("held tickets", len(held), 1)

	report(old, cat) // the rule about apples is stricter, but only the count may act
	s.wantStatus(old, domain.Held)
	must(ada.EditPost(s.ctx, old.ID, must(ada.Post(s.ctx, old.ID)).ETag, "Other", "Quite different words"))
	s.wantStatus(old, domain.Held)
}

func TestPublishAndQueue(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob := s.person("ada", ""), s.person("bob", "")
	s.conditions("", onWord("apples", "review"))
	p := s.post(ada, "", "On apples")
	s.equal("the post", p.Status, domain.Approved)
	ticket := s.ticketAbout(p)
	reports := func() (n uint64) {
		for _, day := range must(s.Node.Services().Query.Statistics(s.ctx, time.Time{})).Days {
			n += day.Reports
		}
		return n
	}
	s.equal("reports in the statistics", reports(), 0)
	s.equal("the author's view", statusOf(ada.Ticket(s.ctx, ticket.ID)), http.StatusNotFound)
	s.equal("a user's report", must(bob.Report(s.ctx, domain.KindPost, p.ID, "Rude.")).ID, ticket.ID)
	s.WaitIdle()
	s.equal("reports after a user's report", reports(), 1)
	const note = "for moderators only"
	page := s.page(s.Operator.Token(), "/queue/"+ticket.ID.String())
	s.equal("the note on the moderator's page", strings.Contains(page, note), true)
	for path, who := range map[string]person{"/api/decisions?subject=" + p.ID.String(): ada,
		"/api/tickets/" + ticket.ID.String(): bob, "/tickets/" + ticket.ID.String(): bob} {
		s.equal("the note in "+path, strings.Contains(s.page(who.Token(), path), note), false)
	}
	must(s.Operator.Decide(s.ctx, ticket.ID, "", domain.OutcomeReject, ""))
	s.wantStatus(p, domain.Rejected)
	s.equal("reports", must(s.Operator.History(s.ctx, ada.id)).Rules.Reports, 1)

	text := line("1", "More apples")
	text.Keep = true
	s.equal("external content", must(s.Operator.Judge(s.ctx, "chess", text)).Action, "flag")
	text.Revision, text.Text = 2, "Other apples"
	must(s.Operator.Judge(s.ctx, "chess", text))
	ticket = s.ticket(func(t client.Ticket) bool { return t.Outside != nil && t.Outside.Text == text.Text })
	must(s.Operator.Decide(s.ctx, ticket.ID, "", domain.OutcomeReject, ""))
	s.equal("after the rejection", must(s.Operator.Judge(s.ctx, "chess", text)).Action, "reject")
}

func TestAllowExemptsFromOtherRules(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "member", "chess")
	allow := onWord("more", "allow", `"exempt":["blocklist"],`)
	s.conditions("chess", allow)
	s.equal("a space's rule against the server's", s.post(ada, "chess", shortened).Status, domain.Held)

	s.conditions("", allow)
	v := must(s.Operator.Judge(s.ctx, "golf", line("1", shortened)))
	s.equal("the verdict", []any{v.Action, v.Hits, v.Reason}, []any{"allow", []string{}, ""})
	p := s.post(s.person("bob", ""), "", shortened)
	s.equal("the post", p.Status, domain.Approved)
	s.replays(s.lastDecision(p).ID)
	s.equal("holds in the statistics", must(s.Operator.RuleStats(s.ctx, "blocklist"))[0].Actions["hold"], 1)
}
