package gateway

import (
	"strings"
	"testing"
	"time"
)

// A page that is kept for one viewer is not another's, and goes when something on it changes.
func TestKeptFeedIsTheViewers(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob := s.signedIn("ann", 0), s.signedIn("bob", 0)
	ann.post("shown")
	sees := func(c *client, text string) bool {
		return strings.Contains(string(c.do("GET", "/api/feed", "").want(200).Body), text)
	}
	for range 2 { // made, and then kept
		if !sees(ann, "shown") || !sees(bob, "shown") || !sees(s.anonymous(), "shown") {
			t.Error("the post is missing")
		}
	}
	ann.do("POST", "/api/posts", `{"title":"held","body":`+quote(heldText)+`}`).want(201)
	for range 2 {
		if !sees(ann, "held") {
			t.Error("the author does not see the new post")
		}
		if sees(bob, "held") || sees(s.anonymous(), "held") {
			t.Error("others see it")
		}
	}
}

// An answer lifts its discussion, and what waited for a moderator stands where it was published.
func TestFeedByActivity(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, nobody := s.signedIn("ann", 0), s.anonymous()
	first := ann.post("first")
	for _, title := range []string{"second", "third"} {
		s.clock.advance(time.Minute)
		ann.post(title)
	}
	s.clock.advance(time.Minute)
	ann.comment(first, "An answer.")
	for query, want := range map[string]string{"": "third second first", "?sort=newest": "third second first",
		"?sort=active": "first third second"} {
		if got := nobody.do("GET", "/api/feed"+query, "").texts(); got != want {
			t.Errorf("%q: %s, want %s", query, got, want)
		}
	}
	page := nobody.do("GET", "/api/feed?sort=active&limit=2", "")
	next := "&cursor=" + page.str("next")
	if got := nobody.do("GET", "/api/feed?sort=active"+next, "").texts(); got != "second" {
		t.Errorf("the next page: %s", got)
	}
	nobody.do("GET", "/api/feed?sort=newest"+next, "").want(400)
	if a := nobody.do("GET", "/api/feed?sort=active&author="+ann.user.String(), ""); a.texts() != "third second first" ||
		a.Header.Get("Ignored-Parameters") != "sort" {
		t.Errorf("somebody's posts: %s, %v", a.texts(), a.Header)
	}
}

// The page remembers the order that somebody has chosen, but not the one that another tab asks for by itself.
func TestFeedPageKeepsTheOrder(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	first := ann.post("first")
	s.clock.advance(time.Minute)
	ann.post("second")
	s.clock.advance(time.Minute)
	ann.comment(first, "An answer.")
	b := s.browser()
	see := func(path, top string, headers ...string) {
		t.Helper()
		page := string(b.send("GET", path, "", headers...).want(200).Body)
		one, two := strings.Index(page, ">first</a>"), strings.Index(page, ">second</a>")
		if one < 0 || two < 0 || (top == "first") != (one < two) {
			t.Errorf("%s does not begin with the %s", path, top)
		}
	}
	see("/", "first")
	see("/?sort=newest", "second")
	see("/", "second")
	see("/?sort=active", "first", "HX-Request", "true")
	see("/", "second")
	see("/?sort=active", "first")
	see("/", "first")
	if len(b.cookies) != 0 {
		t.Errorf("the browser keeps %v", b.cookies)
	}
}
