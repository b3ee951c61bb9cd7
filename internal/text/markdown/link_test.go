package markdown

import (
	"math/rand/v2"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"ticketing/domain"
)

var notLinks = []string{"[a](//b.example)", `[a](/\b.example)`, `[a](/\/b.example)`, `[a](\\\\b.example)`,
	"[a](/&#9;/b.example)", "[a](/&sol;b.example)", "[a](/%2Fb.example/|)", "[a](/%5Cb.example)", "[a](< //b.example>)",
	"[a](www.a.example@b.example)", "[a](www.%62.example)", "www.a.example@b.example", "x**www.b.example**",
	"**www.b.example**@", "www.b.ex**ample**", "&#120;www.b.example", "_www.b.example", "ann@www.b.example"}

func TestDisguisedHostsAreNotLinked(t *testing.T) {
	for _, source := range notLinks {
		if page := HTML(source); strings.Contains(page, "<a") {
			t.Errorf("%q becomes %q", source, page)
		}
	}
}

func TestLocalLinksOutsideThePages(t *testing.T) {
	const source, home = "[a](/rules) [/ö](/ö) [b](https://b.example/) `<a href=\"/x`", "https://site.example"
	page := AbsoluteLinks(HTML(source), home)
	links := strings.Join(attributeValues(page, "href"), "\n")
	if links != home+"/rules\n"+home+"/%C3%B6\nhttps://b.example/" || strings.Contains(visibleText(page), home) {
		t.Errorf("the HTML is %q", page)
	}
	if email := ForEmail(domain.Markdown, source, home); !strings.HasSuffix(email, links) {
		t.Errorf("the email has %q", email)
	}
}

func TestRulesGetEachLinkOnce(t *testing.T) {
	for _, source := range []string{"www.a.example", "[a](www.a.example)", "See [www.a.example](www.a.example)."} {
		if got := ForRules(domain.Markdown, source); strings.Count(got, "www.a.example") != 1 {
			t.Errorf("%q: rules get %q", source, got)
		}
	}
}

// checkLinks requires that each link stays on the site or names a host, and that rules can find the "www." hosts.
func checkLinks(t *testing.T, source string) {
	t.Helper()
	for _, href := range attributeValues(HTML(source), "href") {
		u, err := url.Parse(strings.NewReplacer(`\`, "/", "\t", "", "\n", "", "\r", "").Replace(href))
		if err != nil || strings.HasPrefix(href, "//") || (u.Host != "") != strings.HasPrefix(u.Scheme, "http") ||
			(u.Host == "") != strings.HasPrefix(href, "/") {
			t.Fatalf("%q links to %q", source, href)
		}
		if !strings.HasPrefix(u.Host, www) || u.User != nil {
			continue
		}

		text := ForRules(domain.Markdown, source)
		if !regexp.MustCompile(`(^|[\s(*~|]|://)` + regexp.QuoteMeta(u.Hostname())).MatchString(text) {
			t.Fatalf("%q links to %q, but rules get %q", source, href, text)
		}
	}
}

func TestLinksAreLocalOrVisibleToRules(t *testing.T) {
	r := rand.New(rand.NewPCG(4, 0))
	for range 1000 {
		source, _ := generate(r)
		checkLinks(t, source)
	}
}

func FuzzLinks(f *testing.F) {
	for _, source := range append(notLinks, "x[www.a.example](www.a.example)", "[a](/b) (www.a.example/c)") {
		f.Add(source)
	}
	f.Fuzz(func(t *testing.T, source string) {
		if utf8.ValidString(source) {
			checkLinks(t, source)
		}
	})
}
