package spaces_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/widgetauth"
)

// decided returns a decided comment, as its author sees it.
func (s *site) decided(b *widgetauth.Browser, token, path string) (r widgetauth.Response) {
	r = s.responds("own comment", b.Fetch(token, "GET", path, ""), 200)
	s.equal("the comment is decided", r.Field("status") != "pending", true)
	return r
}

func TestStoryGuestComments(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "")
	must(ada.SetName(s.ctx, "Ada Lovelace"))
	post := s.post(ada, "", "An article")
	s.responds("guests are off", s.embedding("", domain.GuestsOff).Exchange("guestName", "Gil"), 403)
	s.responds("private space", s.embedding("chess", domain.GuestsHeld).Exchange("guestName", "Gil"), 403)
	b := s.embedding("", domain.GuestsHeld)
	s.expect(s.Operator.Token(), "GET", "/api/users", "", 200, "Ada Lovelace")
	for _, name := range []string{"Ada Lovelace", "ada lovelace", "\u0410da Lovelace", "Ada_Love1ace", "ada", "@gil",
		"Moderator", " ", "a\nb", strings.Repeat("x", 61)} {
		s.contains(name, s.responds(name, b.Exchange("guestName", name), 400).Body, `"field":"guestName"`)
	}
	gil, _ := b.Tokens("guestName", "Gil")
	namesake, _ := b.Tokens("guestName", "Gil")
	write := func(text string) string {
		made := s.responds("comment", b.Fetch(gil, "POST", commentsOf(post), `{"text":"`+text+`"}`), 201)
		return commentsOf(post) + "/" + made.Field("id")
	}

	path := write("What a helpful article.")
	own := s.decided(b, gil, path)
	s.equal("status", own.Field("status"), "held")
	s.contains("reason", own.Field("reason"), "comments from guests")
	tree := "/api/feed/" + post.ID.String() + "/tree"
	s.contains("the guest's view of the thread", b.Fetch(gil, "GET", tree, "").Body, `"name":"Gil","guest":true`)
	for _, other := range []string{"", namesake} {
		s.responds("held comment of another guest", b.Fetch(other, "GET", path, ""), 404)
		s.equal("in their thread", strings.Contains(b.Fetch(other, "GET", tree, "").Body, "helpful"), false)
	}
	ticket := s.ticket(func(t client.Ticket) bool { return t.Subject.String() == own.Field("id") })
	must(s.Operator.Decide(s.ctx, ticket.ID, "*", "approve", ""))
	s.responds("the published comment", b.Fetch("", "GET", path, ""), 200)
	s.responds("edit", b.Fetch(gil, "PATCH", path, `{"text":"Something else entirely."}`), 200)
	s.equal("status of the edit", s.decided(b, gil, path).Field("status"), "held")

	s.responds("like", b.Fetch(gil, "PUT", "/api/posts/"+post.ID.String()+"/like", ""), 403)
	s.responds("report", b.Fetch(gil, "POST", "/api/tickets",
		`{"kind":"report","postId":"`+post.ID.String()+`","text":"Spam"}`), 403)
	s.embedding("", domain.GuestsAllowed)
	s.equal("status when the rules decide", s.decided(b, gil, write("Thanks again.")).Field("status"), "approved")
	s.embedding("", domain.GuestsOff)
	s.responds("comment with guests off", b.Fetch(gil, "POST", commentsOf(post), `{"text":"More."}`), 403)
	s.responds("delete with guests off", b.Fetch(gil, "DELETE", path, ""), 204)
}

// The limits follow the address and the space, so a new guest gets no new allowance.
func TestGuestRateLimits(t *testing.T) {
	t.Parallel()
	s := newSite(t, func(c *config.Config) { c.Limits = 1 })
	must(s.Operator.ChangeSpace(s.ctx, "golf", domain.SpaceChange{Public: new(true)}))
	post := must(s.Operator.CreatePost(s.ctx, "", "An article", "About gardens."))
	b := s.embedding("", domain.GuestsHeld)
	var guest string
	for i := range 5 {
		guest, _ = b.Tokens("guestName", "Gil")
		for j := range 2 {
			body := fmt.Sprintf(`{"text":"No. %d%d"}`, i, j)
			s.responds("comment", b.Fetch(guest, "POST", commentsOf(post), body), 201)
		}
	}
	s.responds("eleventh comment", b.Fetch(guest, "POST", commentsOf(post), `{"text":"One more."}`), 429)
	s.responds("sixth guest", b.Exchange("guestName", "Gil"), 429)
	s.embedding("golf", domain.GuestsHeld).Tokens("guestName", "Gil")
}
