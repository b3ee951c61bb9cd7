package content_test

import (
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/widgetauth"
)

// openBlog creates the public space "blog" with guest comments, as soon as its slug is free.
func (s *exportSite) openBlog() {
	s.until("the slug", func() bool { return statusOf(s.Operator.CreateSpace(s.ctx, "blog", "Blog")) == 0 })
	must(s.Operator.ChangeSpace(s.ctx, "blog", domain.SpaceChange{Public: new(true)}))
	must(s.in("blog", s.Operator).SetEmbedSettings(s.ctx,
		domain.EmbedSettings{Origins: []string{origin}, Guests: domain.GuestsHeld}))
}

func TestSessionsEndWithTheirSpace(t *testing.T) {
	t.Parallel()
	s := newExportSite(t)
	s.openBlog()
	s.signUp("Ann")
	b, app := widgetauth.New(t, s.URL, origin, "blog"), must(s.Operator.CreateApp(s.ctx,
		client.NewApp{Name: "Club", Space: "blog"}))
	member, memberRefresh := b.Tokens("code", b.Authorize("ann@example.org", password))
	guest, guestRefresh := b.Tokens("guestName", "Visitor")
	kim := must(client.New(s.URL, client.Options{Space: "blog"}))
	claims := jwt.MapClaims{"iss": app.ID, "sub": "7", "aud": s.URL, "jti": "1",
		"exp": time.Now().Add(9 * time.Minute).Unix()}
	must(0, kim.SignInByApp(s.ctx,
		must(jwt.NewWithClaims(jwt.SigningMethodHS256, claims).SignedString([]byte(app.Secret)))))
	appUser := kim.Token()

	s.export(s.Operator, "blog")
	must(0, s.Operator.DeleteSpace(s.ctx, "blog"))
	s.ahead.Store(int64(16 * time.Second))
	s.openBlog()

	const path, body = "/api/embed/comments?space=blog", `{"url":"` + origin + `/first","text":"Hello again."}`
	for what, r := range map[string]widgetauth.Response{
		"a member's access token":  b.Fetch(member, "POST", path, body),
		"a guest's access token":   b.Fetch(guest, "POST", path, body),
		"a member's refresh token": b.Exchange("refreshToken", memberRefresh),
		"a guest's refresh token":  b.Exchange("refreshToken", guestRefresh),
		"an app's access token": b.Do("POST", path, body, "Authorization", "Bearer "+appUser,
			"Content-Type", "application/json"),
	} {
		if r.Status != 401 {
			t.Errorf("%s in the new space: %d", what, r.Status)
		}
	}
	_, refresh := b.Tokens("code", b.Authorize("ann@example.org", password))
	member, _ = b.Tokens("refreshToken", refresh)
	if r := b.Fetch(member, "POST", path, body); r.Status != 201 {
		t.Errorf("a new session: %d %s", r.Status, r.Body)
	}
}

// The placeholder addresses of a site and of imported authors are predictable. An account with such an address would
// own their content.
func TestPlaceholderAddressesAreReserved(t *testing.T) {
	t.Parallel()
	s := newExportSite(t)
	visitor := must(client.New(s.URL, client.Options{}))
	siteAccount := domain.PageName{Space: "blog", Address: "blog.example"}.ID().String() + "@import.invalid"
	for email, want := range map[string]int{siteAccount: 400, "a@App.Invalid": 400, "a@example.invalid": 0} {
		if got := statusOf(visitor.SignUpWithHandle(s.ctx, email, password, "Eve", "")); got != want {
			t.Errorf("signing up as %s: %d, want %d", email, got, want)
		}
	}
	change := widgetauth.New(t, s.URL, "", "").Do("POST", "/api/users/me/email",
		`{"email":"b@import.invalid","password":"`+password+`"}`,
		"Authorization", "Bearer "+s.signUp("Ann").Token(), "Content-Type", "application/json")
	if change.Status != 400 {
		t.Errorf("changing the address: %d %s", change.Status, change.Body)
	}
}
