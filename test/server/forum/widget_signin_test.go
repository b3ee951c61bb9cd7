package forum_test

import (
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestStoryWidgetSignIn(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess")
	b := s.Embed("chess", domain.GuestsOff)
	comments := testserver.CommentsPath(s.Post(ada, "chess", "Openings"))

	page := b.Origin + "/a?long=" + strings.Repeat("x", 1500)
	confirm := b.Submit(b.Open(page), "/login",
		url.Values{"email": {"ada@example.org"}, "password": {testserver.Password}})
	assert.Contains(t, "confirmation", confirm.Body, "<strong>chess.example</strong>")
	assert.Contains(t, "policy", confirm.Header.Get("Content-Security-Policy"),
		"form-action 'self' https://chess.example;")
	assert.Contains(t, "policy", confirm.Header.Get("Content-Security-Policy"), "frame-ancestors 'none'")
	assert.Equal(t, "code after Cancel", browser.Code(b.Submit(confirm, "/embed/authorize", url.Values{})), "")

	back := b.Submit(confirm, "/embed/authorize", url.Values{"allow": {"1"}})
	assert.Equal(t, "returns to the page", strings.HasPrefix(back.Location(), page+"#ticketing-code="), true)

	code := browser.Code(back)
	verifier := b.Verifier
	b.Verifier = strings.ToLower(verifier)
	assert.Equal(t, "wrong verifier", b.Exchange("code", code).Status, 401)

	golf := s.Embed("golf", domain.GuestsOff)
	golf.Verifier, b.Verifier = verifier, verifier
	assert.Equal(t, "other site and space", golf.Exchange("code", code).Status, 401)

	access, refresh := b.Tokens("code", code)
	assert.Equal(t, "second use", b.Exchange("code", code).Status, 401)
	assert.Equal(t, "second use, spelled differently", b.Exchange("code", code+"\n").Status, 401)

	posted := b.Fetch(access, "POST", comments, `{"text":"I like the Sicilian."}`).Want(201)
	assert.Equal(t, "CORS", posted.Header.Get("Access-Control-Allow-Origin"), b.Origin)

	assert.Equal(t, "listed", slices.ContainsFunc(must(ada.Sessions(s.Ctx)), func(o client.Session) bool {
		return o.Origin == b.Origin && o.Space == "chess"
	}), true)
	assert.Contains(t, "account page", b.Get("/account").Body, "comments on <bdi>https://chess.example")
	access, refresh = b.Tokens("refreshToken", refresh)
	b.Fetch("", "POST", "/api/embed/signout", `{"refreshToken":"`+refresh+`"}`).Want(204)
	assert.Equal(t, "after signing out", b.Fetch(access, "POST", comments, `{"text":"Again."}`).Status, 401)

	access, refresh = b.Tokens("code", b.Authorize("", ""))
	pending := b.Authorize("", "")
	must(0, ada.SetPassword(s.Ctx, testserver.Password, "another long passphrase"))
	assert.Equal(t, "code after a password change", b.Exchange("code", pending).Status, 401)
	assert.Equal(t, "refresh after a password change", b.Exchange("refreshToken", refresh).Status, 401)
	assert.Equal(t, "access token after a password change", b.Fetch(access, "POST", comments, `{}`).Status, 401)
}

func TestWidgetSignUp(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	b := s.Embed("", domain.GuestsOff)

	assert.Contains(t, "sign-in page", b.Open(b.Origin+"/").Body, "/signup?next=%2fembed%2fauthorize")
	confirm := b.Submit(b.Get("/signup?next=/embed/authorize"), "/signup",
		url.Values{"email": {"new@example.org"}, "password": {testserver.Password}, "name": {"Nia"}})
	b.Tokens("code", browser.Code(b.Submit(confirm, "/embed/authorize", url.Values{"allow": {"1"}})))

	s.Embed("chess", domain.GuestsOff)
	b.Origin, b.Space = "https://chess.example", "chess"
	assert.Equal(t, "a stranger's code for a private space", b.Authorize("", ""), "")
}

// A code goes only to a page of an allowed origin, and no other origin can use the widget's routes.
func TestWidgetOrigins(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	b := s.Embed("chess", domain.GuestsOff)
	golf := s.Embed("golf", domain.GuestsOff)
	comments := testserver.CommentsPath(s.Post(ada, "chess", "Openings"))
	code := b.Authorize("ada@example.org", testserver.Password)
	access, _ := b.Tokens("code", code)
	for _, page := range []string{"", "/account", "https://golf.example/", "http://chess.example/",
		"https://chess.example:8443/", "https://chess.example.other.example/", "https://chess.example@other.example/",
		`https://other.example\@chess.example/`, "https://other.example#https://chess.example/",
		"javascript://chess.example/%0aalert(1)", "https://chess.example/\r\nSet-Cookie: a=b",
		"https://chess.example/" + strings.Repeat("x", 2000)} {
		if r := b.Open(page); r.Status != 400 && r.Status != 403 {
			t.Errorf("return to %q: %d", page, r.Status)
		}
	}

	preflight := func(origin, method, path string) string {
		return b.Do("OPTIONS", path, "", "Origin", origin, "Access-Control-Request-Method", method).
			Header.Get("Access-Control-Allow-Origin")
	}

	assert.Equal(t, "preflight", preflight(b.Origin, "POST", comments), b.Origin)
	assert.Equal(t, "preflight of another origin", preflight("https://other.example", "POST", comments), "")
	assert.Equal(t, "preflight for another route", preflight(b.Origin, "POST", "/api/token"), "")

	const text = `{"text":"From elsewhere."}`
	other := browser.New(t, s.URL, "https://other.example", "chess")
	assert.Equal(t, "exchange by another origin", other.Exchange("code", code).Status, 403)
	assert.Equal(t, "token from another origin", other.Fetch(access, "POST", comments, text).Status, 403)
	assert.Equal(t, "token from another space's origin", golf.Fetch(access, "POST", comments, text).Status, 403)
	assert.Equal(t, "full token", b.Fetch(ada.Token(), "POST", comments, text).Status, 403)
	assert.Equal(t, "cookie", b.Fetch("", "POST", comments, text).Status, 401)
	s.Do(s.Operator.Token(), "PUT", "/api/embed/settings?space=chess", `{"origins":[]}`)
	assert.Equal(t, "after the origin is removed", b.Fetch(access, "POST", comments, text).Status, 403)
}

// Even an operator's widget token has only a member's rights, in one space, on the listed routes.
func TestWidgetTokenIsRestricted(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	ola := s.MemberOf("ola", "operator", "chess", "golf")
	must(s.Operator.SetRoles(s.Ctx, ola.ID, "operator"))
	posts := map[string]client.Post{}
	for _, space := range []string{"", "chess", "golf"} {
		posts[space] = s.Post(ada, space, "A topic in "+space+" space")
	}

	for _, space := range []string{"", "chess"} {
		b := s.Embed(space, domain.GuestsOff)
		_, refresh := b.Tokens("code", b.Authorize("ola@example.org", testserver.Password))
		// The ordinary token endpoint keeps the restriction.
		access := b.Do("POST", "/api/token", `{"refreshToken":"`+refresh+`"}`, "Content-Type", "application/json").
			Field("accessToken")

		var claims jwt.MapClaims
		_, _, err := jwt.NewParser().ParseUnverified(access, &claims)
		must(0, err)
		assert.Equal(t, "the audience", testserver.JSON(claims["aud"]), `["ticketing/space"]`)
		assert.Equal(t, "the roles", testserver.JSON(claims["roles"]), `["user"]`)
		assert.Equal(t, "the email claim", testserver.JSON(claims["email"]), `"@example.org"`)

		wantOnlyWidgetRoutes(s, access)
		assert.Equal(t, "as a cookie", s.Browser().Get("/api/users/me", "Cookie", "session="+access).Status, 401)

		held := must(ada.CreateComment(s.Ctx, "", posts[space].ID, domain.ID{}, testserver.HeldText))
		s.TicketAbout(held.ID)
		path := testserver.CommentsPath(posts[space]) + "/" + held.ID.String()
		assert.Equal(t, "read a held comment", b.Fetch(access, "GET", path, "").Status, 404)
		assert.Equal(t, "delete it", b.Fetch(access, "DELETE", path, "").Status, 404)
		assert.Equal(t, "support",
			b.Fetch(access, "POST", "/api/tickets", `{"kind":"support","text":"Help?"}`).Status, 403)
		for in, post := range posts {
			liked := b.Fetch(access, "PUT", "/api/posts/"+post.ID.String()+"/like", "")
			report := b.Fetch(access, "POST", "/api/tickets",
				`{"kind":"report","postId":"`+post.ID.String()+`","text":"Spam"}`)
			own := must(ola.CreateComment(s.Ctx, "", post.ID, domain.ID{}, "Written with a password"))
			deleted := b.Fetch(access, "DELETE", testserver.CommentsPath(post)+"/"+own.ID.String(), "")
			assert.Equal(t, "token for '"+space+"' in '"+in+"'", []int{liked.Status, report.Status, deleted.Status},
				map[bool][]int{true: {200, 201, 204}, false: {403, 403, 403}}[in == space])
		}
	}
}

// wantOnlyWidgetRoutes checks that a token is refused on every route that is neither open nor meant for the widget.
func wantOnlyWidgetRoutes(s *testserver.Site, token string) {
	s.T.Helper()
	variables := regexp.MustCompile(`\{[a-z]+\}`)
	for line := range strings.Lines(string(must(os.ReadFile("../../../gateway/testdata/access.txt")))) {
		if f := strings.Fields(line); f[3] != "open" && !strings.HasPrefix(f[len(f)-1], "widget") {
			path := variables.ReplaceAllString(f[2], domain.ID{0, 1}.String())
			ifMatch := ""
			if f[1] == "DELETE" {
				ifMatch = `"999"`
			}
			assert.Equal(s.T, f[1]+" "+f[2], s.Do(token, f[1], path, "", "If-Match", ifMatch).Status, 403)
		}
	}
}
