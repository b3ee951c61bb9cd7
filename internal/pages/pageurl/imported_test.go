package pageurl

import (
	"strings"
	"testing"

	"ticketing/test/testutil/pagevectors"
)

func TestMappingReplacesPrefixes(t *testing.T) {
	const moved = "http://old.example/blog/=https://new.example/"
	for _, tc := range []struct{ entries, link, want string }{
		{moved, "https://WWW.old.example:443/blog/a/?p=1#/r", "https://new.example/a/?p=1#/r"},
		{moved, "//old.example/blog", "https://new.example/"},
		{moved, "http://old.example/blog?p=1", "https://new.example/?p=1"},
		{moved, "http://old.example/blogger/a", ""},
		{moved, "http://old.example.org/blog/a", ""},
		{moved, "http://old.example:8080/blog/a", ""},
		{moved, "/blog/a", ""},
		{"old.example=https://new.example/blog", "http://old.example/a", "https://new.example/blog/a"},
		{"old.example=https://new.example/blog", "old.example/a", "https://new.example/blog/a"},
		{"http://old.example=https://a.example " + moved, "http://old.example/blog/a", "https://new.example/a"},
		{"http://old.example/ü=https://new.example/u", "http://old.example/%c3%bc/a", "https://new.example/u/a"},
		{"http://old.example/?p==https://new.example/p/", "http://old.example?p=12", "https://new.example/p/12"},
		{"http://old.example/#!/=https://new.example", "http://old.example/#!/a/1", "https://new.example/a/1"},
		{"http://old.example/=https://new.example/#/", "http://old.example/a/1", "https://new.example/#/a/1"},
		{"/=https://new.example/blog/", "/a/", "https://new.example/blog/a/"},
		{"/=https://new.example/", "a.html", ""},
		{"=https://new.example/posts", "a.html", "https://new.example/posts/a.html"},
		{"=https://new.example/", "file:///a.html", ""},
		{"=https://new.example/", "", ""},
	} {
		if tc.want == "" {
			tc.want = tc.link
		}
		if m, err := ParseMapping(strings.Fields(tc.entries)); err != nil || m.Apply(tc.link) != tc.want {
			t.Errorf("%+v: got %q (%v)", tc, m.Apply(tc.link), err)
		}
	}
	for _, entry := range []string{"", "https://old.example", "/a=/b", "/a=https://", "ftp://a=https://new.example"} {
		if _, err := ParseMapping([]string{entry}); err == nil {
			t.Errorf("%q is accepted", entry)
		}
	}
}

func TestResolveCompletesOnlyUnambiguousLinks(t *testing.T) {
	const oneSite = "http://localhost:1313 https://blog.example https://www.blog.example http://127.0.0.1:4000"
	for _, tc := range []struct{ origins, link, want string }{
		{oneSite, "/b/", "https://blog.example/b/"},
		{oneSite, "?p=1", "https://blog.example/?p=1"},
		{oneSite, "www.blog.example/b", "https://www.blog.example/b"},
		{oneSite, "//other.example/b", "https://other.example/b"},
		{oneSite, "b.html", "b.html"},
		{"http://localhost:1313", "/b/", "http://localhost:1313/b/"},
		{oneSite + " https://shop.example", "/b/", "/b/"},
		{"", "/b/", "/b/"},
	} {
		if got := Resolve(tc.link, strings.Fields(tc.origins)); got != tc.want {
			t.Errorf("%+v: got %q", tc, got)
		}
	}
}

// FuzzMapping checks that mapping a site to itself keeps every page, and that no entry makes Apply fail.
func FuzzMapping(f *testing.F) {
	for _, spellings := range pagevectors.Spellings() {
		for _, link := range spellings {
			f.Add("/=https://new.example", link)
		}
	}
	f.Fuzz(func(t *testing.T, entry, link string) {
		m, _ := ParseMapping([]string{entry})
		Resolve(m.Apply(link), []string{"https://blog.example"})
		page, err := Parse(link)
		if err != nil {
			return
		}
		m, _ = ParseMapping([]string{page.Origin + "=" + page.Origin})
		if again, err := Parse(m.Apply(page.URL())); err != nil || again.Address != page.Address {
			t.Fatalf("%q is %+v, but is mapped to %+v (%v)", link, page, again, err)
		}
	})
}
