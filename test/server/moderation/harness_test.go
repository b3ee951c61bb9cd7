package moderation_test

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testserver"
)

var (
	storedItems = flag.Int("items", 0, "how many items BenchmarkInvestigate or BenchmarkRecall stores; 0 is its default")
	benchData   = flag.String("data", "", "a directory in which the benchmark keeps its items for the next run")
)

// site is a real server.
type site struct {
	*testserver.Site
	t      testing.TB
	ctx    context.Context
	stored int // by storeBy
}

func startSite(t testing.TB, changes ...func(*config.Config)) *site {
	return &site{Site: testserver.Start(t, changes...), t: t, ctx: t.Context()}
}

// newSite starts a server with two private spaces, chess and golf.
func newSite(t testing.TB, shards int, changes ...func(*config.Config)) *site {
	s := startSite(t, append(changes, func(c *config.Config) { c.Shards, c.Cache = shards, 64 })...)
	for _, slug := range []string{"chess", "golf"} {
		must(s.Operator.CreateSpace(s.ctx, slug, slug))
	}
	return s
}

func must[T any](v T, err error) T { return testserver.Must(v, err) }

// statusOf returns the HTTP status of a client's error, or 200.
func statusOf(_ any, err error) int {
	if e, ok := errors.AsType[*client.Error](err); ok {
		return e.Status
	}
	return http.StatusOK
}

func (s *site) equal(what string, got, want any) {
	s.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		s.t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

// user signs up, joins a space with a role if there is one, and returns a client in that space.
func (s *site) user(name, space, role string) *client.Client {
	m := s.Member(s.t, name, space)
	if space != "" {
		must(s.Operator.SetSpaceMember(s.ctx, space, client.NewSpaceMember{Email: m.Email, Role: role}))
	}
	return m.Client
}

func (s *site) eventually(what string, holds func() bool) {
	s.t.Helper()
	poll.Until(s.t, what, holds)
}

// store sends texts to the Moderation API, each by its own author, whose account is one hour old.
func (s *site) store(space string, texts ...string) (verdicts []client.Verdict) {
	for batch := range slices.Chunk(texts, 100) {
		var items []client.JudgedText
		for _, text := range batch {
			item := client.JudgedText{ID: fmt.Sprint(domain.Hash64([]byte(text))), Text: text, Keep: true}
			item.Author.ID, item.Author.Name, item.Author.CreatedAt = item.ID, "Someone", time.Now().Add(-time.Hour)
			items = append(items, item)
		}
		verdicts = append(verdicts, must(s.Operator.JudgeMany(s.ctx, space, items))...)
	}
	return verdicts
}

// ticket returns a space's only open ticket.
func (s *site) ticket(space string) client.Ticket {
	s.t.Helper()
	filter := client.TicketFilter{State: domain.TicketOpen}
	open := must(s.Client(s.Operator.Token(), space).Tickets(s.ctx, filter, client.Page{})).Items
	if len(open) != 1 {
		s.t.Fatalf("%d tickets are open, want 1", len(open))
	}
	return open[0]
}

// rules returns a space's stored rules.
func (s *site) rules(space string) []conditions.Rule {
	stored := must(s.Node.Services().RuleEditor.Conditions(s.ctx, space))
	return must(conditions.Parse(stored.Config)).Rules
}

// wordRule is a config that holds content with a word.
func wordRule(word string) json.RawMessage {
	return fmt.Appendf(nil, `{"rules":[{"name":"Words","when":{"field":"text","op":"containsWord","value":[%q]}}]}`, word)
}

// A page is what a browser without JavaScript has loaded.
type page struct {
	site   *site
	user   *client.Client
	status int
	text   string     // with single spaces, and without the options of menus
	form   url.Values // what the editor's form would send
}

func (s *site) open(user *client.Client, path string) *page {
	return (&page{site: s, user: user}).load(http.MethodGet, path, nil)
}

// submit sends the editor's form, with pairs of field names and values changed, and follows a redirect.
func (p *page) submit(path string, changes ...string) *page {
	form := must(url.ParseQuery(p.form.Encode()))
	for pair := range slices.Chunk(changes, 2) {
		form.Set(pair[0], pair[1])
	}
	return p.load(http.MethodPost, path, form)
}

// searchTheRest finds the link on a page whose search has run out of time, as it may on a busy machine.
var searchTheRest = regexp.MustCompile(`href="([^"]+)">Search the rest<`)

func (p *page) load(method, path string, form url.Values) *page {
	r := p.site.Follow(p.site.t, p.user.Token(), method, path, form.Encode())
	if link := searchTheRest.FindStringSubmatch(r.Body); link != nil {
		return p.load(http.MethodGet, html.UnescapeString(link[1]), nil)
	}
	next := &page{site: p.site, user: p.user, status: r.Status}
	next.text, next.form = r.Form("rule-form")
	return next
}

// expect checks the page's status and that it contains some texts.
func (p *page) expect(status int, texts ...string) *page {
	p.site.t.Helper()
	if p.status != status || slices.ContainsFunc(texts, func(s string) bool { return !strings.Contains(p.text, s) }) {
		p.site.t.Fatalf("got status %d, want %d with %q:\n%s", p.status, status, texts, p.text)
	}
	return p
}

// lacks checks that the page does not contain a text.
func (p *page) lacks(text string) *page {
	p.site.t.Helper()
	if strings.Contains(p.text, text) {
		p.site.t.Errorf("the page has %q:\n%s", text, p.text)
	}
	return p
}
