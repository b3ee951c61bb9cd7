package forum_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// ownComment returns a decided comment, as its author sees it.
func ownComment(s *testserver.Site, b *browser.Browser, token, path string) browser.Response {
	s.T.Helper()
	r := b.Fetch(token, "GET", path, "").Want(200)
	assert.Equal(s.T, "the comment is decided", r.Field("status") != "pending", true)
	return r
}

func TestStoryGuestComments(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.Member("ada")
	must(ada.SetName(s.Ctx, "Ada Lovelace"))
	post := s.Post(ada, "", "An article")

	assert.Equal(t, "guests are off", s.Embed("", domain.GuestsOff).Exchange("guestName", "Gil").Status, 403)
	assert.Equal(t, "private space", s.Embed("chess", domain.GuestsHeld).Exchange("guestName", "Gil").Status, 403)
	b := s.Embed("", domain.GuestsHeld)
	s.Get(s.Operator.Token(), "/api/users").Want(200, "Ada Lovelace")

	for _, name := range []string{"Ada Lovelace", "ada lovelace", "\u0410da Lovelace", "Ada_Love1ace", "ada", "@gil",
		"Moderator", " ", "a\nb", strings.Repeat("x", 61)} {
		assert.Contains(t, name, b.Exchange("guestName", name).Want(400).Body, `"field":"guestName"`)
	}

	gil, _ := b.Tokens("guestName", "Gil")
	namesake, _ := b.Tokens("guestName", "Gil")
	write := func(text string) string {
		made := b.Fetch(gil, "POST", testserver.CommentsPath(post), `{"text":"`+text+`"}`).Want(201)
		return testserver.CommentsPath(post) + "/" + made.Field("id")
	}

	path := write("What a helpful article.")
	own := ownComment(s, b, gil, path)
	assert.Equal(t, "status", own.Field("status"), "held")
	assert.Contains(t, "reason", own.Field("reason"), "comments from guests")

	tree := "/api/feed/" + post.ID.String() + "/tree"
	assert.Contains(t, "the guest's view of the thread", b.Fetch(gil, "GET", tree, "").Body,
		`"name":"Gil","guest":true`)
	for _, other := range []string{"", namesake} {
		assert.Equal(t, "held comment of another guest", b.Fetch(other, "GET", path, "").Status, 404)
		assert.Lacks(t, "in their thread", b.Fetch(other, "GET", tree, "").Body, "helpful")
	}

	s.Decide(must(domain.ParseID(own.Field("id"))), "approve", "")
	b.Fetch("", "GET", path, "").Want(200)
	b.Fetch(gil, "PATCH", path, `{"text":"Something else entirely."}`).Want(200)
	assert.Equal(t, "status of the edit", ownComment(s, b, gil, path).Field("status"), "held")

	assert.Equal(t, "like", b.Fetch(gil, "PUT", "/api/posts/"+post.ID.String()+"/like", "").Status, 403)
	assert.Equal(t, "report",
		b.Fetch(gil, "POST", "/api/tickets", `{"kind":"report","postId":"`+post.ID.String()+`","text":"Spam"}`).Status,
		403)
	s.Embed("", domain.GuestsAllowed)
	assert.Equal(t, "status when the rules decide",
		ownComment(s, b, gil, write("Thanks again.")).Field("status"), "approved")
	s.Embed("", domain.GuestsOff)
	assert.Equal(t, "comment with guests off",
		b.Fetch(gil, "POST", testserver.CommentsPath(post), `{"text":"More."}`).Status, 403)
	b.Fetch(gil, "DELETE", path, "").Want(204)
}

// The limits follow the address and the space, so a new guest gets no new allowance.
func TestGuestRateLimits(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithRateLimits(), testserver.WithSpaces("golf"))
	s.MakePublic("golf")
	post := must(s.Operator.CreatePost(s.Ctx, "", "An article", "About gardens."))
	b := s.Embed("", domain.GuestsHeld)

	var guest string
	for i := range 5 {
		guest, _ = b.Tokens("guestName", "Gil")
		for j := range 2 {
			body := fmt.Sprintf(`{"text":"No. %d%d"}`, i, j)
			b.Fetch(guest, "POST", testserver.CommentsPath(post), body).Want(201)
		}
	}

	assert.Equal(t, "eleventh comment",
		b.Fetch(guest, "POST", testserver.CommentsPath(post), `{"text":"One more."}`).Status, 429)
	assert.Equal(t, "sixth guest", b.Exchange("guestName", "Gil").Status, 429)
	s.Embed("golf", domain.GuestsHeld).Tokens("guestName", "Gil")
}
