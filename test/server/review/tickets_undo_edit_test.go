package review_test

import (
	"fmt"
	"slices"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestUndoingTheApprovalOfAnEditShowsTheEarlierRevision(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("ann")
	post := s.Post(ann, "", "The first version")
	comment := s.Comment(ann, post.ID, "The first version")
	assert.Equal(t, "the listed comment's status", comment.Status, domain.Approved)

	thread := "/api/feed/" + post.ID.String()
	for _, item := range []struct {
		id          domain.ID
		path, field string
	}{
		{comment.ID, "/api/posts/" + post.ID.String() + "/comments/" + comment.ID.String(), `"text":`},
		{post.ID, "/api/posts/" + post.ID.String(), `"body":`},
	} {
		s.Do(ann.Token(), "PATCH", item.path, "{"+item.field+`"`+testserver.HeldText+`"}`, "If-Match", "*").Want(200)
		ticket := s.TicketAbout(item.id).ID.String()
		s.Do(s.Operator.Token(), "POST", "/api/tickets/"+ticket+"/decide", `{"outcome":"approve"}`).Want(200)
		s.Get("", thread).Want(200, item.field+`"`+testserver.HeldText)
		s.Do(s.Operator.Token(), "POST", "/api/tickets/"+ticket+"/undo", "").Want(200)
		s.Get("", thread).Want(200, item.field+`"The first version"`)
	}
}

// A moderator approves an edit, and then removes it. Both decisions are undone, in either order.
func TestUndoingTheApprovalAndTheRemovalOfAnEditShowsTheEarlierRevision(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("ann")
	bob := s.Member("bob")

	for i, kind := range []domain.ItemKind{domain.KindPost, domain.KindComment, domain.KindPost, domain.KindComment} {
		first := fmt.Sprint("The first version of item ", i)
		second := fmt.Sprint(testserver.HeldText, " for item ", i)
		id := s.Post(ann, "", first).ID
		thread := "/api/feed/" + id.String()
		path := "/api/posts/" + id.String()
		field := `"body":"`
		if kind == domain.KindComment {
			first = fmt.Sprint("A comment with the number ", i)
			comment := s.Comment(ann, id, first)
			assert.Equal(t, "the listed comment's status", comment.Status, domain.Approved)

			id = comment.ID
			path = path + "/comments/" + id.String()
			field = `"text":"`
		}
		s.Do(ann.Token(), "PATCH", path, "{"+field+second+`"}`, "If-Match", "*").Want(200)
		approval := s.TicketAbout(id).ID
		must(s.Operator.Decide(s.Ctx, approval, "", "approve", ""))
		s.Get("", thread).Want(200, field+second)
		removal := must(bob.Report(s.Ctx, kind, id, "Not for this site")).ID
		must(s.Operator.Decide(s.Ctx, removal, "", "reject", ""))
		assert.Lacks(t, "the thread after the removal", s.Get("", thread).Body, second)

		order := []domain.ID{removal, approval}
		if i >= 2 {
			slices.Reverse(order)
		}
		for _, ticket := range order {
			must(s.Operator.Undo(s.Ctx, ticket))
		}
		s.Get("", thread).Want(200, field+first)
	}
}
