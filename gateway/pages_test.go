package gateway

import (
	"context"
	"html"
	"regexp"
	"strings"
	"testing"

	"ticketing/domain"
)

const nasty = `<script>alert(1)</script>"'><img src=x onerror=alert(1)>`

func TestPages(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	post := ann.post(nasty)
	first := ann.comment(post, nasty)
	ann.do("POST", "/api/posts/"+post.String()+"/comments", `{"text":"A reply at bit.ly/abc","parentId":"`+first.String()+`"}`).want(201)
	for _, path := range []string{"/", "/posts/" + post.String()} {
		a := ann.do("GET", path, "").want(200)
		if strings.Contains(string(a.Body), "<script>") || strings.Contains(string(a.Body), "<img") || !strings.Contains(string(a.Body), "&lt;script&gt;") {
			t.Errorf("%s is not escaped: %s", path, a.Body)
		}
		if strings.Contains(string(a.Body), "style=") || a.Header.Get("Content-Type") != "text/html; charset=utf-8" {
			t.Errorf("%v", a.Header)
		}
		if csp := a.Header.Get("Content-Security-Policy"); strings.Contains(csp, "unsafe") || !strings.Contains(csp, "frame-ancestors 'none'") {
			t.Errorf("%s", csp)
		}
	}
	mine := ann.do("GET", "/posts/"+post.String(), "")
	if !strings.Contains(string(mine.Body), `class="branch"`) || !strings.Contains(string(mine.Body), "badge held") {
		t.Errorf("%s", mine.Body)
	}
	if public := s.anonymous().do("GET", "/posts/"+post.String(), ""); strings.Contains(string(public.Body), "A reply") {
		t.Error("a held comment is public")
	}
	css := regexp.MustCompile(`/assets/app\.[0-9a-f]+\.css`).FindString(string(mine.Body))
	if a := s.anonymous().do("GET", css, "").want(200); !strings.Contains(a.Header.Get("Cache-Control"), "immutable") {
		t.Errorf("%v", a.Header)
	}
	s.anonymous().do("GET", "/assets/nothing.css", "").want(404)
}

func TestPagination(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	for range 25 {
		ann.post("A post")
	}
	a := s.anonymous().do("GET", "/", "").want(200)
	next := regexp.MustCompile(`<a href="(/\?cursor=[^"]+)" rel="next">`).FindStringSubmatch(string(a.Body))
	if next == nil {
		t.Fatalf("no link to the next page: %s", a.Body)
	}
	b := s.anonymous().do("GET", next[1], "").want(200)
	if n := strings.Count(string(b.Body), "<article>"); n != 5 || !strings.Contains(string(b.Body), `rel="first"`) {
		t.Errorf("%d posts: %s", n, b.Body)
	}
}

func TestErrorPages(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t)
	id := domain.NewID(1, s.clock.now(), 1).String()
	for _, path := range []string{"/posts/" + id, "/nothing"} {
		a := s.anonymous().do("GET", path, "", "Accept", "text/html").want(404)
		if !strings.Contains(string(a.Body), "<h1>Page not found</h1>") {
			t.Errorf("%s", a.Body)
		}
	}
	a := s.anonymous().do("GET", "/api/nothing", "", "Accept", "text/html").want(404)
	if a.Header.Get("Content-Type") != "application/problem+json" {
		t.Errorf("%v", a.Header)
	}
}

// The navigation counts unread notifications and open tickets.
func TestNavigationCounts(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, mia := s.signedIn("ann", 0), s.signedIn("mia", domain.RoleModerator)
	count := func(c *client, path, id string) string {
		t.Helper()
		m := regexp.MustCompile(`id="` + id + `"[^>]*>(\d*)`).FindSubmatch(c.do("GET", path, "").want(200).Body)
		if m == nil {
			return "none"
		}
		return string(m[1])
	}
	post := ann.post("A post")
	s.review(ann.comment(post, heldText), domain.OutcomeReject, "Because.")
	ann.do("POST", "/api/tickets", `{"kind":"support","text":"Help!"}`).want(201)
	for _, path := range []string{"/", "/tally", "/posts/" + post.String()} {
		if a, m := count(ann, path, "n-unread"), count(mia, path, "n-waiting"); a != "1" || m != "1" {
			t.Errorf("%s: %s unread, %s waiting", path, a, m)
		}
	}
	if n := count(mia, "/", "n-unread"); n != "" {
		t.Errorf("mia has %s unread notices", n)
	}
}

// givenOutcomes replaces the rules' outcomes in every decision.
type givenOutcomes struct {
	domain.ModerationService
	outcomes []domain.RuleOutcome
}

func (m *givenOutcomes) Decisions(ctx context.Context, author, subject domain.ID) ([]domain.Decision, error) {
	all, err := m.ModerationService.Decisions(ctx, author, subject)
	for i := range all {
		all[i].Rules = m.outcomes
	}
	return all, err
}

// Only the author sees which rule held an item, and why.
func TestWhyItWasHeld(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	rules := &givenOutcomes{ModerationService: n.Moderation}
	n.Moderation = rules
	s := newSiteOf(t, n)
	author, op := s.signedIn("author", 0), s.signedIn("op", domain.RoleOperator)
	post := author.post("A thread")
	path := "/posts/" + post.String()
	held := must(n.real.Comments.Comment(t.Context(), author.comment(post, heldText)))
	read := func(c *client) string { return string(c.do("GET", path, "").want(200).Body) }
	rules.outcomes = []domain.RuleOutcome{{Rule: "spam", Version: "v9", Abstain: true}, {Rule: "links", Version: "v2",
		Action: domain.ActionHold}, {Rule: "other", Version: "v3", Action: domain.ActionHold}}
	for _, part := range []string{"Held for review. Others will see this once a moderator approves it. " +
		"Reason: <bdi>" + html.EscapeString(held.Reason) + "</bdi>", "by the rule <strong>Suspicious links</strong>."} {
		if page := read(author); !strings.Contains(page, part) {
			t.Errorf("no %q in %s", part, page)
		}
	}
	if strings.Contains(read(op), "by the rule") || strings.Contains(read(s.anonymous()), "links") {
		t.Error("others read it, too")
	}
	rules.outcomes[1].Failure = "trap" // the reason says so, and the rule did not decide anything
	if page := read(author); strings.Contains(page, "by the rule") || strings.Contains(page, " v2") {
		t.Errorf("%s", page)
	}
}
