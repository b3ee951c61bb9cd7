package pageurl

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net/url"
	"strings"
	"testing"
)

// pages has the spellings of one page in each entry. Addresses are stored, so they must never change.
var pages = map[string][]string{
	"blog.example": {"https://blog.example", "http://blog.example/", "HTTPS://WWW.Blog.Example.:443//index.html",
		"https://ann:secret@blog.example/?utm_source=feed#comments", "https://blog.example/#/",
		"https://blog.example/a/.."},
	"blog.example:8080": {"http://blog.example:8080/", "https://www.blog.example:08080"},
	"blog.example/a/b": {"https://blog.example/a/b", "https://blog.example//a///b/", "https://blog.example/a/./c/../b",
		"https://blog.example/%61/b/index.php", `https://blog.example\a\b`, "https://blog.example/a/b/comment-page-2/",
		"https://blog.example/a/b?fbclid=1&gclid=2&UTM_Medium=3&replytocom=4&", " https://blog.example/a/b#c-1 "},
	"blog.example/A/b":      {"https://blog.example/A/b"},
	"blog.example/a%2Fb":    {"https://blog.example/a%2fb"},
	"blog.example/a/b.html": {"https://blog.example/a/b.html"},
	"blog.example?p=12": {"https://blog.example/?p=12", "https://blog.example/index.php?p=12&utm_campaign=x&cpage=2",
		"https://blog.example?p=%31%32&p=12"},
	"blog.example?p=13":          {"https://blog.example/?p=13"},
	"blog.example?a=x%20y&b":     {"https://blog.example/?b=&a=x+y", "https://blog.example/?a=x%20y&b"},
	"blog.example?a=x%26b":       {"https://blog.example/?a=x%26b"},
	"blog.example/100%25":        {"https://blog.example/100%", "https://blog.example/100%25"},
	"blog.example/caf%C3%A9":     {"https://blog.example/café", "https://blog.example/cafe%cc%81/"},
	"blog.example#!/posts/1":     {"https://blog.example/#/posts/1", "https://blog.example/#!posts/1/?utm_id=1#top"},
	"xn--bcher-kva.example":      {"https://BÜCHER.example", "https://www.xn--bcher-kva.example"},
	"xn--strae-oqa.example":      {"https://straße.example"},
	"my_site.example":            {"https://my_site.example"},
	"[2001:db8::1]:1313":         {"http://[2001:DB8:0::1]:1313/"},
	"blog.example.evil.example":  {"https://blog.example.evil.example/"},
	"evil.example":               {"https://blog.example@evil.example/"},
	"evil.example/%40blog.other": {`https://evil.example\@blog.other`},
}

func TestSpellingsOfOnePage(t *testing.T) {
	for want, spellings := range pages {
		for _, raw := range spellings {
			if p, err := Parse(raw); err != nil || p.Address != want {
				t.Errorf("%s has the address %q (%v), want %q", raw, p.Address, err, want)
			}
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
	for _, spellings := range pages {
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
