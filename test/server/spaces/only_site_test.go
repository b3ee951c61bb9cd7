package spaces_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"ticketing/api"
	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/widgetauth"
)

const (
	blogOrigin = "https://garden.example"
	blogSlug   = "garden-example"
	blogPage   = blogOrigin + "/tomatoes/"
	blogThread = "/api/embed/thread?space=" + blogSlug + "&url=" + blogPage
)

// oneBlog is a server whose owner has followed the checklist for comments, and accepted the defaults.
type oneBlog struct {
	*site
	owner *widgetauth.Browser
}

func newBlog(t *testing.T, changes ...func(*config.Config)) *oneBlog {
	b := &oneBlog{site: &site{testserver.Start(t, changes...), t, t.Context()}}
	b.owner = b.signIn(testserver.OperatorEmail, testserver.OperatorPassword)
	b.fill("/admin", "/admin/checklist", "purpose", "comments")
	b.fill("/site", "/site", "name", "Garden notes")
	b.fill("/admin/embed", "/admin/embed", "site", blogOrigin)
	return b
}

func (b *oneBlog) signIn(email, password string) *widgetauth.Browser {
	browser := b.Browser(b.t, email, password)
	browser.Origin = blogOrigin
	browser.Space = blogSlug
	return browser
}

func (b *oneBlog) visitor() *widgetauth.Browser {
	return widgetauth.New(b.t, b.URL, blogOrigin, blogSlug)
}

// fill changes one field of a form as the owner, and submits it.
func (b *oneBlog) fill(path, action, field, value string) widgetauth.Response {
	b.t.Helper()
	page := b.owner.Do("GET", path, "").Want(200)
	_, form := page.Form(action)
	form.Set(field, value)
	return b.owner.Submit(page, action, form).Want(200)
}

func (b *oneBlog) guest(name string) string {
	token, _ := b.visitor().Tokens("guestName", name)
	return token
}

// widgetTokenOf goes through the pop-up in a browser that is signed in.
func widgetTokenOf(browser *widgetauth.Browser) string {
	token, _ := browser.Tokens("code", browser.Authorize("", ""))
	return token
}

func (b *oneBlog) write(token, text string) widgetauth.Response {
	b.t.Helper()
	body := fmt.Sprintf(`{"url":%q,"title":"Tomatoes","text":%q}`, blogPage, text)
	return b.visitor().Fetch(token, "POST", "/api/embed/comments?space="+blogSlug, body).Want(201)
}

func (b *oneBlog) read(token string) (thread api.EmbedThread) {
	b.t.Helper()
	must(0, json.Unmarshal([]byte(b.visitor().Fetch(token, "GET", blogThread, "").Want(200).Body), &thread))
	return thread
}

func (b *oneBlog) ticketAbout(comment widgetauth.Response) domain.ID {
	b.t.Helper()
	for _, t := range must(b.Operator.Tickets(b.ctx, client.TicketFilter{}, client.Page{})).Items {
		if t.Subject.String() == comment.Field("id") {
			return t.ID
		}
	}
	b.t.Fatal("there is no ticket about", comment.Body)
	return domain.ID{}
}

func TestStoryFirstCommentOnANewBlog(t *testing.T) {
	t.Parallel()
	b := newBlog(t)
	b.expect(b.Operator.Token(), "GET", "/api/audit?action=embed.change", "", 200, `"hold":"first"`, `"allowed"`)

	robin := b.guest("Robin")
	first := b.write(robin, "Mine ripen in August.")
	b.equal("comments before the approval", len(b.read("").Rows), 0)

	must(b.Operator.Decide(b.ctx, b.ticketAbout(first), "*", "approve", ""))
	b.write(robin, "They need a lot of water, too.")
	b.equal("the reason for holding the second comment", b.read(robin).Rows[1].Comment.Reason, "")

	own := b.write(widgetTokenOf(b.owner), "Thank you for the advice.") // with a member's rights
	must(b.Operator.Decide(b.ctx, b.ticketAbout(own), "*", "approve", ""))
	b.equal("comments after the approval", len(b.read("").Rows), 3)

	b.write(b.guest("Robin"), "Another guest can choose the same name.")
	b.equal("comments after a namesake's first", len(b.read("").Rows), 3)
}

func TestGuestOfferLeavesExistingSitesAlone(t *testing.T) {
	t.Parallel()
	b := newBlog(t)
	const kitchen, setup = "https://kitchen.example", "/admin/embed?space=kitchen-example"
	unchanged := func() {
		t.Helper()
		b.owner.Do("GET", setup, "").Want(200, `name="guests" value="" checked`, "hold only suspicious")
	}
	b.request(b.Operator.Token(), "POST", "/admin/embed", "site="+kitchen) // with the checkbox cleared
	unchanged()

	b.fill("/admin/embed", "/admin/embed", "site", kitchen)
	unchanged()

	must(b.Client(b.Operator.Token(), "kitchen-example").CreatePost(b.ctx, "", "Bread", "Flour and water."))
	b.request(b.Operator.Token(), "POST", setup, "remove="+kitchen)
	b.fill(setup, setup, "site", "https://bakery.example")
	unchanged()
}

