package forum_test

import (
	"net/url"
	"strings"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const (
	quotedAddress = "She lives at 12 Wombat Street, second floor."
	hiddenQuote   = "[quote removed]"
)

// markdownComment writes a comment in Markdown, which quotes need, and returns it with the rules' decision.
func markdownComment(s *testserver.Site, by testserver.Member, post, parent domain.ID, text string) client.Comment {
	s.T.Helper()
	body := map[string]any{"text": text, "format": "markdown"}
	if !parent.IsZero() {
		body["parentId"] = parent
	}

	var comment client.Comment
	s.DoJSON(by.Token(), "POST", "/api/posts/"+post.String()+"/comments", body).Want(201).Decode(&comment)
	comment = must(by.Comment(s.Ctx, post, comment.ID))
	assert.Equal(s.T, "the comment is decided", comment.Status != domain.Pending, true)
	return comment
}

// quoteOf returns what the Quote button inserts.
func quoteOf(s *testserver.Site, by testserver.Member, id domain.ID, selection string) string {
	s.T.Helper()
	form := url.Values{"id": {id.String()}, "text": {selection}}
	return s.Do(by.Token(), "POST", "/quote", form.Encode()).Want(200).Body
}

func commentPath(m client.Comment) string {
	return "/api/posts/" + m.PostID.String() + "/comments/" + m.ID.String()
}

// actOnMatches runs a bulk action to its end.
func actOnMatches(s *testserver.Site, request map[string]any) domain.BulkAction {
	s.T.Helper()
	var action domain.BulkAction
	s.DoJSON(s.Operator.Token(), "POST", "/api/investigations/actions", request).WantSuccess().Decode(&action)
	return s.AwaitBulkAction(s.Operator, action)
}

// A quoteFixture has a comment by Ann that is quoted in every way.
type quoteFixture struct {
	site                     *testserver.Site
	ann, bob, cy             testserver.Member
	source, linked, unlinked client.Comment
	elsewhere                []string // paths that show quotes outside the thread
	paths                    []string // all paths that show quotes
}

func newQuoteFixture(s *testserver.Site) *quoteFixture {
	q := &quoteFixture{site: s, ann: s.Member("Annabel"), bob: s.Member("Bob"), cy: s.Member("Cyril")}
	top := domain.ID{}
	post := s.Post(q.cy, "", "Who knows the new neighbor?").ID
	q.source = markdownComment(s, q.ann, post, top, "I know her. "+quotedAddress)
	quote := quoteOf(s, q.bob, q.source.ID, quotedAddress)
	q.linked = markdownComment(s, q.bob, post, top, quote+"Do not post that.")
	q.unlinked = markdownComment(s, q.bob, post, q.source.ID,
		"> "+quotedAddress+"\n\nRemember the saying:\n\n> Silence is golden.")

	// Release 8bd709b0 wrote quotes of quotes in these two forms.
	byBob := "\n>\n> — [Bob](" + s.URL + domain.ItemPath(domain.KindComment, q.linked.ID, post) + ")\n\n"
	markdownComment(s, q.cy, post, top, "> "+quotedAddress+byBob+"Indeed.")
	markdownComment(s, q.cy, post, top, "> "+strings.ReplaceAll(q.linked.Text, "\n", "\n> ")+byBob+"Well said.")

	// Rules read the attribution in a member's post, and its random IDs change the toxicity score.
	var other client.Post
	s.DoJSON(s.Operator.Token(), "POST", "/api/posts", map[string]any{
		"title":  "On privacy",
		"body":   quote + "Is this allowed?",
		"format": "markdown",
	}).WantSuccess().Decode(&other)
	far := markdownComment(s, q.cy, other.ID, top, quote+"I would hope not.")

	q.elsewhere = []string{"/api/feed", "/posts/" + other.ID.String(), "/api/posts/" + other.ID.String(),
		commentPath(far), "/api/search?q=wombat", "/search?q=allowed", "/api/users/me/export"}
	q.paths = append(q.elsewhere, "/posts/"+post.String(), "/api/feed/"+post.String(), commentPath(q.linked),
		commentPath(q.unlinked), "/feed.atom", "/posts/"+post.String()+"/feed.atom", "/u/bob")
	q.wantQuotes()
	return q
}

func (q *quoteFixture) replyTo(parent client.Comment, text string) client.Comment {
	return markdownComment(q.site, q.cy, parent.PostID, parent.ID, text)
}

func (q *quoteFixture) wantQuotes() {
	s := q.site
	s.T.Helper()
	for _, path := range q.paths {
		s.Get(q.cy.Token(), path).Want(200, "Wombat")
	}
}

func (q *quoteFixture) wantNoQuotes() {
	s := q.site
	s.T.Helper()
	q.wantHidden(append(ownPaths(s, q.cy), q.paths...), "Wombat")
	s.Get("", commentPath(q.unlinked)).Want(200, hiddenQuote, "Silence is golden.")
	assert.Equal(s.T, "the status of a conditional request",
		s.Get("", commentPath(q.linked), "If-None-Match", q.linked.ETag).Status, 200)
}

// wantHidden checks that Cyril finds a text on none of the paths.
func (q *quoteFixture) wantHidden(paths []string, text string) {
	q.site.T.Helper()
	for _, path := range paths {
		q.site.Get(q.cy.Token(), path).Want(200).Lacks(text)
	}
}

// ownPaths returns the routes and pages that show a member's own content and tickets.
func ownPaths(s *testserver.Site, m testserver.Member) []string {
	paths := []string{"/dashboard", "/dashboard/notices", "/dashboard/posts", "/dashboard/comments", "/tickets",
		"/account/standing", "/api/tickets", "/api/strikes", "/api/users/me/notices", "/api/users/me/posts",
		"/api/users/me/comments", "/api/users/me/sanctions", "/api/users/me/export"}
	for _, ticket := range must(m.Tickets(s.Ctx, client.TicketFilter{}, client.Page{})).Items {
		paths = append(paths, "/tickets/"+ticket.ID.String(), "/api/tickets/"+ticket.ID.String())
	}
	return paths
}
