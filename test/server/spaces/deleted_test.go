package spaces_test

import (
	"fmt"
	"testing"

	"golang.org/x/sync/errgroup"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
)

func TestDeletionEvents(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, deletions := s.person("ada", "member", "chess"), &[]string{domain.HookItemDeleted}
	hook := must(s.Operator.CreateWebhook(s.ctx, client.NewWebhook{Space: "chess", Events: deletions}))
	other := must(s.Operator.CreateWebhook(s.ctx, client.NewWebhook{Space: "golf"}))
	post := s.post(ada, "chess", "A quiet opening")
	comment := must(ada.CreateComment(s.ctx, "", post.ID, domain.ID{}, "A quiet reply"))
	deleted := func(n int) *client.CloudEvent {
		var all []client.WebhookEntry
		s.until("the deletion is announced", func() bool {
			all = must(s.Operator.WebhookEvents(s.ctx, hook.ID, 0, client.Page{})).Items
			return len(all) == n
		})
		return &all[n-1].Event
	}
	must(ada.DeleteComment(s.ctx, post.ID, comment.ID, "*"))
	e := deleted(1)
	s.equal("comment", []any{e.Type, e.Subject, e.Data.Item.Revision, e.Data.Item.PostID, e.Data.Item.Space},
		[]any{"item.deleted", comment.ID, 1, post.ID, "chess"})
	must(ada.DeletePost(s.ctx, post.ID, "*"))
	s.equal("post", deleted(2).Subject, post.ID)
	s.equal("another space", len(must(s.Operator.WebhookEvents(s.ctx, other.ID, 0, client.Page{})).Items), 0)
}

func TestTicketsCloseWithTheLastPostOfAMergedThread(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob := s.person("ada", "member", "chess"), s.person("bob", "member", "chess")
	for _, order := range [][]int{{0, 1, 2}, {2, 1, 0}, {1, 0, 2}} {
		var posts []domain.ID // each is merged into the next
		for i := range order {
			posts = append(posts, s.post(ada, "chess", fmt.Sprint("Topic ", order, i)).ID)
		}
		s.comment(bob, posts[0], fmt.Sprint(shortened, " ", order))
		must(ada.Report(s.ctx, domain.KindComment, s.comment(bob, posts[0], fmt.Sprint("Move ", order)).ID, "Rude"))
		must(s.Operator.MergeThread(s.ctx, posts[0], posts[1]))
		must(s.Operator.MergeThread(s.ctx, posts[1], posts[2]))
		for _, i := range order {
			s.equal("open tickets while a post is left", len(s.openTickets()), 2)
			must(ada.DeletePost(s.ctx, posts[i], "*"))
		}
		s.until("the tickets close", func() bool { return len(s.openTickets()) == 0 })
	}
}

func TestNoTicketOpensForDeletedContent(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob := s.person("ada", "member", "chess"), s.person("bob", "member", "chess")
	held := s.held(ada, "chess")
	must(s.Operator.Decide(s.ctx, held.ID, "*", "approve", ""))
	comment := s.comment(bob, held.Subject, "A quiet reply")
	report := must(ada.Report(s.ctx, domain.KindComment, comment.ID, "Rude"))
	must(s.Operator.Decide(s.ctx, report.ID, "*", "reject", ""))
	must(ada.DeletePost(s.ctx, held.Subject, "*"))
	s.WaitIdle()

	// The gateway has checked these commands just before the deletion.
	operator := domain.Principal{ID: must(s.Operator.Me(s.ctx)).ID, Roles: domain.RoleOperator}
	for _, id := range []domain.ID{held.ID, report.ID} {
		must(s.Node.Services().Tickets.UndoTicket(s.ctx, domain.UndoTicket{By: operator, ID: id}))
		s.equal("the outcome after an undo", must(s.Operator.Ticket(s.ctx, id)).Outcome, domain.OutcomeWithdrawn)
	}
	late := domain.NewID(bob.id.Slot(), held.CreatedAt, 1)
	must(s.Node.Services().Tickets.OpenTicket(s.ctx, domain.OpenTicket{ID: late,
		By: domain.Principal{ID: ada.id}, Kind: domain.TicketReport, Item: domain.KindComment, Subject: comment.ID,
		Rev: 1, Author: bob.id, Post: held.Subject, Space: "chess", Text: "Late"}))
	s.equal("open tickets", len(s.openTickets()), 0)
}

func TestTicketsCloseInAVeryLargeThread(t *testing.T) {
	t.Parallel()
	shortrun.Skip(t, "it writes more comments than one Raft entry withdraws")
	s := newSite(t)
	ada := s.person("ada", "member", "chess")
	post := s.post(ada, "chess", "A long game")
	var writes errgroup.Group
	writes.SetLimit(200)
	for i := range uint64(5_001) {
		writes.Go(func() error {
			_, err := s.Node.Services().Comments.CreateComment(s.ctx, domain.CreateComment{Post: post.ID, Text: "Check",
				ID: domain.NewID(post.ID.Slot(), post.CreatedAt, i+1), Author: post.Author, Import: true,
				Standing: &domain.Standing{By: ada.id, Status: domain.Approved}})
			return err
		})
	}
	must(0, writes.Wait())
	s.comment(ada, post.ID, shortened)
	s.equal("open tickets", len(s.openTickets()), 1)
	must(ada.DeletePost(s.ctx, post.ID, "*"))
	s.equal("open tickets after the deletion", len(s.openTickets()), 0)
}