func TestWidgetTellsStaffOnlyHowManyCommentsWait(t *testing.T) {
	t.Parallel()
	b := newBlog(t)
	owner := widgetTokenOf(b.owner)
	b.equal("the link to an empty queue", b.read(owner).Viewer.QueueURL, "")

	must(b.Operator.CreateSpace(b.ctx, "chess", "Chess"))
	b.held(b.person("ada", "member", "chess"), "chess")
	b.person("tom", "moderator", "chess")
	mia := b.person("mia", "moderator", blogSlug)
	tokens := map[string]string{"owner": owner, "guest": b.guest("Robin")}
	for _, name := range []string{"ada", "tom", "mia"} {
		tokens[name] = widgetTokenOf(b.signIn(name+"@example.org", password))
	}
	held := b.write(tokens["guest"], "Marigolds keep the aphids away.")
	for name, want := range map[string]int{"owner": 1, "mia": 1, "tom": 0, "ada": 0, "guest": 0} {
		viewer := b.read(tokens[name]).Viewer
		b.equal(name, []any{viewer.Waiting, viewer.QueueURL != ""}, []any{want, want > 0})
	}

	queue := strings.TrimPrefix(b.read(owner).Viewer.QueueURL, b.URL)
	b.owner.Do("GET", queue, "").Want(200, "Marigolds")

	ticket := "/api/tickets/" + b.ticketAbout(held).String()
	comment := "/api/posts/" + held.Field("postId") + "/comments/" + held.Field("id")
	for _, token := range []string{owner, tokens["mia"]} {
		for _, path := range []string{blogThread, blogThread + "&comment=" + held.Field("id"), comment, ticket, queue,
			"/api/tickets", "/api/feed/" + held.Field("postId") + "/tree"} {
			body := b.visitor().Fetch(token, "GET", path, "").Body
			b.equal(path+" reveals it", strings.Contains(body, "Marigolds") || strings.Contains(body, "Robin"), false)
		}
		b.visitor().Fetch(token, "POST", ticket+"/decide", `{"outcome":"approve"}`).Want(403)
		b.visitor().Fetch(token, "DELETE", comment, "").Want(404)
	}

	b.expect(b.Operator.Token(), "DELETE", "/api/spaces/"+blogSlug+"/members/"+mia.id.String(), "", 204)
	b.equal("a former moderator", b.read(tokens["mia"]).Viewer.Waiting, 0)
	must(b.Operator.Decide(b.ctx, b.ticketAbout(held), "*", "approve", ""))
	b.equal("after the decision", b.read(owner).Viewer.Waiting, 0)
}

func TestOnlySiteHasTheServersNameAndSettings(t *testing.T) {
	t.Parallel()
	b := newBlog(t)
	b.visitor().Open(blogPage).Want(200, "comment on <bdi>Garden notes</bdi>")
	b.owner.Open(blogPage).Want(200, "comment on <bdi>Garden notes</bdi>", "<strong>garden.example</strong> wants")

	const settings = "/spaces/" + blogSlug + "/settings"
	links := b.navigation(b.Operator.Token(), "/site").urls
	for _, path := range []string{settings, settings + "/export"} {
		b.equal("Settings links to "+path, slices.Contains(links, path), true)
		b.equal("the navigation of "+path, b.navigation(b.Operator.Token(), path).urls, links)
	}

	b.fill("/admin/embed", "/admin/embed", "site", "https://kitchen.example")
	b.visitor().Open(blogPage).Want(200, "comment on <bdi>garden.example</bdi>")
}

