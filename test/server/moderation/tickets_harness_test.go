package moderation_test

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

const (
	queuePassword = "correct-horse-battery"
	queueOperator = "operator@example.org"
)

// A queueSite is a real server with a clock that tests can advance, and a thread by the operator.
type queueSite struct {
	*testserver.Site
	t       testing.TB
	ctx     context.Context
	ahead   atomic.Int64
	members map[string]*client.Client // by email address
	thread  domain.ID
	written int
}

func newQueueSite(t testing.TB) *queueSite {
	s := &queueSite{t: t, ctx: t.Context()}
	s.Site = testserver.StartWithClock(t, func() time.Time { return time.Now().Add(time.Duration(s.ahead.Load())) })
	s.members = map[string]*client.Client{queueOperator: s.Operator}
	s.thread = must(s.Operator.CreatePost(s.ctx, "", "Neighborhood news", "What is going on?")).ID
	s.WaitIdle()
	must(s.Node.Services().Query.Thread(s.ctx, domain.Viewer{}, s.thread, domain.Page{})) // it is published
	return s
}

func (s *queueSite) member(name string) *client.Client {
	c, email := must(client.New(s.URL, client.Options{})), strings.ToLower(name)+"@example.org"
	must(c.SignUp(s.ctx, email, queuePassword, name))
	must(0, c.SignIn(s.ctx, email, queuePassword))
	s.members[email] = c
	return c
}

// advance moves the clock forward, and renews the tokens that have expired.
func (s *queueSite) advance(d time.Duration) {
	s.ahead.Add(int64(d))
	for email, c := range s.members {
		must(0, c.SignIn(s.ctx, email, queuePassword))
	}
}

// comment posts a comment, and checks its status.
func (s *queueSite) comment(by *client.Client, text string, want domain.Status) domain.ID {
	s.t.Helper()
	id := must(by.CreateComment(s.ctx, "", s.thread, domain.ID{}, text)).ID
	s.wantStatus(id, want)
	return id
}

// published returns a new comment by the operator, whom the rules do not limit.
func (s *queueSite) published() domain.ID {
	s.written++
	return s.comment(s.Operator, fmt.Sprint("Thanks for the update, number ", s.written), domain.Approved)
}

func (s *queueSite) wantStatus(id domain.ID, want domain.Status) (found domain.Comment) {
	s.t.Helper()
	s.WaitIdle()
	page := must(s.Node.Services().Query.Thread(s.ctx, domain.Viewer{Moderates: true}, s.thread,
		domain.Page{IDs: []domain.ID{id}}))
	if len(page.Comments) != 1 || page.Comments[0].Status != want {
		s.t.Fatalf("the thread has %+v, want a comment that is %v", page.Comments, want)
	}
	found = page.Comments[0]
	return found
}

// settled returns a changed ticket as moderators see it.
func (s *queueSite) settled(t client.Ticket, err error) client.Ticket {
	s.t.Helper()
	return must(s.Operator.Ticket(s.ctx, must(t, err).ID)).Ticket
}

func (s *queueSite) report(by *client.Client, comment domain.ID, text string) client.Ticket {
	s.t.Helper()
	return s.settled(by.Report(s.ctx, domain.KindComment, comment, text))
}

func (s *queueSite) decide(ticket domain.ID, outcome string) {
	s.t.Helper()
	s.settled(s.Operator.Decide(s.ctx, ticket, "", outcome, ""))
}

// queue returns the open tickets by priority, reading all pages. There must be n.
func (s *queueSite) queue(n int) (all []client.Ticket) {
	s.t.Helper()
	for page, more := (client.Page{Limit: 10}), true; more; more = page.Cursor != "" {
		found := must(s.Operator.Tickets(s.ctx, client.TicketFilter{ByPriority: true}, page))
		all, page.Cursor = append(all, found.Items...), found.Next
	}
	if len(all) != n {
		s.t.Fatalf("%d tickets are open, want %d", len(all), n)
	}
	return all
}

// page loads a page as the operator, or posts a form. It returns the final path, the status and the text.
func (s *queueSite) page(path string, form url.Values) (string, int, string) {
	method := http.MethodGet
	if form != nil {
		method = http.MethodPost
	}
	r := s.Follow(s.t, s.Operator.Token(), method, path, form.Encode())
	text, _ := r.Form("")
	return r.Path, r.Status, text
}

// expect checks that a page contains some texts, in this order.
func (s *queueSite) expect(path string, texts ...string) {
	s.t.Helper()
	_, _, page := s.page(path, nil)
	for rest, ok := page, true; len(texts) > 0; texts = texts[1:] {
		if _, rest, ok = strings.Cut(rest, texts[0]); !ok {
			s.t.Fatalf("%s lacks %q, or has it too early:\n%s", path, texts[0], page)
		}
	}
}

// addRule saves a rule in the builder that acts on a word.
func (s *queueSite) addRule(word, action, priority string) {
	const editor = "/moderation/rules/edit"
	_, form := s.Follow(s.t, s.Operator.Token(), "GET", editor, "").Form("rule-form")
	for name, value := range map[string]string{"name": word, "c1-text": word, "then": action, "state": "on",
		"queuePriority": priority, "message": "It looks like " + word + "."} {
		form.Set(name, value)
	}
	if _, status, text := s.page(editor, form); status != http.StatusOK {
		s.t.Fatalf("saving the rule: %d %s", status, text)
	}
}

// spamAndDoxxing fills the queue with 28 held comments, and then reports a published home address.
func (s *queueSite) spamAndDoxxing() client.Ticket {
	s.addRule("advertising", "hold", "")
	spammer, neighbor, victim := s.member("Sam"), s.member("Ned"), s.member("Vera")
	for i := range 28 {
		s.comment(spammer, fmt.Sprintf("Cheap advertising, offer %d of the week", i), domain.Held)
	}
	s.queue(28)
	address := s.comment(neighbor, "Vera lives at 12 Elm Street, second floor.", domain.Approved)
	return s.report(victim, address, "This gives away somebody's private information.")
}
