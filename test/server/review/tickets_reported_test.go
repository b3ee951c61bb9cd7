package review_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryReportsAreDecidedInTheQueueAndTheThread(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	thread := createThread(s)
	author := s.Moderator("Ada")
	reporter := s.Member("Bea")

	comment := s.Comment(author, thread, "The bridge is closed on Sundays.").ID
	s.WantListedStatus(thread, comment, domain.Approved)
	action := fmt.Sprintf("/queue/%s/decide?revision=1", reportComment(s, reporter, comment, "It is not.").ID)
	threadPage := "/posts/" + thread.String()
	for _, path := range []string{"/queue", threadPage} {
		s.Follow(s.Operator.Token(), "GET", path, "").Want(200, action, ">Keep<")
	}

	for name, reader := range map[string]testserver.Member{"the author": author, "the reporter": reporter} {
		assert.Lacks(t, "the thread as seen by "+name, s.Follow(reader.Token(), "GET", threadPage, "").Body, action,
			"has reported")
	}

	s.Follow(s.Operator.Token(), "POST", action, "outcome="+domain.OutcomeReject)
	s.WantListedStatus(thread, comment, domain.Rejected)
}

func TestLinkMarkupInMarkdownCodeIsPublished(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	thread := createThread(s)
	const tag = `<a href="https://shop.example/a">Home</a>`
	for i, tc := range []struct {
		text string
		want domain.Status
	}{
		{"Use `" + tag + "` for a link.", domain.Approved},
		{"This template renders twice:\n\n    " + tag, domain.Approved},
		{"Use " + tag + " in the footer.", domain.Held},
	} {
		body := fmt.Sprintf(`{"text": %q, "format": "markdown"}`, tc.text)
		s.Do(s.Member(fmt.Sprint("Dev", i)).Token(), "POST", "/api/posts/"+thread.String()+"/comments", body)
		all := must(s.Operator.Thread(s.Ctx, thread, client.Page{})).Comments
		s.WantListedStatus(thread, all[len(all)-1].ID, tc.want)
	}
}
