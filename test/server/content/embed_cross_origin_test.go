package content_test

import (
	"encoding/json"
	"net/url"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/widgetauth"
)

func TestGuestStartsAThreadFromTheSite(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	must(s.operator.SetEmbedSettings(s.ctx, domain.EmbedSettings{Origins: []string{blog}, Guests: domain.GuestsHeld}))
	post := func(by *client.Client, origin, route, body string) widgetauth.Response {
		return s.request(by, "POST", "/api/embed/"+route+"?space=blog", body, "Origin", origin,
			"Content-Type", "application/json")
	}
	var tokens struct{ AccessToken string }
	must(0, json.Unmarshal([]byte(post(s.visitor, blog, "token", `{"guestName":"Gwen"}`).Body), &tokens))
	guest, comment := s.Client(tokens.AccessToken, "blog"), `{"url":"`+blog+`/a","title":"My title","text":"Hello"}`
	s.equal("a comment from another origin",
		post(guest, "https://other.example", "comments", comment).Status >= 400, true)
	s.equal("a comment from the site", post(guest, blog, "comments", comment).Status, 201)

	var thread client.EmbedThread
	r := s.request(s.visitor, "POST", "/api/embed/thread?space=blog&url="+url.QueryEscape(blog+"/a"),
		"access_token="+tokens.AccessToken, "Origin", blog)
	s.equal(r.Body, r.Header.Values("Access-Control-Allow-Origin"), []string{blog})
	must(0, json.Unmarshal([]byte(r.Body), &thread))
	if len(thread.Rows) != 1 || thread.Rows[0].Comment.Status != domain.Held {
		t.Fatalf("the guest does not see the held comment without a preflight: %s", r.Body)
	}
	s.equal("a guest's title", must(s.visitor.Post(s.ctx, thread.Thread.ID)).Title, "blog.example")
	s.shows(at("/a"))
}
