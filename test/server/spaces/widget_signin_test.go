package spaces_test

import (
	"cmp"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/widgetauth"
)

// embedding lets https://SPACE.example embed a space, and returns a browser on that site.
func (s *site) embedding(space string, guests domain.GuestPolicy) *widgetauth.Browser {
	s.t.Helper()
	origin := "https://" + cmp.Or(space, "default") + ".example"
	status, text := s.request(s.Operator.Token(), "PUT", "/api/embed/settings?space="+space,
		`{"origins":["`+origin+`"],"guests":"`+string(guests)+`"}`)
	if status != 200 {
		s.t.Fatal(status, text)
	}
	return widgetauth.New(s.t, s.URL, origin, space)
}

// widgetToken signs an account of site.person in to a space's widget.
func (s *site) widgetToken(name, space string) string {
	b := s.embedding(space, domain.GuestsOff)
	access, _ := b.Tokens("code", b.Authorize(name+"@example.org", password))
	return access
}

func (s *site) responds(what string, r widgetauth.Response, status int) widgetauth.Response {
	s.t.Helper()
	if r.Status != status {
		s.t.Fatalf("%s: %d, want %d: %s", what, r.Status, status, r.Body)
	}
	return r
}

func commentsOf(post client.Post) string { return "/api/posts/" + post.ID.String() + "/comments" }

func TestStoryWidgetSignIn(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, b := s.person("ada", "member", "chess"), s.embedding("chess", domain.GuestsOff)
	comments := commentsOf(s.post(ada, "chess", "Openings"))

	page := b.Origin + "/a?long=" + strings.Repeat("x", 1500)
	confirm := b.Submit(b.Open(page), "/login", url.Values{"email": {"ada@example.org"}, "password": {password}})
	s.contains("confirmation", confirm.Body, "<strong>chess.example</strong>")
	s.contains("policy", confirm.Header.Get("Content-Security-Policy"), "form-action 'self' https://chess.example;")
	s.contains("policy", confirm.Header.Get("Content-Security-Policy"), "frame-ancestors 'none'")
	s.equal("code after Cancel", widgetauth.Code(b.Submit(confirm, "/embed/authorize", url.Values{})), "")
	back := b.Submit(confirm, "/embed/authorize", url.Values{"allow": {"1"}})
	s.equal("returns to the page", strings.HasPrefix(back.Header.Get("Location"), page+"#ticketing-code="), true)

	code, verifier := widgetauth.Code(back), b.Verifier
	b.Verifier = strings.ToLower(verifier)
	s.responds("wrong verifier", b.Exchange("code", code), 401)
	golf := s.embedding("golf", domain.GuestsOff)
	golf.Verifier, b.Verifier = verifier, verifier
	s.responds("other site and space", golf.Exchange("code", code), 401)
	access, refresh := b.Tokens("code", code)
	s.responds("second use", b.Exchange("code", code), 401)
	s.responds("second use, spelled differently", b.Exchange("code", code+"\n"), 401)
	posted := s.responds("comment", b.Fetch(access, "POST", comments, `{"text":"I like the Sicilian."}`), 201)
	s.equal("CORS", posted.Header.Get("Access-Control-Allow-Origin"), b.Origin)

	s.equal("listed", slices.ContainsFunc(must(ada.Sessions(s.ctx)), func(o client.Session) bool {
		return o.Origin == b.Origin && o.Space == "chess"
	}), true)
	s.contains("account page", b.Do("GET", "/account", "").Body, "comments on <bdi>https://chess.example")
	access, refresh = b.Tokens("refreshToken", refresh)
	s.responds("sign out", b.Fetch("", "POST", "/api/embed/signout", `{"refreshToken":"`+refresh+`"}`), 204)
	s.responds("after signing out", b.Fetch(access, "POST", comments, `{"text":"Again."}`), 401)

	access, refresh = b.Tokens("code", b.Authorize("", ""))
	pending := b.Authorize("", "")
	must(0, ada.SetPassword(s.ctx, password, "another long passphrase"))
	s.responds("code after a password change", b.Exchange("code", pending), 401)
	s.responds("refresh after a password change", b.Exchange("refreshToken", refresh), 401)
	s.responds("access token after a password change", b.Fetch(access, "POST", comments, `{}`), 401)
}

func TestWidgetSignUp(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	b := s.embedding("", domain.GuestsOff)
	s.contains("sign-in page", b.Open(b.Origin+"/").Body, "/signup?next=%2fembed%2fauthorize")
	confirm := b.Submit(b.Do("GET", "/signup?next=/embed/authorize", ""), "/signup",
		url.Values{"email": {"new@example.org"}, "password": {password}, "name": {"Nia"}})
	b.Tokens("code", widgetauth.Code(b.Submit(confirm, "/embed/authorize", url.Values{"allow": {"1"}})))

	s.embedding("chess", domain.GuestsOff)
	b.Origin, b.Space = "https://chess.example", "chess"
	s.equal("a stranger's code for a private space", b.Authorize("", ""), "")
}

