package accounts_test

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testserver"
)

const (
	// held is a text that a built-in rule holds for review.
	held = " There is more about it at bit.ly/abc"
)

// forum is a server with an SMTP server, and with one published post by Ann.
type forum struct {
	*testserver.Site
	t        testing.TB
	ctx      context.Context
	smtp     *mailtest.Server
	skipped  atomic.Int64 // how far the server's clock is ahead
	ann, bob member
	post     domain.ID
	marker   member // see expect
	markers  client.Post
	texts    int
}

type member struct {
	*client.Client
	id    domain.ID
	email string
}

func statusCode(err error) int {
	if e, ok := errors.AsType[*client.Error](err); ok {
		return e.Status
	}
	return 0
}

func newForum(t testing.TB) *forum {
	f := &forum{t: t, ctx: t.Context(), smtp: mailtest.New(t, mailtest.Plain)}
	f.start(func(*config.Config) {})
	f.ann, f.bob, f.marker = f.member("Ann"), f.member("Bob"), f.member("Marker")
	f.post = f.publishPost(f.ann, "Bicycles", "Which one for a long tour?").ID
	f.markers = f.publishPost(f.marker, "Markers", "This thread is for the test itself.")
	return f
}

func (f *forum) start(change func(*config.Config)) {
	f.Site = testserver.StartWithClock(f.t, f.now, change, func(c *config.Config) {
		c.SMTPURL, c.SMTPFrom = "smtp://"+f.smtp.Addr, "noreply@example.org"
	})
}

func (f *forum) now() time.Time { return time.Now().Add(time.Duration(f.skipped.Load())) }

// unverified signs up a member, and returns the token of the confirmation email.
func (f *forum) unverified(name string) (member, string) {
	m := member{email: strings.ToLower(name) + "@example.org", Client: must(client.New(f.URL, client.Options{}))}
	m.id = must(m.SignUp(f.ctx, m.email, password, name)).ID
	token := regexp.MustCompile(`token=(\S+)`).FindStringSubmatch(f.smtp.Next().Text)[1]
	must(0, m.SignIn(f.ctx, m.email, password))
	return m, token
}

func (f *forum) member(name string) member {
	m, token := f.unverified(name)
	must(m.ConfirmVerification(f.ctx, token))
	f.wantUser(m, func(u domain.User) bool { return u.Verified })
	return m
}

func (f *forum) wantUser(m member, cond func(domain.User) bool) {
	f.t.Helper()
	f.WaitIdle()
	if u, err := f.Node.Services().Query.User(f.ctx, m.id); err != nil || !cond(u) {
		f.t.Fatalf("the read model has the account %+v: %v", u, err)
	}
}

func (f *forum) set(m member, to client.EmailSettings) {
	must(m.ChangeEmailSettings(f.ctx, to))
	want := must(f.Node.Services().Users.User(f.ctx, m.id)).Emails
	f.wantUser(m, func(u domain.User) bool { return u.Emails == want })
}

func (f *forum) follow(m member, post domain.ID) {
	if !must(m.Following(f.ctx, post, must(m.Follow(f.ctx, post)).Position)) {
		f.t.Fatal("the follow has no effect")
	}
}

// in returns a member who writes in a space.
func (f *forum) in(space string, m member) member {
	m.Client = must(client.New(f.URL, client.Options{Space: space}))
	must(0, m.SignIn(f.ctx, m.email, password))
	return m
}

// status returns the status of a post or comment in the read model, once the server is idle.
func (f *forum) status(post, id domain.ID) domain.Status {
	f.WaitIdle()
	page := must(f.Node.Services().Query.Thread(f.ctx, domain.Viewer{Moderates: true}, post,
		domain.Page{IDs: []domain.ID{id}}))
	if id == post {
		return page.Post.Post.Status
	}
	return page.Comments[0].Status
}

