package review_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestBulkRemovalAndItsUndo(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 2)
	bulk := newBulkFixture(s)

	post := bulk.publishedPost("Big prizes for everybody")
	must(s.In("chess", s.MemberOf("bob", "member", "chess")).Report(s.Ctx, domain.KindPost, post.ID, "Spam"))
	storeChatLine(s, "chess", "kim", "published", "Win prizes now")
	storeChatLine(s, "chess", "kim", "held", "A rook and other prizes")
	storeChatLine(s, "chess", "lee", "reviewed", "The club's prizes are books")
	storeChatLine(s, "golf", "kim", "elsewhere", "Win prizes now")
	approveChatLine(s, "lee", "reviewed")
	before := s.WantOpenTickets(bulk.moe, 2)
	hook := must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{}))
	wantEvent := func(action string, undone bool) {
		t.Helper()
		all := must(s.Operator.WebhookEvents(s.Ctx, hook.ID, 0, client.Page{Limit: 100})).Items
		assert.Equal(t, "the webhook has "+action, slices.ContainsFunc(all, func(e client.WebhookEntry) bool {
			d := e.Event.Data
			return d.Item != nil && d.Item.ID == "published" && d.Action == action && d.Undone == undone &&
				(d.By == "moderator") != undone
		}), true)
	}

	assert.Equal(t, "the preview", investigate(s, bulk.moe, client.InvestigationFilter{Words: "prizes"}).Remove,
		domain.BulkPreview{Changes: 3, Reviewed: 1})
	a := bulk.run(domain.BulkRemove, func(n *client.NewBulkAction) { n.Policy = "spam" })
	assert.Equal(t, "the counts", a.Counts, domain.BulkCounts{Changed: 3})
	assert.Equal(t, "the statuses", bulk.statuses(),
		map[string]domain.Status{"held": domain.Rejected, "published": domain.Rejected, "reviewed": domain.Approved})
	assert.Equal(t, "another space", investigate(s, s.In("golf", s.Operator),
		client.InvestigationFilter{Words: "prizes"}).Remove, domain.BulkPreview{Changes: 1})
	s.WantPostStatus(bulk.ada, post, domain.Rejected)
	s.WantOpenTickets(bulk.moe, 0)
	wantEvent("reject", false)
	decisions := must(bulk.moe.Decisions(s.Ctx, post.ID))
	st := must(bulk.ada.Statement(s.Ctx, decisions[len(decisions)-1].ID))
	assert.Equal(t, "the restriction", st.Restriction, "removed")
	assert.Equal(t, "the policy", st.Policy.ID, "spam")
	assert.Equal(t, "the detection is automated", st.AutomatedDetection, true)
	assert.Equal(t, "the decision is automated", st.AutomatedDecision, true)
	assert.Equal(t, "the points", st.Points, 0)
	assert.Contains(t, "the explanation", st.Text.Automation, "Nobody reviewed this content individually")

	assert.Equal(t, "strikes", must(s.Operator.Strikes(s.Ctx, decisions[0].Author)), nil)
	assert.Equal(t, "a rule's preview", must(bulk.moe.PreviewConditions(s.Ctx, holdWord("prizes"))).MatchCounts,
		domain.MatchCounts{Matched: 4, Approved: 1, Published: 1})
	assert.Equal(t, "the same action again", bulk.run(domain.BulkRemove).Counts, domain.BulkCounts{})
	assert.Equal(t, "from another space",
		testserver.StatusOf(s.In("golf", s.Operator).UndoBulkAction(s.Ctx, a.ID)), 404)

	assert.Equal(t, "the undo", bulk.undo(a), domain.BulkCounts{Changed: 3, Reverted: 3})
	assert.Equal(t, "the undo again", bulk.undo(a), domain.BulkCounts{Changed: 3, Reverted: 3})
	assert.Equal(t, "the statuses", bulk.statuses(),
		map[string]domain.Status{"held": domain.Held, "published": domain.Approved, "reviewed": domain.Approved})
	s.WantPostStatus(bulk.ada, post, domain.Approved)
	for _, open := range s.WantOpenTickets(bulk.moe, 2) {
		reopened := slices.ContainsFunc(before, func(t client.Ticket) bool { return t.ID == open.ID })
		assert.Equal(t, "the ticket is an earlier one", reopened, true)
	}

	wantEvent("allow", true)
	var logged []string
	for _, e := range must(s.Operator.AuditLog(s.Ctx, client.AuditFilter{}, client.Page{})).Items {
		if e.Target.ID == a.ID.String() {
			logged = append(logged, e.Action)
		}
	}
	assert.Equal(t, "the audit log", logged, []string{"bulk.undo", "bulk.start"})

	a = bulk.run(domain.BulkRemove, func(n *client.NewBulkAction) { n.IncludeReviewed = true })
	assert.Equal(t, "with human decisions", bulk.statuses()["reviewed"], domain.Rejected)
	s.WantPostStatus(bulk.ada, post, domain.Rejected)
	appeal := must(bulk.ada.Appeal(s.Ctx, domain.KindPost, post.ID, "It is a real tournament"))
	assert.Equal(t, "one's own action",
		testserver.StatusOf(bulk.moe.Decide(s.Ctx, appeal.ID, "*", domain.OutcomeReject, "")), 403)
	must(s.Operator.Decide(s.Ctx, appeal.ID, "*", domain.OutcomeReject, ""))
	assert.Equal(t, "decisions after the denied appeal", len(must(bulk.moe.Decisions(s.Ctx, post.ID))), 3)
	assert.Equal(t, "an undo after an appeal", bulk.undo(a), domain.BulkCounts{Changed: 4, Reverted: 3})
	s.WantPostStatus(bulk.ada, post, domain.Rejected)
}

