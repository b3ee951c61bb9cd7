package spaces_test

import (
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
