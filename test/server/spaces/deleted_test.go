package spaces_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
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
