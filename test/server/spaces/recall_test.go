package spaces_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

func (s *site) awaitRecall(c *client.Client, r domain.Recall) domain.RecallCounts {
	s.t.Helper()
	s.until("the recall ends", func() bool {
		r = must(c.Recall(s.ctx, r.ID))
		return !r.State.Active()
	})
	return r.Counts
}

func (s *site) ticketsAre(want domain.TicketState, tickets ...client.Ticket) {
	s.t.Helper()
	for _, t := range tickets {
		s.equal("the ticket's state", must(s.Operator.Ticket(s.ctx, t.ID)).State, want)
	}
}

func TestStoryRecallInASpace(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, moe := s.person("ada", "member", "chess"), s.as(s.person("moe", "moderator", "chess").Token(), "chess")
	s.conditions("chess", onWord("apples", "reject"), onWord("pears", "hold"))
	rejected, held := s.post(ada, "chess", "On apples"), s.post(ada, "chess", "Some pears")
	edited := s.post(ada, "chess", "Ripe plums")
	must(ada.EditPost(s.ctx, edited.ID, must(ada.Post(s.ctx, edited.ID)).ETag, "Never again", "Sour apples"))
	s.wantStatus(edited, domain.Rejected)
	tickets := []client.Ticket{s.ticketAbout(held), must(ada.Appeal(s.ctx, domain.KindPost, rejected.ID, "Why?"))}
	text := line("1", "Green apples")
	text.Keep = true
	must(s.Operator.Judge(s.ctx, "chess", text))
	hook := must(s.Operator.CreateWebhook(s.ctx, client.NewWebhook{}))
	hears := func(action string, undone bool) {
		t.Helper()
		all := must(s.Operator.WebhookEvents(s.ctx, hook.ID, 0, client.Page{Limit: 100})).Items
		s.equal("the webhook has "+action, slices.ContainsFunc(all, func(e client.WebhookEntry) bool {
			d := e.Event.Data
			return d.Item != nil && d.Item.ID == "1" && d.Action == action && d.Undone == undone
		}), true)
	}

	s.conditions("chess", onWord("cherries", "reject"))
	found := must(moe.RecallCandidates(s.ctx, time.Time{}, time.Time{})).Items
	if len(found) != 1 {
		t.Fatalf("the candidates are %+v", found)
	}
	s.equal("the candidate", []any{found[0].Rejected, found[0].Held, found[0].Names}, "[3 1 map[apples:3 pears:1]]")
	f := domain.RecallFilter{Rule: "conditions", Digest: found[0].Digest, Config: found[0].Config, Name: "pears"}
	s.equal("one named rule", must(moe.PreviewRecall(s.ctx, f)).Publish, 1)
	f.Name = ""
	r := must(moe.StartRecall(s.ctx, f))
	s.equal("the recall", s.awaitRecall(moe, r), domain.RecallCounts{Published: 4})
	for _, p := range []client.Post{rejected, held, edited} {
		s.wantStatus(p, domain.Approved)
		s.replays(s.lastDecision(p).ID)
	}
	s.ticketsAre(domain.TicketClosed, tickets...)
	hears("allow", false)
	s.equal("notifications", strings.Count(s.page(ada.Token(), "/api/users/me/notices"), `"kind":"approved"`), 3)

	s.equal("the undo", s.awaitRecall(moe, must(moe.UndoRecall(s.ctx, r.ID))).Reverted, 4)
	s.wantStatus(rejected, domain.Rejected)
	s.wantStatus(held, domain.Held)
	s.wantStatus(edited, domain.Rejected)
	s.ticketsAre(domain.TicketOpen, tickets...)
	hears("reject", true)
	s.equal("the published revision", must(s.person("bob", "member", "chess").Post(s.ctx, edited.ID)).Title,
		"Ripe plums")

	s.equal("another plugin", statusOf(moe.StartRecall(s.ctx, domain.RecallFilter{Rule: "blocklist"})), 403)
	s.equal("the server's rule", statusOf(s.as(moe.Token(), "").PreviewRecall(s.ctx, f)), 403)
	gil := s.as(s.person("gil", "operator", "golf").Token(), "golf")
	s.equal("from another space", statusOf(gil.UndoRecall(s.ctx, r.ID)), 404)
	s.equal("a preview in another space", must(gil.PreviewRecall(s.ctx, f)).Matched, 0)
}

func TestRecallPages(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, op := s.person("ada", ""), s.Operator.Token()
	shows := func(path string, want ...string) {
		t.Helper()
		page := s.page(op, path)
		for _, text := range want {
			s.equal(text+" on "+path, strings.Contains(page, text), true)
		}
	}
	s.conditions("", onWord("apples", "reject"))
	p, appealed := s.post(ada, "", "On <b>apples</b>"), s.post(ada, "", "Sour apples again")
	ticket := must(ada.Appeal(s.ctx, domain.KindPost, appealed.ID, "Why?"))
	s.request(op, http.MethodPost, "/queue/"+ticket.ID.String()+"/decide", "outcome=approve")
	s.wantStatus(appealed, domain.Approved)
	rejection := must(s.Operator.Decisions(s.ctx, appealed.ID))[0].ID.String()
	shows("/queue/"+ticket.ID.String(), "Add to the rule’s tests", rejection)
	shows("/moderation/recall", "still in use", "1 rejected", "name=apples")
	test := url.Values{"do": {"test"}, "name": {"apples"}, "decision": {rejection}, "match": {"false"}}
	s.request(op, http.MethodPost, "/moderation/rules", test.Encode())
	saved := must(s.Operator.Rule(s.ctx, "conditions")).Config
	s.equal("the appeal is a test", strings.Contains(string(saved), rejection), true)
	s.conditions("", onWord("pears", "reject"))
	shows("/moderation/recall?rule=conditions", "On &lt;b&gt;apples", "Restore and publish")
	status, page := s.request(op, http.MethodGet, "/moderation/recall?from=2026-01-02T00:00&to=2026-01-01T00:00", "")
	s.equal("a reversed range", []any{status, strings.Contains(page, `value="2026-01-02T00:00"`)}, "[400 true]")

	status, _ = s.request(op, http.MethodPost, "/moderation/recall", url.Values{"rule": {"conditions"}}.Encode())
	s.equal("the form", status, http.StatusSeeOther)
	s.becomes(p, domain.Approved)
	path := "/moderation/recall/" + must(s.Operator.Recalls(s.ctx))[0].ID.String()
	shows(path, "/undo")
	s.request(op, http.MethodPost, path+"/undo", "")
	s.becomes(p, domain.Rejected)
}
