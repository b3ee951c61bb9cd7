package forum_test

import (
	"fmt"
	"html"
	"net/url"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/benchsite"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// costSamples is the number of requests on each path in one round.
const costSamples = 5

type requestCost struct{ allocations, reads, seeks, steps, writes uint64 }

func (c requestCost) min(other requestCost) requestCost {
	return requestCost{min(c.allocations, other.allocations), min(c.reads, other.reads), min(c.seeks, other.seeks),
		min(c.steps, other.steps), min(c.writes, other.writes)}
}

func (c requestCost) allReads() uint64 { return c.reads + c.seeks + c.steps }

// requestCosts has the lowest counts so far, by path.
type requestCosts map[string]requestCost

// A costMeter counts the cost of single requests.
type costMeter struct {
	site *testserver.Site

	visitor, member *browser.Browser
	notified        *browser.Browser // a member with unread replies
	author          testserver.Member
	integration     *client.Client

	generator benchsite.Site
	threads   []domain.ID // by number
	costs     requestCosts
}

func newCostMeter(s *testserver.Site) *costMeter {
	m := &costMeter{site: s}
	m.visitor = s.Browser()
	m.member = s.SignedInBrowser(s.Member("Ann").Email, testserver.Password)
	m.notified = memberWithReplies(s)
	m.integration = s.Client(s.Key("game", "judge", "events").Key, "")
	m.generator = benchsite.Site{
		Texts: []string{"We walked along the river on Sunday, and the old bridge was still closed for repairs."}}
	must(s.Operator.SetEmbedSettings(s.Ctx, domain.EmbedSettings{Origins: []string{benchsite.Origin}, Listed: true}))
	s.WaitIdle()
	s.DisableBarrier() // its allocations would count
	return m
}

// memberWithReplies signs in a member whose post has 20 unread replies, which every page counts for its badge.
func memberWithReplies(s *testserver.Site) *browser.Browser {
	member := s.Member("Ben")
	post := must(member.CreatePost(s.Ctx, "", "A question", "Which trail is the best?"))
	for i := range 20 {
		must(s.Operator.CreateComment(s.Ctx, "", post.ID, domain.ID{}, fmt.Sprint("Trail ", i)))
	}
	return s.SignedInBrowser(member.Email, testserver.Password)
}

// growAndMeasure adds authors and threads, and measures each path on pages that nobody has read yet.
func (m *costMeter) growAndMeasure(costs requestCosts) {
	m.costs = costs
	first := len(m.threads) // also the number of the first new author
	m.author = m.site.Member(fmt.Sprint("Author", first))
	m.generator.Authors = importRows(m.site, benchsite.Users(first, 25))

	m.importThreads(3*costSamples, benchsite.PageComments)

	m.measureList("list, visitor", m.visitor)
	m.measureList("list, member", m.member)
	for i := range costSamples {
		m.measureThreads(first + 3*i)
		m.measurePage("profile", m.visitor, "/u/"+benchsite.Handle(first+i)).Want(200, "river")
	}
	m.measureWrites()
}

func (m *costMeter) importThreads(threads, comments int) {
	var rows []api.Row
	for i := range threads {
		rows = append(rows, m.generator.Thread(len(m.threads)+i, comments)...)
	}

	// Requests have whole threads, and are small enough for their deadline on a slow machine.
	perThread := 1 + comments
	for request := range slices.Chunk(rows, 250/perThread*perThread) {
		m.threads = append(m.threads, importRows(m.site, request)...)
	}
}

// measureList fills the first pages of the topic list with new threads, and reads them.
func (m *costMeter) measureList(name string, b *browser.Browser) {
	m.importThreads(costSamples*domain.DefaultLimit, 2)

	nextLink := regexp.MustCompile(`<a href="([^"]*)" rel="next"`)
	path := "/"
	for range costSamples {
		page := m.measurePage(name, b, path).Want(200, `rel="next"`)
		path = html.UnescapeString(nextLink.FindStringSubmatch(page.Body)[1])
	}
}

// measureThreads reads three threads, so that no audience warms the caches for another.
func (m *costMeter) measureThreads(first int) {
	path := func(number int) string { return "/posts/" + m.threads[number].String() }
	lastComment := func(number int) string { return fmt.Sprint(benchsite.Marker(number), benchsite.PageComments-1) }

	m.measurePage("thread, visitor", m.visitor, path(first)).Want(200, lastComment(first))
	for range 2 { // comments are cached on their second use
		m.measurePage("thread, cached", m.visitor, path(first)).Want(200, lastComment(first))
	}
	m.measurePage("thread, member", m.member, path(first+1)).Want(200, lastComment(first+1), "/logout")
	m.measurePage("unread replies", m.notified, "/tally").Want(200, ">20<")

	widget := "/api/embed/thread?limit=50&url=" + url.QueryEscape(benchsite.PageURL(first+2))
	m.measurePage("thread, widget", m.visitor, widget, "Origin", benchsite.Origin).Want(200, lastComment(first+2))
}

func (m *costMeter) measurePage(name string, b *browser.Browser, path string,
	headers ...string) (page browser.Response) {
	m.measure(name, func() { page = b.Get(path, headers...) })
	return page
}

// measureWrites sends one comment at a time, so that no count depends on how the server batches them.
func (m *costMeter) measureWrites() {
	s := m.site
	post := must(m.author.CreatePost(s.Ctx, "", "A walk", "Where did you go?"))
	s.WaitIdle()

	for _, place := range strings.Fields("river bridge forest harbor castle") {
		text := fmt.Sprintf("The %s, %d times.", place, len(m.threads))
		m.measure("comment", func() {
			before := approvedComments(s)
			must(m.author.CreateComment(s.Ctx, "", post.ID, domain.ID{}, text))
			awaitApproval(s, before)
		})
		m.measure("stateless check", func() {
			item := client.JudgedText{ID: text, Text: text, Author: api.Writer{ID: text}}
			must(m.integration.Judge(s.Ctx, "game", item))
		})
	}

	must(m.author.DeletePost(s.Ctx, post.ID, "*")) // it would stay at the top of the topic list
	s.WaitIdle()
}

func approvedComments(s *testserver.Site) uint64 {
	return must(s.Node.Services().Query.Totals(s.Ctx)).Comments["approved"]
}

// awaitApproval waits until one more comment is published. Unlike WaitIdle, it polls without allocating.
func awaitApproval(s *testserver.Site, before uint64) {
	query := s.Node.Services().Query
	tick := time.Tick(time.Millisecond)
	deadline := time.Now().Add(time.Minute)

	for version := query.FeedVersion(); approvedComments(s) == before; version = query.FeedVersion() {
		for query.FeedVersion() == version {
			if (<-tick).After(deadline) {
				s.T.Fatal("the comment was not published")
			}
		}
	}
}

// measure counts the allocations during a request, and the database operations until all its events are processed.
func (m *costMeter) measure(name string, request func()) {
	s := m.site
	var heapBefore, heapAfter runtime.MemStats
	before := s.Node.DatabaseOperations()
	runtime.ReadMemStats(&heapBefore)
	request()
	runtime.ReadMemStats(&heapAfter)
	s.WaitIdle()
	after := s.Node.DatabaseOperations()

	cost := requestCost{heapAfter.Mallocs - heapBefore.Mallocs, after.Reads - before.Reads, after.Seeks - before.Seeks,
		after.Steps - before.Steps, after.Writes - before.Writes}
	if lowest, ok := m.costs[name]; ok {
		cost = cost.min(lowest)
	}
	m.costs[name] = cost
}
