package moderation_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestReportsAreDecidedInTheQueueAndTheThread(t *testing.T) {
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

func TestRestoredReplyStaysRead(t *testing.T) {
	t.Parallel()
	s := newQueueSite(t)
	author, replier := s.member("Ada"), s.member("Bea")
	parent := s.comment(author, "Is the bridge open?", domain.Approved)
	reply := must(replier.CreateComment(s.ctx, "", s.thread, parent, "Only on weekdays.")).ID
	before := must(author.Notices(s.ctx, client.Page{})).Items[0]
	ticket := s.report(author, reply, "It is not.")
	s.decide(ticket.ID, domain.OutcomeReject)
	s.page("/queue/"+ticket.ID.String()+"/undo", url.Values{})
	s.wantStatus(reply, domain.Approved)
	for _, n := range must(author.Notices(s.ctx, client.Page{})).Items {
		if n.Subject == reply && n.At.Equal(before.At) {
			return
		}
	}
	t.Error("the notification is gone, or has a new time")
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