// A code goes only to a page of an allowed origin, and no other origin can use the widget's routes.
func TestWidgetOrigins(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, b := s.person("ada", "member", "chess", "golf"), s.embedding("chess", domain.GuestsOff)
	golf, comments := s.embedding("golf", domain.GuestsOff), commentsOf(s.post(ada, "chess", "Openings"))
	code := b.Authorize("ada@example.org", password)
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
	s.equal("preflight", preflight(b.Origin, "POST", comments), b.Origin)
	s.equal("preflight of another origin", preflight("https://other.example", "POST", comments), "")
	s.equal("preflight for another route", preflight(b.Origin, "POST", "/api/token"), "")

	const text = `{"text":"From elsewhere."}`
	other := widgetauth.New(t, s.URL, "https://other.example", "chess")
	s.responds("exchange by another origin", other.Exchange("code", code), 403)
	s.responds("token from another origin", other.Fetch(access, "POST", comments, text), 403)
	s.responds("token from another space's origin", golf.Fetch(access, "POST", comments, text), 403)
	s.responds("full token", b.Fetch(ada.Token(), "POST", comments, text), 403)
	s.responds("cookie", b.Fetch("", "POST", comments, text), 401)
	s.request(s.Operator.Token(), "PUT", "/api/embed/settings?space=chess", `{"origins":[]}`)
	s.responds("after the origin is removed", b.Fetch(access, "POST", comments, text), 403)
}

// Even an operator's widget token has only a member's rights, in one space, on the listed routes.
func TestWidgetTokenIsRestricted(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, ola := s.person("ada", "member", "chess", "golf"), s.person("ola", "operator", "chess", "golf")
	must(s.Operator.SetRoles(s.ctx, ola.id, "operator"))
	posts := map[string]client.Post{}
	for _, space := range []string{"", "chess", "golf"} {
		posts[space] = s.post(ada, space, "A topic in "+space+" space")
	}
	for _, space := range []string{"", "chess"} {
		b := s.embedding(space, domain.GuestsOff)
		_, refresh := b.Tokens("code", b.Authorize("ola@example.org", password))
		// The ordinary token endpoint keeps the restriction.
		access := b.Do("POST", "/api/token", `{"refreshToken":"`+refresh+`"}`, "Content-Type", "application/json").
			Field("accessToken")
		var claims jwt.MapClaims
		must(0, func() error { _, _, err := jwt.NewParser().ParseUnverified(access, &claims); return err }())
		s.equal("claims", []any{claims["aud"], claims["roles"], claims["email"]},
			"[[ticketing/space] [user] @example.org]")
		s.refusesUnlistedRoutes(access)
		s.responds("as a cookie", widgetauth.New(t, s.URL, "", "").
			Do("GET", "/api/users/me", "", "Cookie", "session="+access), 401)

		held := must(ada.CreateComment(s.ctx, "", posts[space].ID, domain.ID{}, shortened))
		s.ticket(func(t client.Ticket) bool { return t.Subject == held.ID })
		path := commentsOf(posts[space]) + "/" + held.ID.String()
		s.responds("read a held comment", b.Fetch(access, "GET", path, ""), 404)
		s.responds("delete it", b.Fetch(access, "DELETE", path, ""), 404)
		s.responds("support", b.Fetch(access, "POST", "/api/tickets", `{"kind":"support","text":"Help?"}`), 403)
		for in, post := range posts {
			liked := b.Fetch(access, "PUT", "/api/posts/"+post.ID.String()+"/like", "")
			report := b.Fetch(access, "POST", "/api/tickets",
				`{"kind":"report","postId":"`+post.ID.String()+`","text":"Spam"}`)
			own := must(ola.CreateComment(s.ctx, "", post.ID, domain.ID{}, "Written with a password"))
			deleted := b.Fetch(access, "DELETE", commentsOf(post)+"/"+own.ID.String(), "")
			s.equal("token for '"+space+"' in '"+in+"'", []int{liked.Status, report.Status, deleted.Status},
				map[bool][]int{true: {200, 201, 204}, false: {403, 403, 403}}[in == space])
		}
	}
}

func (s *site) refusesUnlistedRoutes(token string) {
	for line := range strings.Lines(string(must(os.ReadFile("../../../gateway/testdata/access.txt")))) {
		if f := strings.Fields(line); f[3] != "open" && !strings.HasPrefix(f[len(f)-1], "widget") {
			path := variables.ReplaceAllString(f[2], domain.ID{0, 1}.String())
			status, _ := s.request(token, f[1], path, "")
			s.equal(f[1]+" "+f[2], status, 403)
		}
	}
}
