package spaces_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testserver"
)

// site is a real server with two private spaces, chess and golf.
type site struct {
	*testserver.Site
	t   testing.TB
	ctx context.Context
}

// person is an account that is signed in.
type person struct {
	*client.Client
	id domain.ID
}

func newSite(t testing.TB, changes ...func(*config.Config)) *site {
	s := &site{testserver.Start(t, changes...), t, t.Context()}
	for _, slug := range []string{"chess", "golf"} {
		must(s.Operator.CreateSpace(s.ctx, slug, "The "+slug+" club"))
	}
	return s
}

func must[T any](v T, err error) T { return testserver.Must(v, err) }

// judgeInBatches evaluates items in requests of 100. With the race detector or on a busy machine, a request with 1,000
// items can exceed the server's timeout.
func (s *site) judgeInBatches(c *client.Client, space string, items []client.JudgedText) []client.Verdict {
	var verdicts []client.Verdict
	for batch := range slices.Chunk(items, 100) {
		verdicts = append(verdicts, must(c.JudgeMany(s.ctx, space, batch))...)
	}
	return verdicts
}

const password = testserver.Password

// person makes an account with a role in some spaces.
func (s *site) person(name, role string, spaces ...string) person {
	m := s.Member(s.t, name, "")
	for _, space := range spaces {
		must(s.Operator.SetSpaceMember(s.ctx, space, client.NewSpaceMember{Email: strings.ToUpper(m.Email), Role: role}))
	}
	return person{m.Client, m.ID}
}

// as returns a client with a token, or nobody's, in a space.
func (s *site) as(token, space string) *client.Client {
	return s.Client(token, space)
}

func (s *site) key(space string, scopes ...string) client.Key {
	return must(s.Operator.CreateKey(s.ctx, client.NewKey{Name: "Robot", Space: space, Scopes: scopes}))
}

// until waits for a condition.
func (s *site) until(what string, holds func() bool) {
	s.t.Helper()
	poll.Until(s.t, what, holds)
}

// post writes one, and returns it when it is decided and listed.
func (s *site) post(by person, space, text string) (p client.Post) {
	s.t.Helper()
	c := s.as(by.Token(), space)
	id := must(c.CreatePost(s.ctx, "", text, text)).ID
	s.WaitIdle() // also where the barrier is off, as in benchmarks
	found := must(c.Feed(s.ctx, client.Page{IDs: []domain.ID{id}})).Items
	if len(found) != 1 || found[0].Status == domain.Pending {
		s.t.Fatalf("the feed has %+v, want the decided post", found)
	}
	p = found[0]
	return p
}

// shortened is a text that the server's rules hold.
const shortened = "There is more about it at bit.ly/abc"

// ticket returns the first open ticket that matches.
func (s *site) ticket(about func(client.Ticket) bool) (t client.Ticket) {
	s.t.Helper()
	all := s.openTickets()
	i := slices.IndexFunc(all, about)
	if i < 0 {
		s.t.Fatalf("none of the %d open tickets matches", len(all))
	}
	t = all[i]
	return t
}

func (s *site) openTickets() []client.Ticket {
	return must(s.Operator.Tickets(s.ctx, client.TicketFilter{State: domain.TicketOpen}, client.Page{Limit: 100})).Items
}

// held writes a post that waits for a moderator, and returns its ticket.
func (s *site) held(by person, space string) client.Ticket {
	s.t.Helper()
	p := s.post(by, space, shortened)
	return s.ticket(func(t client.Ticket) bool { return t.Subject == p.ID })
}

// request sends a request, and reports a redirect to the sign-in page as 401.
func (s *site) request(token, method, path, body string) (status int, text string) {
	var headers []string
	if method == http.MethodDelete {
		headers = []string{"If-Match", `"999"`} // so that content and rules stay
	}
	r := s.Do(s.t, token, method, path, body, headers...)
	if strings.HasPrefix(r.Header.Get("Location"), "/login") {
		return http.StatusUnauthorized, ""
	}
	return r.Status, r.Body
}

// statusOf is that of a refusal, 0 for none.
func statusOf(_ any, err error) int {
	if e, ok := errors.AsType[*client.Error](err); ok {
		return e.Status
	}
	return must(0, err)
}

func (s *site) equal(what string, got, want any) {
	s.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		s.t.Errorf("%s: %v, want %v", what, got, want)
	}
}