func TestBulkReviewAndStackedUndos(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 2)
	bulk := newBulkFixture(s)

	post := bulk.publishedPost("Big prizes for everybody")
	storeChatLine(s, "chess", "kim", "a", "Win prizes now")
	storeChatLine(s, "chess", "lee", "b", "The club's prizes are books")
	review := bulk.run(domain.BulkReview)
	s.WantPostStatus(bulk.ada, post, domain.Held)
	s.WantOpenTickets(bulk.moe, 3)
	approveChatLine(s, "lee", "b")
	s.WantOpenTickets(bulk.moe, 2)
	assert.Equal(t, "the undo", bulk.undo(review), domain.BulkCounts{Changed: 3, Reverted: 2})
	s.WantPostStatus(bulk.ada, post, domain.Approved)
	s.WantOpenTickets(bulk.moe, 0)

	for _, reviewFirst := range []bool{true, false} {
		review = bulk.run(domain.BulkReview)
		s.WantOpenTickets(bulk.moe, 2)
		removal := bulk.run(domain.BulkRemove)
		s.WantOpenTickets(bulk.moe, 0)
		if reviewFirst {
			bulk.undo(review)
			assert.Equal(t, "while the removal stands", bulk.statuses()["a"], domain.Rejected)
			bulk.undo(removal)
		} else {
			bulk.undo(removal)
			s.WantOpenTickets(bulk.moe, 2)
			bulk.undo(review)
		}
		assert.Equal(t, "after both undos", bulk.statuses(),
			map[string]domain.Status{"a": domain.Approved, "b": domain.Approved})
		s.WantPostStatus(bulk.ada, post, domain.Approved)
		s.WantOpenTickets(bulk.moe, 0)
	}

	bulk.run(domain.BulkRemove)
	assert.Equal(t, "rejected content", bulk.run(domain.BulkReview).Counts.Changed, 0)
	bulk.run(domain.BulkReview, func(n *client.NewBulkAction) { n.Status = domain.Rejected })
	for _, ticket := range s.WantOpenTickets(bulk.moe, 2) {
		must(bulk.moe.Decide(s.Ctx, ticket.ID, "*", domain.OutcomeApprove, ""))
	}

	s.WantPostStatus(bulk.ada, post, domain.Approved)

	bulk.run(domain.BulkReview, func(n *client.NewBulkAction) { n.IncludeReviewed = true })
	s.WantPostStatus(bulk.ada, post, domain.Held)
	must(bulk.ada.EditPost(s.Ctx, post.ID, "*", "About my game", "Bigger prizes for everybody"))
	s.WantPostStatus(bulk.ada, post, domain.Held) // an edit does not end the review
}

func TestBulkActionsRespectTrialsBansAndEdits(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 2)
	bulk := newBulkFixture(s)

	post := bulk.publishedPost("Big prizes for everybody")
	must(bulk.ada.EditPost(s.Ctx, post.ID, "*", "About my game", "Now about a rook"))
	s.WantPostStatus(bulk.ada, post, domain.Held)
	storeChatLine(s, "chess", "kim", "banned", "Win prizes now")
	must(s.Operator.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{Trial: new(true)}))
	s.Until("the trial has begun", func() bool {
		return storeChatLine(s, "chess", "lee", fmt.Sprint(time.Now().UnixNano()), "Good game").Trial
	})
	storeChatLine(s, "chess", "lee", "trial", "More prizes")
	bob := s.In("chess", s.MemberOf("bob", "member", "chess"))
	wantVisible := func(want bool) {
		t.Helper()
		_, err := bob.Post(s.Ctx, post.ID)
		assert.Equal(t, "the earlier revision is visible", err == nil, want)
	}

	a := bulk.run(domain.BulkRemove)
	assert.Equal(t, "the statuses", bulk.statuses(),
		map[string]domain.Status{"banned": domain.Rejected, "trial": domain.Approved})
	wantVisible(false)
	ban := must(bulk.moe.CreateSanction(s.Ctx, "chess", client.NewSanction{
		Kind:          "ban",
		Reason:        "Spam",
		Author:        client.SanctionedAuthor{ID: "kim"},
		RemoveContent: true,
	}))
	assert.Equal(t, "the undo", bulk.undo(a), domain.BulkCounts{Changed: 2, Reverted: 2})
	wantVisible(true)
	assert.Equal(t, "under the ban", bulk.statuses()["banned"], domain.Rejected)
	must(bulk.moe.UndoSanction(s.Ctx, ban.ID))
	s.Until("the ban is undone", func() bool { return bulk.statuses()["banned"] == domain.Approved })
}
