package gateway

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	goclient "ticketing/client"
	"ticketing/domain"
	"ticketing/runtime/wire"
)

// memorySite is what operators say about a site, as a cluster would keep it.
type memorySite struct {
	mu   sync.Mutex
	site domain.Site
}

func (s *memorySite) Site() *domain.Site {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := s.site
	return &now
}

func (s *memorySite) ChangeSite(_ context.Context, sent domain.ChangeSite) (domain.Site, error) {
	var c domain.ChangeSite // as it reaches a leader on another node
	if err := wire.Unmarshal(wire.Marshal(&sent), &c); err != nil {
		return domain.Site{}, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if c.IfMatch != domain.AnyMatch && c.IfMatch != s.site.Moved {
		return s.site, domain.Errorf(domain.Precondition, "Somebody else has changed the site.")
	}
	next, err := c.Apply(s.site, c.At)
	if err == nil {
		s.site = next
	}
	return next, err
}

// An operator gives the site its name, an announcement and texts, and everybody sees them. With none of them nothing is
// shown.
func TestSiteStory(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	read := func(path string) string { return string(s.browser().send("GET", path, "").want(200).Body) }
	if page := read("/"); !strings.Contains(page, "· ticketing</title>") || strings.Contains(page, "/privacy") ||
		strings.Contains(page, "/announcement") {
		t.Errorf("a site of which nobody says anything: %s", page)
	}
	s.browser().send("GET", "/rules", "").want(404)

	op := s.signedIn("op", domain.RoleOperator)
	form := func(version string, pairs ...string) answer {
		return op.fill("/site", "/site", append(pairs, "version", version)...)
	}
	form("0", "name", "Elbe <Cyclists>", "announcement", "Closed on Sunday, see https://example.org/why.", "days", "3",
		"rules", "Be kind.\n\nReally.", "reasons", "Too fast.\n\n Too slow. \n").want(303)
	page := read("/signup")
	for _, part := range []string{"· Elbe &lt;Cyclists&gt;</title>", `<a href="https://example.org/why" `, `href="/rules"`} {
		if !strings.Contains(page, part) {
			t.Errorf("the page lacks %s", part)
		}
	}
	if strings.Contains(page, "/privacy") {
		t.Error("there is a link to a text that there is not")
	}
	if text := read("/rules"); !strings.Contains(text, "Be kind.\n\nReally.") {
		t.Errorf("the rules: %s", text)
	}
	if site := s.anonymous().do("GET", "/api/site", "").want(200); !strings.Contains(string(site.Body),
		`"reasons":["Too fast.","Too slow."]`) {
		t.Errorf("%s", site.Body)
	}
	// Somebody else was faster: what was typed stays.
	if late := form("0", "name", "Another").want(412); !strings.Contains(string(late.Body), `value="Another"`) {
		t.Errorf("%s", late.Body)
	}
	s.clock.advance(3*24*time.Hour + time.Second)
	if strings.Contains(read("/"), "Closed on Sunday") {
		t.Error("the announcement does not end")
	}
	s.again(op).do("PATCH", "/api/site", `{"name":"","rules":""}`).want(200)
	if page := read("/"); !strings.Contains(page, "· ticketing</title>") || strings.Contains(page, `href="/rules"`) {
		t.Error("what was taken away is still there")
	}
}

func TestUsualReasonsComeBack(t *testing.T) {
	t.Parallel()
	op := newSite(t).signedIn("op", domain.RoleOperator)
	op.fill("/site", "/site", "version", "0", "reasons", "Too fast.").want(303)
	op.fill("/site", "/site", "version", "1", "reasons", "").want(303)
	if site := op.do("GET", "/api/site", "").Body; !strings.Contains(string(site), "This is advertising.") {
		t.Errorf("%s", site)
	}
}

// Whoever puts an announcement away is not shown it again, without an account and without scripts, until there is
// another one.
func TestAnnouncementIsPutAway(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	announce := func(text string) {
		s.clock.advance(time.Minute)
		op.do("PATCH", "/api/site", `{"announcement":{"text":"`+text+`"}}`).want(200)
	}
	announce("One.")
	b := s.browser()
	hidden := regexp.MustCompile(`name="since" value="([^"]+)"`)
	key := hidden.FindStringSubmatch(string(b.send("GET", "/search?q=x", "").want(200).Body))
	if key == nil {
		t.Fatal("there is no announcement")
	}
	away := b.send("POST", "/announcement", encoded("since", key[1], "next", "/search?q=x")).want(303)
	if to := away.Header.Get("Location"); to != "/search?q=x" {
		t.Errorf("it leads to %s", to)
	}
	if strings.Contains(string(b.send("GET", "/", "").Body), "One.") {
		t.Error("it is shown again")
	}
	if to := b.send("POST", "/announcement", encoded("next", "https://evil.example")).want(303); to.Header.Get("Location") != "/" {
		t.Errorf("it leads to %s", to.Header.Get("Location"))
	}
	op.do("PATCH", "/api/site", `{"name":"Elbe"}`).want(200)
	if strings.Contains(string(b.send("GET", "/", "").Body), "One.") {
		t.Error("it is shown again because the name has changed")
	}
	announce("Two.")
	if !strings.Contains(string(b.send("GET", "/", "").Body), "Two.") {
		t.Error("the next one is hidden, too")
	}
}

// Wrong words are refused with their fields, and whoever is no operator changes nothing.
func TestSiteIsRefused(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	s.signedIn("mod", domain.RoleModerator).do("PATCH", "/api/site", `{"name":"Mine"}`).want(403)
	for body, field := range map[string]string{
		`{"name":"` + strings.Repeat("x", 61) + `"}`:                                   "name",
		`{"name":"a\u202eb"}`:                                                          "name",
		`{"announcement":{"text":"Too late.","until":"2020-01-01T00:00:00Z"}}`:         "until",
		`{"reasons":["One.","One."]}`:                                                  "reasons",
		`{"rules":"\u200b"}`:                                                           "rules",
		`{"privacy":"` + strings.Repeat("x", domain.MaxSiteText) + `y","name":"Fine"}`: "privacy",
	} {
		if a := op.do("PATCH", "/api/site", body).want(400); !strings.Contains(string(a.Body), `"field":"`+field+`"`) {
			t.Errorf("%.60s: %s", body, a.Body)
		}
	}
	if site := op.do("GET", "/api/site", "").want(200); site.str("name") != "" || site.Header.Get("ETag") != `"0"` {
		t.Errorf("%s", site.Body)
	}
}

// Mails name the site, and nobody may be called like it.
func TestSiteIsNamed(t *testing.T) {
	t.Parallel()
	s, mails := newMailSite(t)
	s.signedIn("op", domain.RoleOperator).do("PATCH", "/api/site", `{"name":"Elbe Cyclists"}`).want(200)
	s.anonymous().do("POST", "/api/users/signup", strings.Replace(signUpAnn, `"Ann"`, `"Elbe cyclists"`, 1)).want(400)
	s.anonymous().do("POST", "/api/users/signup", signUpAnn).want(201)
	if m := mails.Next(); m.Header.Get("Subject") != "[Elbe Cyclists] Confirm your email address" ||
		!strings.Contains(m.Text, "Elbe Cyclists") {
		t.Errorf("%q: %s", m.Header.Get("Subject"), m.Text)
	}
}

func (w *world) useSite(p *goProgram) {
	p.t.Helper()
	name, reasons := "Elbe", []string{"Too fast."}
	before, err := p.Site(p.ctx)
	p.ok(err)
	site, err := p.ChangeSite(p.ctx, before.Version, goclient.SiteChange{Name: &name, Reasons: &reasons,
		Announcement: &goclient.Announcement{Text: "Closed."}})
	if p.ok(err); site.Name != name || !slices.Equal(site.Reasons, reasons) || site.Announcement.Text != "Closed." {
		p.t.Errorf("%+v", site)
	}
	if _, err = p.ChangeSite(p.ctx, before.Version, goclient.SiteChange{Name: &name}); err == nil {
		p.t.Error("a change of an older version is taken")
	}
	_, err = p.ChangeSite(p.ctx, goclient.AnyVersion, goclient.SiteChange{Reasons: &[]string{}})
	p.ok(err)
	s, err := p.Statistics(p.ctx, "week")
	if p.ok(err); s.By != "week" || len(s.Periods) != 53 {
		p.t.Errorf("%+v", s)
	}
}
