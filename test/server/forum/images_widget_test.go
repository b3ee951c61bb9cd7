package forum_test

import (
	"net/url"
	"testing"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestWidgetGetsSignedURLs(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	staff := s.Operator.Token()

	s.Do(staff, "POST", "/api/spaces", `{"slug":"blog","name":"Blog","public":true}`).Want(201)
	s.Do(staff, "PATCH", "/api/spaces/blog", `{"imageUploads":true}`).Want(200)
	s.Do(staff, "PUT", "/api/embed/settings?space=blog", `{"origins":["`+testserver.BlogOrigin+`"],"guests":"held"}`).
		Want(200)
	s.Do(staff, "POST", "/api/spaces/blog/members", `{"email":"`+f.ann.Email+`","role":"member"}`).Want(200)

	popUp := browser.New(t, s.URL, testserver.BlogOrigin, "blog")
	token, _ := popUp.Tokens("code", popUp.Authorize(f.ann.Email, testserver.Password))
	b := browser.New(t, s.URL, testserver.BlogOrigin, "blog") // without the cookies of that sign-in
	upload := func(token string) browser.Response {
		return s.Do(token, "POST", "/api/images?space=blog", string(photo(1)), "Content-Type", "image/jpeg", "Origin",
			b.Origin)
	}

	guest, _ := b.Tokens("guestName", "Gus")
	upload(guest).Want(403)
	image := upload(token).Want(201).Field("id")
	b.Fetch(token, "POST", "/api/embed/comments?space=blog",
		`{"url":"`+testserver.BlogOrigin+`/one","images":[{"id":"`+image+`","alt":"A fern"}]}`).Want(201)

	page := "?space=blog&url=" + url.QueryEscape(testserver.BlogOrigin+"/one")
	shown := func(status domain.Status) (m api.Comment, link string) {
		t.Helper()
		var thread api.EmbedThread
		b.Fetch(token, "GET", "/api/embed/thread"+page, "").Want(200).Decode(&thread)
		if len(thread.Rows) != 1 || thread.Rows[0].Comment.Status != status {
			t.Fatalf("the widget shows %+v, want one comment that is %v", thread.Rows, status)
		}
		m = *thread.Rows[0].Comment
		link = m.Images.All()[0].ThumbnailURL
		r := browser.Send(t, b.Client, "GET", link, "").Want(200)
		assert.Equal(t, "another site can show it", r.Header.Get("Cross-Origin-Resource-Policy"), "cross-origin")
		return m, link
	}

	m, link := shown(domain.Held)
	assert.Contains(t, "the URL of a held image", link, "?token=")
	approveComment(s, m)
	_, link = shown(domain.Approved)
	assert.Lacks(t, "the URL of a public image", link, "?token=")
	b.Fetch("", "GET", "/api/embed/fragment"+page, "").Want(200, `src="`+link+`" width="640" height="480" alt="A fern"`)

	s.Do(staff, "PATCH", "/api/spaces/blog", `{"public":false}`).Want(200)
	browser.Send(t, b.Client, "GET", link, "").Want(404)
	shown(domain.Approved)
}
