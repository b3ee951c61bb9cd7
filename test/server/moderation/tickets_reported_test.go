package moderation_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestStoryReportsAreDecidedInTheQueueAndTheThread(t *testing.T) {
	t.Parallel()
	s := newQueueSite(t)
	author, reporter := s.moderator("Ada"), s.member("Bea")
	comment := s.comment(author, "The bridge is closed on Sundays.", domain.Approved)
	action := fmt.Sprintf("/queue/%s/decide?revision=1", s.report(reporter, comment, "It is not.").ID)
	thread := "/posts/" + s.thread.String()
	for _, path := range []string{"/queue", thread} {
		if _, page := s.get(s.Operator, path); !strings.Contains(page, action) || !strings.Contains(page, ">Keep<") {
			t.Errorf("%s does not offer the decision", path)
		}
	}
	for name, as := range map[string]*client.Client{"the author": author, "the reporter": reporter} {
		if _, page := s.get(as, thread); strings.Contains(page, action) || strings.Contains(page, "has reported") {
			t.Errorf("%s sees the report in the thread", name)
		}
	}
	s.page(action, url.Values{"outcome": {domain.OutcomeReject}})
	s.wantStatus(comment, domain.Rejected)
}

func TestLinkMarkupInMarkdownCodeIsPublished(t *testing.T) {
	t.Parallel()
	s := newQueueSite(t)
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
		s.Do(t, s.member(fmt.Sprint("Dev", i)).Token(), "POST", "/api/posts/"+s.thread.String()+"/comments", body)
		all := must(s.Operator.Thread(s.ctx, s.thread, client.Page{})).Comments
		s.wantStatus(all[len(all)-1].ID, tc.want)
	}
}
