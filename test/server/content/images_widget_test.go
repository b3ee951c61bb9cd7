package content_test

import (
	"encoding/json"
	"net/url"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/widgetauth"
)

// widgetToken signs a member in to the widget of a space.
func (f *forum) widgetToken(m testserver.Member, space string) string {
	b := widgetauth.New(f.t, f.URL, blog, space)
	access, _ := b.Tokens("code", b.Authorize(m.Email, testserver.Password))
	return access
}

func TestWidgetGetsSignedURLs(t *testing.T) {
	f := newForum(t)
	staff := f.Operator.Token()
	f.Do(t, staff, "POST", "/api/spaces", `{"slug":"blog","name":"Blog","public":true}`).Want(201)
	f.Do(t, staff, "PATCH", "/api/spaces/blog", `{"imageUploads":true}`).Want(200)
	f.Do(t, staff, "PUT", "/api/embed/settings?space=blog", `{"origins":["`+blog+`"],"guests":"held"}`).Want(200)
	f.Do(t, staff, "POST", "/api/spaces/blog/members", `{"email":"`+f.ann.Email+`","role":"member"}`).Want(200)
	b, token := widgetauth.New(t, f.URL, blog, "blog"), f.widgetToken(f.ann, "blog")
	upload := func(token string) widgetauth.Response {
		return f.Do(t, token, "POST", "/api/images?space=blog", string(photo(1)), "Content-Type", "image/jpeg",
			"Origin", blog)
	}
	guest, _ := b.Tokens("guestName", "Gus")
	upload(guest).Want(403)
	b.Fetch(token, "POST", "/api/embed/comments?space=blog",
		`{"url":"`+blog+`/one","images":[{"id":"`+upload(token).Want(201).Field("id")+`","alt":"A fern"}]}`).Want(201)

	page := "?space=blog&url=" + url.QueryEscape(blog+"/one")
	shown := func(status domain.Status) (m api.Comment, link string) {
		t.Helper()
		var thread api.EmbedThread
		must(0, json.Unmarshal([]byte(b.Fetch(token, "GET", "/api/embed/thread"+page, "").Want(200).Body), &thread))
		if len(thread.Rows) != 1 || thread.Rows[0].Comment.Status != status {
			t.Fatalf("the widget shows %+v, want one comment that is %v", thread.Rows, status)
		}
		m = *thread.Rows[0].Comment
		link = m.Images.All()[0].ThumbnailURL
		r := widgetauth.Send(t, b.Client, "GET", link, "").Want(200)
		f.equal("another site can show it", r.Header.Get("Cross-Origin-Resource-Policy"), "cross-origin")
		return m, link
	}
	m, link := shown(domain.Held)
	f.equal("a held image is signed", strings.Contains(link, "?token="), true)
	f.approve(m)
	_, link = shown(domain.Approved)
	f.equal("a public image is signed", strings.Contains(link, "?token="), false)
	b.Fetch("", "GET", "/api/embed/fragment"+page, "").Want(200, `src="`+link+`" width="640" height="480" alt="A fern"`)

	f.Do(t, staff, "PATCH", "/api/spaces/blog", `{"public":false}`).Want(200)
	widgetauth.Send(t, b.Client, "GET", link, "").Want(404)
	shown(domain.Approved)
}