func TestOneBlogNeverShowsItsSpace(t *testing.T) {
	shortrun.Skip(t, "opens several hundred pages")
	t.Parallel()
	smtp := mailtest.New(t, mailtest.Plain)
	b := newBlog(t, func(c *config.Config) {
		c.SMTPURL = "smtp://" + smtp.Addr
		c.SMTPFrom = "noreply@example.org"
	})
	reader := b.signIn(b.Member(t, "Ann", "").Email, password)
	token := regexp.MustCompile(`token=(\S+)`).FindStringSubmatch(b.awaitEmail(smtp, "token="))[1]
	must(b.Client("", "").ConfirmVerification(b.ctx, token))

	ann := widgetTokenOf(reader)
	first := b.write(ann, "Mine ripen in August.")
	b.awaitEmail(smtp, "/queue/")
	must(b.Operator.Decide(b.ctx, b.ticketAbout(first), "*", "approve", ""))
	b.write(ann, "They need a lot of water, too.")
	b.awaitEmail(smtp, "a lot of water")

	b.expect(b.Operator.Token(), "POST", "/api/spaces/"+blogSlug+"/presets", `{"preset":"classifieds"}`, 200)
	must(b.Operator.Decide(b.ctx, b.ticketAbout(b.write(ann, "Seeds at bit.ly/abc")), "*", "reject", "No ads."))
	b.awaitEmail(smtp, "No ads.")
	b.write(b.guest("Robin"), "Cheap pots at bit.ly/pots")
	b.key(blogSlug, "read")
	b.expect(b.Operator.Token(), "POST", "/admin/policies/teach?space="+blogSlug, "name=No+recipes", 303)

	stranger := b.visitor()
	stranger.Origin = "https://www.garden.example"
	b.checkWords("the refusal of an origin", stranger.Fetch("", "GET", blogThread, "").Want(403).Field("detail"))
	b.checkWords("the widget", fmt.Sprint(b.read("").Strings))
	b.checkPage("the pop-up", b.visitor().Open(blogPage).Body)
	b.checkPage("the confirmation", reader.Open(blogPage).Body)

	b.contains("the owner's pages", b.crawl(b.owner), "/queue/ID", "/settings/export", "/admin/audit", "/rules/presets")
	b.contains("the reader's pages", b.crawl(reader), "/posts/ID", "/account/notifications")
	b.contains("the visitor's pages", b.crawl(b.visitor()), "/posts/ID", "/legal-notices")
	for smtp.Waiting() > 0 {
		b.awaitEmail(smtp, "")
	}
}

var (
	spaceWords = regexp.MustCompile(`(?i)\bspaces?\b|` + blogSlug)
	// otherSpaces matches URLs, which keep their released spelling, and other meanings of the word.
	otherSpaces = regexp.MustCompile(`(?i)https?://\S+|disk space|by spaces|Ctrl\+Space`)
	plainWord   = regexp.MustCompile(`^[a-z]+$`)
	idInPath    = regexp.MustCompile(`\b[0-9a-z]{26}\b`)
)

func (b *oneBlog) checkWords(where, text string) {
	if spaceWords.MatchString(otherSpaces.ReplaceAllString(text, "")) {
		b.t.Errorf("%s shows %q", where, text)
	}
}

// awaitEmail checks the words of each email up to the first that contains a text, and returns that one.
func (b *oneBlog) awaitEmail(smtp *mailtest.Server, text string) string {
	b.t.Helper()
	for {
		mail := smtp.Next()
		b.checkWords("an email to "+mail.To, mail.Header.Get("Subject")+"\n"+mail.Text)
		if strings.Contains(mail.Text, text) {
			return mail.Text
		}
	}
}

// checkPage checks the words that a page shows or that a screen reader says, and returns the page's links.
func (b *oneBlog) checkPage(where, page string) (links []string) {
	for n := range must(html.Parse(strings.NewReader(page))).Descendants() {
		if n.Type == html.TextNode && n.Parent.Data != "script" {
			b.checkWords(where, n.Data)
		}
		for _, a := range n.Attr {
			if slices.Contains([]string{"aria-label", "title", "placeholder", "alt"}, a.Key) {
				b.checkWords(where, a.Val)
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
func (b *oneBlog) crawl(browser *widgetauth.Browser) string {
	home := must(url.Parse(b.URL + "/"))
	seen := map[string]bool{}
	paths := map[string]bool{}
	pages := []*url.URL{home}
	for i := 0; i < len(pages); i++ {
		if i > 1000 {
			b.t.Fatal("the links do not end:", pages[i])
		}

		r := browser.Do("GET", pages[i].RequestURI(), "")
		if r.Status >= 500 {
			b.t.Errorf("%s: status %d", pages[i], r.Status)
		}
		if !strings.HasPrefix(r.Header.Get("Content-Type"), "text/html") {
			continue
		}

		if r.Path == "/admin/spaces" { // users of the API and the command line look up the slug here
			r.Body = strings.Replace(r.Body, "<span>"+blogSlug+"</span>", "", 1)
		}

		paths[idInPath.ReplaceAllString(r.Path, "ID")] = true
		for _, link := range b.checkPage(pages[i].RequestURI(), r.Body) {
			to := must(pages[i].Parse(link))
			if to.Host == home.Host && !strings.HasPrefix(to.Path, "/docs") && markSeen(seen, to) {
				pages = append(pages, to)
			}
		}
	}
	b.t.Logf("followed %d links to %d paths", len(pages), len(paths))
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
