package forum_test

import (
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

func TestOneBlogNeverShowsItsSpace(t *testing.T) {
	shortrun.Skip(t, "opens several hundred pages")
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newOnlySiteFixture(s)
	reader := f.signIn(s.Member("Ann").Email, testserver.Password)
	token := regexp.MustCompile(`token=(\S+)`).FindStringSubmatch(awaitEmail(s, "token="))[1]
	must(s.Client("", "").ConfirmVerification(s.Ctx, token))

	ann := widgetTokenOf(reader)
	first := f.write(ann, "Mine ripen in August.")
	awaitEmail(s, "/queue/")
	s.Decide(idOf(first), "approve", "")
	f.write(ann, "They need a lot of water, too.")
	awaitEmail(s, "a lot of water")

	s.Do(s.Operator.Token(), "POST", "/api/spaces/"+gardenSlug+"/presets", `{"preset":"classifieds"}`).Want(200)
	s.Decide(idOf(f.write(ann, "Seeds at bit.ly/abc")), "reject", "No ads.")
	awaitEmail(s, "No ads.")
	f.write(f.guest("Robin"), "Cheap pots at bit.ly/pots")
	s.Key(gardenSlug, "read")
	taught := s.Do(s.Operator.Token(), "POST", "/admin/policies/teach?space="+gardenSlug, "name=No+recipes").WantRedirect()
	assert.Lacks(t, "the redirect", taught.Location(), "/login")

	stranger := f.visitor()
	stranger.Origin = "https://www.garden.example"
	checkWords(s, "the refusal of an origin", stranger.Fetch("", "GET", gardenThread, "").Want(403).Field("detail"))
	checkWords(s, "the widget", fmt.Sprint(f.read("").Strings))
	checkPage(s, "the pop-up", f.visitor().Open(gardenPage).Body)
	checkPage(s, "the confirmation", reader.Open(gardenPage).Body)

	assert.Contains(t, "the owner's pages", crawl(s, f.owner), "/queue/ID", "/settings/export", "/admin/audit",
		"/rules/presets")
	assert.Contains(t, "the reader's pages", crawl(s, reader), "/posts/ID", "/account/notifications")
	assert.Lacks(t, "the visitor's pages", crawl(s, f.visitor()), "/posts/ID")
	listPages(s, gardenSlug)
	assert.Contains(t, "the visitor's pages", crawl(s, f.visitor()), "/posts/ID", "/legal-notices")
	for s.SMTP.Waiting() > 0 {
		awaitEmail(s, "")
	}
}

var (
	spaceWords = regexp.MustCompile(`(?i)\bspaces?\b|` + gardenSlug)
	// otherSpaces matches URLs, which keep their released spelling, and other meanings of the word.
	otherSpaces = regexp.MustCompile(`(?i)https?://\S+|disk space|by spaces|Ctrl\+Space`)
	plainWord   = regexp.MustCompile(`^[a-z]+$`)
	idInPath    = regexp.MustCompile(`\b[0-9a-z]{26}\b`)
)

func checkWords(s *testserver.Site, where, text string) {
	if spaceWords.MatchString(otherSpaces.ReplaceAllString(text, "")) {
		s.T.Errorf("%s shows %q", where, text)
	}
}

// awaitEmail checks the words of each email up to the first that contains a text, and returns that one.
func awaitEmail(s *testserver.Site, text string) string {
	s.T.Helper()
	for {
		mail := s.SMTP.Next()
		checkWords(s, "an email to "+mail.To, mail.Header.Get("Subject")+"\n"+mail.Text)
		if strings.Contains(mail.Text, text) {
			return mail.Text
		}
	}
}

// checkPage checks a page's words, and returns its links.
func checkPage(s *testserver.Site, where, page string) (links []string) {
	return readPage(page, func(text string) { checkWords(s, where, text) })
}

// readPage calls read with each text that a page shows or that a screen reader says, and returns the page's links.
func readPage(page string, read func(text string)) (links []string) {
	for n := range must(html.Parse(strings.NewReader(page))).Descendants() {
		if n.Type == html.TextNode && n.Parent.Data != "script" {
			read(n.Data)
		}
		for _, a := range n.Attr {
			if slices.Contains([]string{"aria-label", "title", "placeholder", "alt"}, a.Key) {
				read(a.Val)
			}
			if n.Data == "a" && a.Key == "href" {
				links = append(links, a.Val)
			}
		}
	}
	return links
}

// crawl checks every page that links lead to from the home page, except for the manual and the API reference. Filters
// combine without end, so it follows a link to a known path only if it has a new filter. It returns the paths.
func crawl(s *testserver.Site, b *browser.Browser) string {
	home := must(url.Parse(s.URL + "/"))
	seen := map[string]bool{}
	paths := map[string]bool{}
	pages := []*url.URL{home}
	for i := 0; i < len(pages); i++ {
		if i > 1000 {
			s.T.Fatal("the links do not end:", pages[i])
		}

		r := b.Get(pages[i].RequestURI())
		if r.Status >= 500 {
			s.T.Errorf("%s: status %d", pages[i], r.Status)
		}
		if !strings.HasPrefix(r.Header.Get("Content-Type"), "text/html") {
			continue
		}

		if r.Path == "/admin/spaces" { // users of the API and the command line look up the slug here
			r.Body = strings.Replace(r.Body, "<span>"+gardenSlug+"</span>", "", 1)
		}

		paths[idInPath.ReplaceAllString(r.Path, "ID")] = true
		for _, link := range checkPage(s, pages[i].RequestURI(), r.Body) {
			to := must(pages[i].Parse(link))
			if to.Host == home.Host && !strings.HasPrefix(to.Path, "/docs") && markSeen(seen, to) {
				pages = append(pages, to)
			}
		}
	}
	s.T.Logf("followed %d links to %d paths", len(pages), len(paths))
	return strings.Join(slices.Sorted(maps.Keys(paths)), " ")
}

// markSeen reports whether a link has a path, or a parameter for that path, that is new in its space. A value counts
// only if it is a word, such as the name of a tab.
func markSeen(seen map[string]bool, link *url.URL) bool {
	before := len(seen)
	page := link.Path + " " + link.Query().Get("space")
	seen[page] = true
	for name, values := range link.Query() {
		if plainWord.MatchString(values[0]) {
			name += "=" + values[0]
		}
		seen[page+" "+name] = true
	}
	return len(seen) > before
}
