package forum_test

import (
	"fmt"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

const (
	gardenOrigin = "https://garden.example"
	gardenSlug   = "garden-example"
	gardenPage   = gardenOrigin + "/tomatoes/"
	gardenThread = "/api/embed/thread?space=" + gardenSlug + "&url=" + gardenPage
)

// An onlySiteFixture is a server whose owner has followed the checklist for comments, and accepted the defaults.
type onlySiteFixture struct {
	site  *testserver.Site
	owner *browser.Browser
}

func newOnlySiteFixture(s *testserver.Site) *onlySiteFixture {
	f := &onlySiteFixture{site: s}
	f.owner = f.signIn(testserver.OperatorEmail, testserver.OperatorPassword)
	f.fill("/admin", "/admin/checklist", "purpose", "comments")
	f.fill("/site", "/site", "name", "Garden notes")
	f.fill("/admin/embed", "/admin/embed", "site", gardenOrigin)
	return f
}

func (f *onlySiteFixture) signIn(email, password string) *browser.Browser {
	b := f.site.SignedInBrowser(email, password)
	b.Origin = gardenOrigin
	b.Space = gardenSlug
	return b
}

func (f *onlySiteFixture) visitor() *browser.Browser {
	return browser.New(f.site.T, f.site.URL, gardenOrigin, gardenSlug)
}

// fill changes one field of a form as the owner, and submits it.
func (f *onlySiteFixture) fill(path, action, field, value string) browser.Response {
	f.site.T.Helper()
	page := f.owner.Get(path).Want(200)
	_, form := page.Form(action)
	form.Set(field, value)
	return f.owner.Submit(page, action, form).Want(200)
}

func (f *onlySiteFixture) guest(name string) string {
	token, _ := f.visitor().Tokens("guestName", name)
	return token
}

// widgetTokenOf goes through the pop-up in a browser that is signed in.
func widgetTokenOf(b *browser.Browser) string {
	token, _ := b.Tokens("code", b.Authorize("", ""))
	return token
}

func (f *onlySiteFixture) write(token, text string) browser.Response {
	f.site.T.Helper()
	body := fmt.Sprintf(`{"url":%q,"title":"Tomatoes","text":%q}`, gardenPage, text)
	return f.visitor().Fetch(token, "POST", "/api/embed/comments?space="+gardenSlug, body).Want(201)
}

func (f *onlySiteFixture) read(token string) (thread api.EmbedThread) {
	f.site.T.Helper()
	f.visitor().Fetch(token, "GET", gardenThread, "").Want(200).Decode(&thread)
	return thread
}

func idOf(created browser.Response) domain.ID { return must(domain.ParseID(created.Field("id"))) }

// post submits a form with all its fields, including repeated ones.
func (f *onlySiteFixture) post(action string, form url.Values) browser.Response {
	f.site.T.Helper()
	return f.owner.Do("POST", action, form.Encode(), "Content-Type", "application/x-www-form-urlencoded")
}
