package forum_test

import (
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestSearchPageHighlightsMatches(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	body := "> A quoted opening.\n\n" + strings.Repeat("The path goes on through the wood. ", 20) +
		"Then <b>**Ferns**</b> grow."

	s.Follow(s.Operator.Token(), "POST", "/new", url.Values{"title": {"A fern & a walk"}, "body": {body}}.Encode())

	page := s.Get("", "/search?q=fern").Want(200, "A <mark>fern</mark> &amp; a walk",
		"&lt;b&gt;<mark>Ferns</mark>&lt;/b&gt; grow.").Body
	assert.Contains(t, "the filter links", page, `href="/search?kind=post&amp;q=fern"`)
	s.Get("", "/search?q=quoted").Want(200, `dir="auto">A <mark>quoted</mark> opening. The path`)
}

func TestSearchFindsTags(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.In("chess", s.MemberOf("ada", "member", "chess"))

	decidedPost(s, must(ada.CreatePost(s.Ctx, "", "A question", "Which move is best?", client.WithTags("endgame"))))
	assert.Equal(t, "results", len(must(ada.Search(s.Ctx, "endgame", client.Page{})).Items), 1)
}