func (f *forum) wantStatus(post, id domain.ID, want domain.Status) {
	f.t.Helper()
	if got := f.status(post, id); got != want {
		f.t.Fatalf("the item is %v, want %v", got, want)
	}
}

func statusOf(text string) domain.Status {
	if strings.Contains(text, held) {
		return domain.Held
	}
	return domain.Approved
}

func (f *forum) publishPost(by member, title, body string) client.Post {
	p := must(by.CreatePost(f.ctx, "", title, body))
	f.wantStatus(p.ID, p.ID, statusOf(body))
	return p
}

// comment writes a comment, and checks its status.
func (f *forum) comment(by member, post, parent domain.ID, text string) domain.ID {
	f.t.Helper()
	id := must(by.CreateComment(f.ctx, "", post, parent, text)).ID
	f.wantStatus(post, id, statusOf(text))
	return id
}

func (f *forum) edit(by member, id domain.ID, text string) {
	f.t.Helper()
	must(by.EditComment(f.ctx, f.post, id, "*", text))
	f.wantStatus(f.post, id, statusOf(text))
}

// decide closes the open ticket about an item.
func (f *forum) decide(subject domain.ID, outcome, note string) {
	f.t.Helper()
	for _, t := range must(f.Operator.Tickets(f.ctx, client.TicketFilter{}, client.Page{})).Items {
		if t.Subject == subject && t.State == domain.TicketOpen {
			f.equal("the decided ticket", must(f.Operator.Decide(f.ctx, t.ID, "*", outcome, note)).ID, t.ID)
			return
		}
	}
	f.t.Fatal("the item has no open ticket")
}

// expect checks the notification emails since the last call, each given as "recipient: first line", and returns them in
// that order. It first causes an email to the marker, and waits for it and for an empty queue, so that an email which
// an earlier comment has caused cannot arrive later. The flood limit allows five calls in an hour.
func (f *forum) expect(want ...string) []mailtest.Mail {
	f.t.Helper()
	f.texts++
	f.comment(member{Client: f.Operator}, f.markers.ID, domain.ID{}, fmt.Sprint("Step ", f.texts))
	var mails []mailtest.Mail
	marked := false
	poll.Until(f.t, fmt.Sprintf("the emails %q arrive", want), func() bool {
		due, err := f.Node.Services().NotificationQueue.DueNotifications(f.ctx, f.now().Add(time.Hour))
		for f.smtp.Waiting() > 0 {
			if m := f.smtp.Next(); m.To == f.marker.email {
				marked = true
			} else if m.Header.Get("List-Unsubscribe") != "" {
				mails = append(mails, m)
			}
		}
		return marked && len(mails) >= len(want) && err == nil && len(due) == 0
	})
	slices.SortFunc(mails, func(a, b mailtest.Mail) int { return strings.Compare(summary(a), summary(b)) })
	var got []string
	for _, m := range mails {
		got = append(got, summary(m))
	}
	if !slices.Equal(got, want) {
		f.t.Fatalf("emails:\n got %q\nwant %q", got, want)
	}
	return mails
}

func summary(m mailtest.Mail) string {
	name, _, _ := strings.Cut(m.To, "@")
	line, _, _ := strings.Cut(m.Text, "\n")
	return name + ": " + line
}

// notices checks the kinds of a member's notifications, newest first.
func (f *forum) notices(m member, want ...string) []api.Notice {
	f.t.Helper()
	page := must(m.Notices(f.ctx, client.Page{}))
	var got []string
	for _, n := range page.Items {
		got = append(got, n.Kind)
	}
	if !slices.Equal(got, want) || page.Unread != len(want) {
		f.t.Fatalf("notifications of %s: %q, %d unread; want %q", m.email, got, page.Unread, want)
	}
	return page.Items
}

func (f *forum) contains(text string, parts ...string) {
	f.t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			f.t.Errorf("%q is missing from:\n%s", part, text)
		}
	}
}
