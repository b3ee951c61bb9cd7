package review_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// A moderator of two spaces sees the tickets of both or of one, and none from other spaces.
func TestQueue(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	must(s.Operator.CreateSpace(s.Ctx, "polo", "Polo"))
	ada := s.MemberOf("ada", "member", "chess", "golf", "polo")
	moe := s.MemberOf("moe", "moderator", "chess", "golf")
	must(s.Operator.SetSpaceMember(s.Ctx, "polo", client.NewSpaceMember{ID: moe.ID}))

	var ids []domain.ID
	for _, space := range []string{"golf", "", "chess", "polo"} {
		ids = append(ids, s.HeldTicket(ada, space).ID)
	}

	own := must(moe.Ask(s.Ctx, "Where is the manual?")).ID
	s.Ticket(func(t client.Ticket) bool { return t.ID == own })
	listed := func(c *client.Client) (all []domain.ID) {
		for page := (client.Page{Limit: 1}); ; {
			found := must(c.Tickets(s.Ctx, client.TicketFilter{Oldest: true}, page))
			all = append(all, found.Items[0].ID)
			page.Cursor = found.Next
			if found.Next == "" {
				return all
			}
		}
	}

	assert.Equal(t, "both, and their own", listed(moe.Client), []domain.ID{ids[0], ids[2], own})
	assert.Equal(t, "one", listed(s.In("chess", moe)), ids[2:3])
	assert.Equal(t, "only the default space", listed(s.In("-", s.Operator)), []domain.ID{ids[1], own})
	assert.Equal(t, "counted", must(moe.CountTickets(s.Ctx)).Open["held"], 2)
	assert.Equal(t, "counted in the default space", must(s.In("-", s.Operator).CountTickets(s.Ctx)).Open["held"], 1)

	history := must(moe.Ticket(s.Ctx, ids[2])).History
	assert.Equal(t, "the author's history", []int{len(history.Recent), int(history.Rules.Held)}, []int{1, 1})

	var decided []bool
	for _, d := range must(moe.DecideAll(s.Ctx, ids, "reject", "No.")) {
		decided = append(decided, d.Decided)
	}
	assert.Equal(t, "decided together", decided, []bool{true, false, true, false})
	post := must(moe.Ticket(s.Ctx, ids[2])).Subject
	assert.Equal(t, "the post's status", must(ada.Post(s.Ctx, post)).Status, domain.Rejected)
	assert.Equal(t, "the appeal's space", must(ada.Appeal(s.Ctx, domain.KindPost, post, "Please.")).Space, "chess")

	log := must(s.In("chess", moe).DecisionLog(s.Ctx, domain.DecisionFilter{}, client.Page{}))
	assert.Equal(t, "decisions of the space", len(log.Items), 2)
	assert.Equal(t, "a moderator's post in their space",
		s.Post(moe, "chess", testserver.HeldText).Status, domain.Approved)
	assert.Equal(t, "their post in another space", s.Post(moe, "polo", testserver.HeldText).Status, domain.Held)

	must(0, s.Operator.RemoveSpaceMember(s.Ctx, "golf", moe.ID))
	assert.Equal(t, "a former moderator undoes", testserver.StatusOf(moe.Undo(s.Ctx, ids[0])), 403)
}
