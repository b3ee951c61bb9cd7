package gateway

import (
	"compress/gzip"
	"io"
	"net/http"
	"strings"
	"testing"
)

// texts are those of a list's items.
func (a response) texts() string {
	a.t.Helper()
	var all []string
	for _, item := range a.want(200).items() {
		v := item.(map[string]any)
		for _, member := range []string{"title", "text", "name"} {
			if s, ok := v[member].(string); ok {
				all = append(all, s)
			}
		}
	}
	return strings.Join(all, " ")
}

// Lists can be asked for the newest, for somebody's, and for what an event named.
func TestChoices(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob := s.signedIn("ann", 0), s.signedIn("bob", 0)
	post, other := ann.post("one"), bob.post("two")
	var ids []string
	for i, c := range []*client{ann, bob, ann, bob} {
		ids = append(ids, c.comment(post, string(rune('a'+i))).String())
	}
	list, nobody := "/api/posts/"+post.String()+"/comments", s.anonymous()
	first := nobody.do("GET", list+"?sort=newest&limit=3", "")
	if got := first.texts(); got != "d c b" {
		t.Errorf("newest: %s", got)
	}
	if got := nobody.do("GET", list+"?sort=newest&limit=3&cursor="+first.str("next"), "").texts(); got != "a" {
		t.Errorf("the next page: %s", got)
	}
	nobody.do("GET", list+"?cursor="+first.str("next"), "").want(400)
	for query, want := range map[string]string{
		list + "": "a b c d", list + "?sort=oldest": "a b c d", list + "?author=" + bob.user.String(): "b d", list + "?ids=" + ids[0] + "," + ids[3]: "a d",
		"/api/feed?author=" + ann.user.String(): "one", "/api/feed?ids=" + other.String() + "," + ids[0]: "two",
	} {
		if got := nobody.do("GET", query, "").texts(); got != want {
			t.Errorf("%s: %s, want %s", query, got, want)
		}
	}
	if got := ann.do("GET", "/api/users/names?ids="+bob.user.String()+","+post.String(), "").texts(); got != "bob" {
		t.Errorf("names: %s", got)
	}
	for _, bad := range []string{"?sort=best", "?author=ann", "?ids=x", "?ids=" + strings.Repeat(ids[0]+",", 100) + ids[0]} {
		nobody.do("GET", list+bad, "").want(400)
	}
	ann.do("GET", "/api/users/names", "").want(400)
}

// What the client has already is not sent again, also when a proxy has marked the tag.
func TestNotModified(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	post := ann.post("one")
	comment := ann.comment(post, "a")
	for _, path := range []string{"/api/feed", "/api/feed/" + post.String(), "/api/posts/" + post.String() + "/comments", "/api/posts/" + post.String(),
		"/api/posts/" + post.String() + "/comments/" + comment.String(), "/api/users/me/posts"} {
		tag := ann.do("GET", path, "").want(200).Header.Get("ETag")
		again := ann.do("GET", path, "", "If-None-Match", `"x", `+strings.TrimSuffix(tag, `"`)+`-gzip"`).want(304)
		if tag == "" || len(again.Body) > 0 {
			t.Errorf("%s: %q, %s", path, tag, again.Body)
		}
		ann.do("GET", path, "", "If-None-Match", `"x"`).want(200)
	}
	tag := ann.do("GET", "/api/feed", "").Header.Get("ETag")
	s.signedIn("bob", 0).do("GET", "/api/feed", "", "If-None-Match", tag).want(200)
	ann.post("two")
	ann.do("GET", "/api/feed", "", "If-None-Match", tag).want(200)
}

// Long lists are compressed for who takes that, and a parameter that nobody heeds is named.
func TestListsAreCompressed(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	post := ann.post("one")
	for range 3 {
		ann.comment(post, strings.Repeat("A long text. ", 300))
	}
	for _, path := range []string{"/api/feed", "/api/feed/" + post.String()} {
		plain := ann.do("GET", path, "", "Accept-Encoding", "identity").want(200)
		resp, err := (&http.Transport{DisableCompression: true}).RoundTrip(ann.request("GET", path, "", "Accept-Encoding", "gzip"))
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		r, err := gzip.NewReader(resp.Body)
		if err != nil {
			t.Fatal(err)
		}
		if b, err := io.ReadAll(r); err != nil || string(b) != string(plain.Body) || plain.Header.Get("Content-Encoding") != "" {
			t.Errorf("%s: %v, %d bytes, %d plain", path, err, len(b), len(plain.Body))
		}
	}
	a := ann.do("GET", "/api/feed?limit=1&sort=oldest&x%0d%0ay=1&page=2", "").want(200)
	if got := a.Header.Get("Ignored-Parameters"); got != "sort, page" {
		t.Errorf("%q", got)
	}
	if got := ann.do("GET", "/api/feed?limit=1", "").want(200).Header.Get("Ignored-Parameters"); got != "" {
		t.Errorf("%q", got)
	}
}
