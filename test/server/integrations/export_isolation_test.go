package integrations_test

import (
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// openBlog creates the public space "blog" with guest comments, as soon as its slug is free. It returns a browser
// on the blog.
func openBlog(s *testserver.Site) *browser.Browser {
	s.Until("the slug is free", func() bool {
		return testserver.StatusOf(s.Operator.CreateSpace(s.Ctx, "blog", "Blog")) == 200
	})
	s.MakePublic("blog")
	return s.Embed("blog", domain.GuestsHeld)
}

func TestSessionsEndWithTheirSpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	b := openBlog(s)
	s.Member("Ann")
	app := must(s.Operator.CreateApp(s.Ctx, client.NewApp{Name: "Club", Space: "blog"}))
	member, memberRefresh := b.Tokens("code", b.Authorize("ann@example.org", testserver.Password))
	guest, guestRefresh := b.Tokens("guestName", "Visitor")
	kim := s.Client("", "blog")
	must(0, kim.SignInByApp(s.Ctx, s.Assertion(app, "7", nil)["assertion"].(string)))
	appUser := kim.Token()

	exportOf(s, "blog")
	must(0, s.Operator.DeleteSpace(s.Ctx, "blog"))
	s.Advance(16 * time.Second)
	openBlog(s)

	const path = "/api/embed/comments?space=blog"
	const body = `{"url":"` + testserver.BlogOrigin + `/first","text":"Hello again."}`
	for what, r := range map[string]browser.Response{
		"a member's access token":  b.Fetch(member, "POST", path, body),
		"a guest's access token":   b.Fetch(guest, "POST", path, body),
		"a member's refresh token": b.Exchange("refreshToken", memberRefresh),
		"a guest's refresh token":  b.Exchange("refreshToken", guestRefresh),
		"an app's access token": b.Do("POST", path, body, "Authorization", "Bearer "+appUser,
			"Content-Type", "application/json"),
	} {
		assert.Equal(t, what+" in the new space", r.Status, 401)
	}

	_, refresh := b.Tokens("code", b.Authorize("ann@example.org", testserver.Password))
	member, _ = b.Tokens("refreshToken", refresh)
	b.Fetch(member, "POST", path, body).Want(201)
}

// The placeholder addresses of a site and of imported authors are predictable. An account with such an address would
// own their content.
func TestPlaceholderAddressesAreReserved(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	visitor := s.Client("", "")
	siteAccount := domain.PageName{Space: "blog", Address: "blog.example"}.ID().String() + "@import.invalid"

	for email, want := range map[string]int{siteAccount: 400, "a@App.Invalid": 400, "a@example.invalid": 200} {
		status := testserver.StatusOf(visitor.SignUp(s.Ctx, email, testserver.Password, "Eve", client.WithHandle("")))
		assert.Equal(t, "signing up as "+email, status, want)
	}

	change := map[string]any{"email": "b@import.invalid", "password": testserver.Password}
	s.DoJSON(s.Member("Ann").Token(), "POST", "/api/users/me/email", change).Want(400)
}
