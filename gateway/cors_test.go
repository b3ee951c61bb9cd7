package gateway

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/gateway/edge"
)

const appOrigin = "http://app.example"

// fromApp is what a browser sends when a page of another origin asks.
func fromApp(headers ...string) []string {
	return append([]string{"Origin", appOrigin, "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "cors"}, headers...)
}

// A page whose origin the settings name can do all that a program can, and nothing that a cookie would allow.
func TestOtherOrigins(t *testing.T) {
	t.Parallel()
	s, _ := scoringSiteOf(t, newNode(t), "", func(c *edge.Config) { c.Origins = []string{appOrigin} })
	ann := s.signedIn("ann", 0)
	post := ann.post("One")
	preflight := s.anonymous().do("OPTIONS", "/api/posts", "", fromApp("Access-Control-Request-Method", "POST", "Access-Control-Request-Headers", "authorization")...).want(204)
	if h := preflight.Header; h.Get("Access-Control-Allow-Origin") != appOrigin || !strings.Contains(h.Get("Access-Control-Allow-Headers"), "Authorization") {
		t.Errorf("%v", h)
	}
	made := s.anonymous().do("POST", "/api/users/signup", strings.Replace(signUpAnn, "Ann@", "Bob@", 1), fromApp()...).want(201)
	tokens := s.anonymous().do("POST", "/api/token", strings.Replace(signInAnn, "ann@", "bob@", 1), fromApp()...).want(200)
	if made.Header.Get("Set-Cookie") != "" || tokens.Header.Get("Access-Control-Allow-Origin") != appOrigin || tokens.Header.Get("Access-Control-Allow-Credentials") != "" {
		t.Errorf("%v\n%v", made.Header, tokens.Header)
	}
	bob := &client{site: s, bearer: tokens.str("accessToken")}
	a := bob.do("POST", "/api/posts/"+post.String()+"/comments", `{"text":"From elsewhere"}`, fromApp()...).want(201)
	if h := a.Header; !strings.Contains(h.Get("Access-Control-Expose-Headers"), "ETag") || h.Get("Vary") != "Origin" || h.Get("Cross-Origin-Resource-Policy") != "cross-origin" {
		t.Errorf("%v", h)
	}
	if refused := bob.do("GET", "/api/plugins", "", fromApp()...).want(403); refused.Header.Get("Access-Control-Allow-Origin") != appOrigin {
		t.Error("a page cannot read why it was refused")
	}
	s.anonymous().do("GET", "/login", "", fromApp("Accept", "text/html")...).want(200)
	if a := s.anonymous().do("POST", "/v1alpha1/comments:analyze", `{"comment":{"text":"x"},"requestedAttributes":{"TOXICITY":{}}}`, fromApp()...); a.Header.Get("Access-Control-Allow-Origin") != appOrigin {
		t.Errorf("%d %v %s", a.Status, a.Header, a.Body)
	}
}

// No cookie speaks for a request from another origin, whether the settings name that or not.
func TestCookiesStayAtHome(t *testing.T) {
	t.Parallel()
	s := newSite(t, func(c *edge.Config) { c.Origins = []string{appOrigin} })
	ann := s.signedIn("ann", 0)
	for name, headers := range map[string][]string{
		"named":            fromApp(),
		"an old browser":   {"Origin", appOrigin},
		"another":          {"Origin", "https://evil.example", "Sec-Fetch-Site", "cross-site"},
		"a sibling":        {"Origin", "http://localhost:5173", "Sec-Fetch-Site", "same-site", "Sec-Fetch-Mode", "cors"},
		"a script element": {"Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "no-cors"},
	} {
		own := *ann
		own.do("GET", "/api/users/me", "", headers...).want(401)
		if a := own.do("POST", "/api/posts", somePost, headers...); a.Status != 401 && a.Status != 403 {
			t.Errorf("%s writes: %d", name, a.Status)
		}
		if a := own.do("POST", "/api/users/signout", "", headers...); a.Header.Get("Set-Cookie") != "" || a.Header.Get("Clear-Site-Data") != "" {
			t.Errorf("%s signs out: %v", name, a.Header)
		}
	}
	ann.do("GET", "/api/users/me", "").want(200)
	ann.do("GET", "/api/users/me", "", "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "navigate").want(200) // a link that Ann follows
}

// Both refusals that a proxy for development meets name the setting that helps.
func TestRefusalsNameTheSetting(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t)
	a := s.anonymous().do("POST", "/api/token", signInAnn, "Origin", "http://localhost:5173", "Sec-Fetch-Site", "same-origin").want(403)
	if a.str("code") != "origin_not_allowed" || !strings.Contains(a.str("detail"), "http://localhost:5173") || !strings.Contains(a.str("detail"), "cors.origins") {
		t.Errorf("%s", a.Body)
	}
	b := s.anonymous().do("GET", "/api/feed", "", "Host", "localhost:5173").want(http.StatusMisdirectedRequest)
	if b.str("code") != "host_not_allowed" || !strings.Contains(b.str("detail"), "localhost:5173") || !strings.Contains(b.str("detail"), "the hosts setting") {
		t.Errorf("%s", b.Body)
	}
}

// Who is not signed in hears what everybody may see; who was is told that the session is over.
func TestPublicEvents(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	l := s.anonymous().listen("")
	l.want("ready")
	ann.post("One")
	l.want("feed")
	gone := s.signedIn("bob", 0)
	before := *gone
	gone.do("POST", "/api/users/signout", "").want(200)
	before.do("GET", "/api/events", "").want(401)
	(&client{site: s, bearer: "x"}).do("GET", "/api/events", "").want(401)
}
