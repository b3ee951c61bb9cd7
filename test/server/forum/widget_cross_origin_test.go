package forum_test

import (
	"net/url"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestGuestStartsAThreadFromTheSite(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	must(blog.Operator.SetEmbedSettings(s.Ctx,
		domain.EmbedSettings{Origins: []string{testserver.BlogOrigin}, Guests: domain.GuestsHeld}))

	post := func(by *client.Client, origin, route, body string) browser.Response {
		return s.Do(by.Token(), "POST", "/api/embed/"+route+"?space=blog", body, "Origin", origin)
	}

	token := post(blog.Visitor, testserver.BlogOrigin, "token", `{"guestName":"Gwen"}`).Field("accessToken")
	guest := s.Client(token, "blog")
	comment := `{"url":"` + testserver.BlogOrigin + `/a","title":"My title","text":"Hello"}`
	assert.Equal(t, "a comment from another origin",
		post(guest, "https://other.example", "comments", comment).Status >= 400, true)
	assert.Equal(t, "a comment from the site", post(guest, testserver.BlogOrigin, "comments", comment).Status, 201)

	var thread client.EmbedThread
	r := s.Do("", "POST", "/api/embed/thread?space=blog&url="+url.QueryEscape(testserver.BlogOrigin+"/a"),
		"access_token="+token, "Origin", testserver.BlogOrigin, "Content-Type", "application/x-www-form-urlencoded")
	assert.Equal(t, "the allowed origins", r.Header.Values("Access-Control-Allow-Origin"),
		[]string{testserver.BlogOrigin})
	r.Decode(&thread)
	if len(thread.Rows) != 1 || thread.Rows[0].Comment.Status != domain.Held {
		t.Fatalf("the guest does not see the held comment without a preflight: %s", r.Body)
	}

	assert.Equal(t, "a guest's title", must(blog.Visitor.Post(s.Ctx, thread.Thread.ID)).Title, "blog.example")
	blog.WantTexts(testserver.BlogPage("/a"))
}
