package pageurl

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net/url"
	"strings"
	"testing"

	"ticketing/test/testutil/pagevectors"
)

func TestSpellingsOfOnePage(t *testing.T) {
	for want, spellings := range pagevectors.Spellings() {
		for _, raw := range spellings {
			if p, err := Parse(raw); err != nil || p.Address != want {
				t.Errorf("%s has the address %q (%v), want %q", raw, p.Address, err, want)
			}
		}
	}
}

func TestCanonicalLinksKeepRoutesApart(t *testing.T) {
	for _, tc := range pagevectors.Canonicals() {
		page, _ := Parse(tc.URL)
		link, _ := Parse(tc.Link)
		if got := page.WithCanonical(link); got.Address != tc.Address {
			t.Errorf("%+v: the page is %+v", tc, got)
		}
	}
}

func TestCommentURLKeepsTheRoute(t *testing.T) {
	for raw, want := range map[string]string{
		"https://blog.example/a/?p=1#top":   "https://blog.example/a/?p=1#ticketing-comment-7",
		"https://blog.example/app/#/a?b=1":  "https://blog.example/app/?ticketing-comment=7#/a?b=1",
		"https://blog.example/?lang=de#!/a": "https://blog.example/?lang=de&ticketing-comment=7#!/a",
	} {
		page, _ := Parse(raw)
		if again, _ := Parse(want); page.CommentURL("7") != want || again != page {
			t.Errorf("%s: the link is %s, and %s is the page %+v", raw, page.CommentURL("7"), want, again)
		}
	}
}

func TestLinksKeepTheirSpelling(t *testing.T) {
	p, err := Parse(`HTTP://ann@WWW.Blog.example:80/Post/<a "b">/?utm_source=x&p=1&a=2#comments`)
	if want := "http://www.blog.example/Post/%3Ca%20%22b%22%3E/?p=1&a=2"; err != nil || p.URL() != want {
		t.Errorf("got %q (%v), want %q", p.URL(), err, want)
	}
	if moved, ok := p.On([]string{"https://other.example", "https://blog.example"}); !ok ||
		moved.Origin != "https://blog.example" {
		t.Errorf("on the allowed origin: %+v, %v", moved, ok)
	}
	if _, ok := p.On([]string{"https://blog.example:8443", "https://m.blog.example", ""}); ok {
		t.Error("another port or subdomain counts as the same site")
	}
}

func TestRejectedURLs(t *testing.T) {
	for _, raw := range []string{"", "/a", "blog.example", "//blog.example", "javascript://blog.example/%0aalert(1)",
		"file:///a", "https://", "https:///a", "https://*.example", "https://a b", "https://a..b", "https://a:65536",
		"https://a:x", "https://[::1%25lo]", "https://\xff.example"} {
		if p, err := Parse(raw); !errors.Is(err, ErrNotWeb) {
			t.Errorf("%q: %+v, %v", raw, p, err)
		}
	}
	if _, err := Parse("https://blog.example/" + strings.Repeat("a", MaxLength)); !errors.Is(err, ErrTooLong) {
		t.Errorf("a long URL: %v", err)
	}
}

// respell writes a page's URL in a random one of its equivalent ways.
func respell(r *rand.Rand, segments []string, id int) string {
	pick := func(options ...string) string { return options[r.IntN(len(options))] }
	raw := pick("http://", "https://", "HTTPS://") + pick("", "www.") + pick("blog.example", "Blog.EXAMPLE.")
	for _, segment := range segments {
		raw += pick("/", "//", "/./", "/x/../")
		for _, b := range []byte(segment) {
			raw += pick(string([]byte{b}), fmt.Sprintf("%%%02x", b), fmt.Sprintf("%%%02X", b))
		}
	}
	return raw + pick("", "/", "/index.html") + "?" + pick("", "fbclid=a&", "&") + fmt.Sprint("p=", id) +
		pick("", "&utm_source=b") + pick("", "#", "#comments")
}

func TestAddressesAreEqualExactlyForEqualPages(t *testing.T) {
	r, words := rand.New(rand.NewPCG(46, 1)), []string{"a", "A", "b-c", "2026", "ü", "日本", "x.html"}
	addresses, pageAt := map[string]string{}, map[string]string{}
	for range 3000 {
		segments, id := make([]string, r.IntN(3)), r.IntN(3)
		for i := range segments {
			segments[i] = words[r.IntN(len(words))]
		}
		page, raw := fmt.Sprint(segments, id), respell(r, segments, id)
		p, err := Parse(raw)
		if known, ok := addresses[page]; err != nil || ok && known != p.Address {
			t.Fatalf("%q has the address %q (%v), and another spelling %q", raw, p.Address, err, known)
		}
		if other, ok := pageAt[p.Address]; ok && other != page {
			t.Fatalf("%s and %s share the address %q", page, other, p.Address)
		}
		addresses[page], pageAt[p.Address] = p.Address, page
	}
}

// FuzzParse checks that a page's link is inert, leads to the page's origin, and names the same page.
func FuzzParse(f *testing.F) {
	for _, spellings := range pagevectors.Spellings() {
		for _, raw := range spellings {
			f.Add(raw)
		}
	}
	f.Fuzz(func(t *testing.T, raw string) {
		p, err := Parse(raw)
		if err != nil {
			return
		}
		if strings.ContainsFunc(p.URL(),
			func(r rune) bool { return r <= ' ' || r > '~' || strings.ContainsRune(`"<>\`, r) }) {
			t.Fatalf("%q has the link %q", raw, p.URL())
		}
		if u, err := url.Parse(p.Origin); err != nil || u.Scheme+"://"+u.Host != p.Origin || p.Target[0] != '/' {
			t.Fatalf("%q has the origin %q and the target %q: %v", raw, p.Origin, p.Target, err)
		}
		if again, err := Parse(p.URL()); err != nil || again != p {
			t.Fatalf("%q is %+v, but its link is %+v (%v)", raw, p, again, err)
		}
	})
}
