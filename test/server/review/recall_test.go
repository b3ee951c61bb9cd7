package review_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryRecallInASpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess")
	moe := s.In("chess", s.MemberOf("moe", "moderator", "chess"))

	s.SetRules("chess", testserver.WordRule("apples", "reject"), testserver.WordRule("pears", "hold"))
	rejected := s.Post(ada, "chess", "On apples")
	held := s.Post(ada, "chess", "Some pears")
	edited := s.Post(ada, "chess", "Ripe plums")
	must(ada.EditPost(s.Ctx, edited.ID, must(ada.Post(s.Ctx, edited.ID)).ETag, "Never again", "Sour apples"))
	s.WantPostStatus(s.Operator, edited, domain.Rejected)
	tickets := []client.Ticket{s.TicketAbout(held.ID), must(ada.Appeal(s.Ctx, domain.KindPost, rejected.ID, "Why?"))}
	text := testserver.Item("1", "Green apples")
	text.Keep = true
	must(s.Operator.Judge(s.Ctx, "chess", text))
	hook := must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{}))
	wantEvent := func(action string, undone bool) {
		t.Helper()
		all := must(s.Operator.WebhookEvents(s.Ctx, hook.ID, 0, client.Page{Limit: 100})).Items
		assert.Equal(t, "the webhook has "+action, slices.ContainsFunc(all, func(e client.WebhookEntry) bool {
			d := e.Event.Data
			return d.Item != nil && d.Item.ID == "1" && d.Action == action && d.Undone == undone
		}), true)
	}

	s.SetRules("chess", testserver.WordRule("cherries", "reject"))
	found := must(moe.RecallCandidates(s.Ctx, time.Time{}, time.Time{})).Items
	if len(found) != 1 {
		t.Fatalf("the candidates are %+v", found)
	}
	assert.Equal(t, "rejected items", found[0].Rejected, 3)
	assert.Equal(t, "held items", found[0].Held, 1)
	assert.Equal(t, "items by rule", found[0].Names, map[string]int{"apples": 3, "pears": 1})

	f := domain.RecallFilter{Rule: "conditions", Digest: found[0].Digest, Config: found[0].Config, Name: "pears"}
	assert.Equal(t, "one named rule", must(moe.PreviewRecall(s.Ctx, f)).Publish, 1)
	f.Name = ""
	r := must(moe.StartRecall(s.Ctx, f))
	assert.Equal(t, "the recall", s.AwaitRecall(moe, r), domain.RecallCounts{Published: 4})
	for _, p := range []client.Post{rejected, held, edited} {
		s.WantPostStatus(s.Operator, p, domain.Approved)
		s.WantSameReplay(s.LastDecision(p.ID).ID)
	}

	s.WantTicketState(domain.TicketClosed, tickets...)
	wantEvent("allow", false)
	assert.Equal(t, "notifications",
		strings.Count(s.Get(ada.Token(), "/api/users/me/notices").Want(200).Body, `"kind":"approved"`), 3)

	assert.Equal(t, "the undo", s.AwaitRecall(moe, must(moe.UndoRecall(s.Ctx, r.ID))).Reverted, 4)
	s.WantPostStatus(s.Operator, rejected, domain.Rejected)
	s.WantPostStatus(s.Operator, held, domain.Held)
	s.WantPostStatus(s.Operator, edited, domain.Rejected)
	s.WantTicketState(domain.TicketOpen, tickets...)
	wantEvent("reject", true)
	assert.Equal(t, "the published revision", must(s.MemberOf("bob", "member", "chess").Post(s.Ctx, edited.ID)).Title,
		"Ripe plums")

	assert.Equal(t, "another plugin",
		testserver.StatusOf(moe.StartRecall(s.Ctx, domain.RecallFilter{Rule: "blocklist"})), 403)
	assert.Equal(t, "the server's rule", testserver.StatusOf(s.In("", moe).PreviewRecall(s.Ctx, f)), 403)
	gil := s.In("golf", s.MemberOf("gil", "operator", "golf"))
	assert.Equal(t, "from another space", testserver.StatusOf(gil.UndoRecall(s.Ctx, r.ID)), 404)
	assert.Equal(t, "a preview in another space", must(gil.PreviewRecall(s.Ctx, f)).Matched, 0)
}

func TestRecallPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	op := s.Operator.Token()

	s.SetRules("", testserver.WordRule("apples", "reject"))
	p := s.Post(ada, "", "On <b>apples</b>")
	appealed := s.Post(ada, "", "Sour apples again")
	ticket := must(ada.Appeal(s.Ctx, domain.KindPost, appealed.ID, "Why?"))
	s.Do(op, http.MethodPost, "/queue/"+ticket.ID.String()+"/decide", "outcome=approve")
	s.WantPostStatus(s.Operator, appealed, domain.Approved)
	rejection := must(s.Operator.Decisions(s.Ctx, appealed.ID))[0].ID.String()
	s.Get(op, "/queue/"+ticket.ID.String()).Want(200, "Add to the rule’s tests", rejection)
	s.Get(op, "/moderation/recall").Want(200, "still in use", "1 rejected", "name=apples")
	test := url.Values{"do": {"test"}, "name": {"apples"}, "decision": {rejection}, "match": {"false"}}
	s.Do(op, http.MethodPost, "/moderation/rules", test.Encode())
	saved := must(s.Operator.Rule(s.Ctx, "conditions")).Config
	assert.Contains(t, "the rule's tests", string(saved), rejection)
	s.SetRules("", testserver.WordRule("pears", "reject"))
	s.Get(op, "/moderation/recall?rule=conditions").Want(200, "On &lt;b&gt;apples", "Restore and publish")
	s.Get(op, "/moderation/recall?from=2026-01-02T00:00&to=2026-01-01T00:00").Want(400, `value="2026-01-02T00:00"`)

	s.Do(op, http.MethodPost, "/moderation/recall", "rule=conditions").WantRedirect()
	awaitPostStatus(s, p, domain.Approved)
	path := "/moderation/recall/" + must(s.Operator.Recalls(s.Ctx))[0].ID.String()
	s.Get(op, path).Want(200, "/undo")
	s.Do(op, http.MethodPost, path+"/undo", "")
	awaitPostStatus(s, p, domain.Rejected)
}
