package accounts_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/testserver"
)

// heldSuffix makes a built-in rule hold a text for review.
const heldSuffix = " " + testserver.HeldText

// A notificationFixture has two verified members, and Ann's topic "Bicycles". Its site needs [testserver.WithEmail].
type notificationFixture struct {
	site     *testserver.Site
	ann, bob testserver.Member
	post     domain.ID

	marker     testserver.Member // see wantEmails
	markerPost domain.ID
	steps      int
}

func newNotificationFixture(s *testserver.Site) *notificationFixture {
	f := &notificationFixture{
		site:   s,
		ann:    s.Verify(s.Member("Ann")),
		bob:    s.Verify(s.Member("Bob")),
		marker: s.Verify(s.Member("Marker")),
	}
	f.post = wantApproved(s.T, s.PostWithTitle(f.ann, "", "Bicycles", "Which one for a long tour?")).ID
	f.markerPost = wantApproved(s.T, s.PostWithTitle(f.marker, "", "Markers", "This thread is for the test itself.")).ID
	return f
}

// wantEmails checks the notification emails since the last call, each given as "recipient: first line", and returns
// them in that order. It first causes an email to the marker, and waits for it and for an empty queue, so that an email
// which an earlier comment has caused cannot arrive later. The flood limit allows five calls in an hour.
func (f *notificationFixture) wantEmails(want ...string) []mailtest.Mail {
	s := f.site
	s.T.Helper()
	f.steps++
	step := must(s.Operator.CreateComment(s.Ctx, "", f.markerPost, domain.ID{}, fmt.Sprint("Step ", f.steps)))
	s.WantListedStatus(f.markerPost, step.ID, domain.Approved)

	var mails []mailtest.Mail
	marked := false
	s.Until(fmt.Sprintf("the emails %q arrive", want), func() bool {
		due, err := s.Node.Services().NotificationQueue.DueNotifications(s.Ctx, s.Now().Add(time.Hour))
		for s.SMTP.Waiting() > 0 {
			if m := s.SMTP.Next(); m.To == f.marker.Email {
				marked = true
			} else if m.Header.Get("List-Unsubscribe") != "" {
				mails = append(mails, m)
			}
		}
		return marked && len(mails) >= len(want) && err == nil && len(due) == 0
	})

	slices.SortFunc(mails, func(a, b mailtest.Mail) int { return strings.Compare(emailSummary(a), emailSummary(b)) })
	var got []string
	for _, m := range mails {
		got = append(got, emailSummary(m))
	}
	if !assert.Equal(s.T, "the emails", got, want) {
		s.T.FailNow()
	}
	return mails
}

func emailSummary(m mailtest.Mail) string {
	name, _, _ := strings.Cut(m.To, "@")
	line, _, _ := strings.Cut(m.Text, "\n")
	return name + ": " + line
}

// wantNotifications checks the kinds of a member's notifications, newest first.
func wantNotifications(s *testserver.Site, m testserver.Member, want ...string) []api.Notice {
	s.T.Helper()
	page := must(m.Notices(s.Ctx, client.Page{}))
	var got []string
	for _, n := range page.Items {
		got = append(got, n.Kind)
	}
	if !slices.Equal(got, want) || page.Unread != len(want) {
		s.T.Fatalf("notifications of %s: %q, %d unread; want %q", m.Email, got, page.Unread, want)
	}
	return page.Items
}

// wantUser ends the test unless the read model's copy of an account meets a condition.
func wantUser(s *testserver.Site, m testserver.Member, cond func(domain.User) bool) {
	s.T.Helper()
	s.WaitIdle()
	if u, err := s.Node.Services().Query.User(s.Ctx, m.ID); err != nil || !cond(u) {
		s.T.Fatalf("the read model has the account %+v: %v", u, err)
	}
}

func setEmailSettings(s *testserver.Site, m testserver.Member, to client.EmailSettings) {
	s.T.Helper()
	must(m.ChangeEmailSettings(s.Ctx, to))
	want := must(s.Node.Services().Users.User(s.Ctx, m.ID)).Emails
	wantUser(s, m, func(u domain.User) bool { return u.Emails == want })
}

func followTopic(s *testserver.Site, m testserver.Member, post domain.ID) {
	s.T.Helper()
	if !must(m.Following(s.Ctx, post, must(m.Follow(s.Ctx, post)).Position)) {
		s.T.Fatal("the follow has no effect")
	}
}

func followSpace(s *testserver.Site, m testserver.Member, slug string) {
	must(m.Follows(s.Ctx, must(m.FollowSpace(s.Ctx, slug)).Position))
}
