package spaces_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestUndoingTheApprovalOfAnEditShowsTheEarlierRevision(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.person("ann", "")
	post := s.post(ann, "", "The first version")
	comment := s.decidedComment(ann, post.ID, "The first version", domain.Approved)
	thread := "/api/feed/" + post.ID.String()
	for _, item := range []struct {
		id          domain.ID
		path, field string
	}{
		{comment.ID, "/api/posts/" + post.ID.String() + "/comments/" + comment.ID.String(), `"text":`},
		{post.ID, "/api/posts/" + post.ID.String(), `"body":`},
	} {
		s.Do(t, ann.Token(), "PATCH", item.path, "{"+item.field+`"`+shortened+`"}`, "If-Match", "*").Want(200)
		ticket := s.ticket(func(t client.Ticket) bool { return t.Subject == item.id }).ID.String()
		s.Do(t, s.Operator.Token(), "POST", "/api/tickets/"+ticket+"/decide", `{"outcome":"approve"}`).Want(200)
		s.pageShows("", "", thread, item.field+`"`+shortened)
		s.Do(t, s.Operator.Token(), "POST", "/api/tickets/"+ticket+"/undo", "").Want(200)
		s.pageShows("", "", thread, item.field+`"The first version"`)
	}
}

// A moderator approves an edit, and then removes it. Both decisions are undone, in either order.
func TestUndoingTheApprovalAndTheRemovalOfAnEditShowsTheEarlierRevision(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob := s.person("ann", ""), s.person("bob", "")
	for i, kind := range []domain.ItemKind{domain.KindPost, domain.KindComment, domain.KindPost, domain.KindComment} {
		first, second := fmt.Sprint("The first version of item ", i), fmt.Sprint(shortened, " for item ", i)
		id := s.post(ann, "", first).ID
		thread, path, field := "/api/feed/"+id.String(), "/api/posts/"+id.String(), `"body":"`
		if kind == domain.KindComment {
			first = fmt.Sprint("A comment with the number ", i)
			id = s.decidedComment(ann, id, first, domain.Approved).ID
			path, field = path+"/comments/"+id.String(), `"text":"`
		}
		s.Do(t, ann.Token(), "PATCH", path, "{"+field+second+`"}`, "If-Match", "*").Want(200)
		approval := s.ticket(func(t client.Ticket) bool { return t.Subject == id }).ID
		must(s.Operator.Decide(s.ctx, approval, "", "approve", ""))
		s.pageShows("", "", thread, field+second)
		removal := must(bob.Report(s.ctx, kind, id, "Not for this site")).ID
		must(s.Operator.Decide(s.ctx, removal, "", "reject", ""))
		s.equal("the removed edit is shown", strings.Contains(s.Do(t, "", "GET", thread, "").Body, second), false)

		order := []domain.ID{removal, approval}
		if i >= 2 {
			slices.Reverse(order)
		}
		for _, ticket := range order {
			must(s.Operator.Undo(s.ctx, ticket))
		}
		s.pageShows("", "", thread, field+first)
	}
}
