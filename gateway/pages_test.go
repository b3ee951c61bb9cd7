package gateway

import (
	"fmt"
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
	ann.do("POST", "/api/posts/"+post.String()+"/comments", `{"text":"A reply","parentId":"`+first.String()+`"}`).want(201)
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
	if !strings.Contains(string(mine.Body), `class="branch"`) || !strings.Contains(string(mine.Body), "badge pending") {
		t.Errorf("%s", mine.Body)
	}
	if public := s.anonymous().do("GET", "/posts/"+post.String(), ""); strings.Contains(string(public.Body), "A reply") {
		t.Error("a pending comment is public")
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
	s := newSite(t)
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

// Every page can be shown, empty and not.
func TestEveryPage(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, op := s.signedIn("ann", 0), s.signedIn("op", domain.RoleOperator)
	all := func(c *client, paths ...string) {
		t.Helper()
		for _, p := range paths {
			if a := c.do("GET", p, ""); a.Status != 200 || !strings.Contains(string(a.Body), "</html>") {
				t.Errorf("%s: %d %s\n%s", p, a.Status, a.Body, s.logs)
			}
		}
	}
	lists := []string{"/", "/search", "/new", "/dashboard", "/dashboard/posts", "/dashboard/posts?status=held", "/dashboard/comments", "/dashboard/notices", "/account", "/tickets", "/tickets?state=open", "/ask"}
	all(ann, lists...)
	all(op, "/queue", "/queue?kind=report", "/queue?mine=1", "/queue?escalated=1", "/plugins")
	all(s.anonymous(), "/", "/login", "/signup", "/reset", "/reset?token=x", "/verify?token=x", "/search?q=a")
	post := ann.post("A post")
	comment := ann.comment(post, "A comment")
	s.m.judge(comment, domain.Rejected, "Because.")
	path := "/posts/" + post.String()
	ticket := ann.do("POST", "/api/tickets", `{"kind":"support","text":"Help!"}`).want(201).str("id")
	report := op.do("POST", "/api/tickets", `{"kind":"report","subjectKind":"post","subject":"`+post.String()+`","text":"Look!"}`).want(201).str("id")
	all(ann, lists...)
	all(ann, path, path+"?reply="+comment.String(), path+"?comment="+comment.String(), path+"/edit", path+"/delete", path+"/comments/"+comment.String()+"/edit",
		path+"/comments/"+comment.String()+"/delete", "/report?post="+post.String(), "/appeal?post="+post.String()+"&comment="+comment.String(), "/tickets/"+ticket)
	op.do("POST", "/api/plugins/links/versions", "\x00asm\x01\x00\x00\x00", "Content-Type", "application/wasm").want(201)
	all(op, "/queue", "/queue/"+report, "/queue/"+ticket+"?kind=support", "/plugins", "/plugins/links", "/decisions", "/decisions?status=rejected&rule=links&before=2026-01-31T12:00")
	all(op, "/cluster", "/cluster/n1/drain", "/cluster/n1/undrain", "/cluster/n1/remove", "/cluster/n3/give-up")
	ann.do("GET", "/queue", "").want(403)
	ann.do("GET", "/plugins", "").want(403)
	ann.do("GET", "/cluster", "").want(403)
	ann.do("GET", "/tickets/"+report, "").want(404)
}

// The page of decisions leads to older ones of the same filter, and back.
func TestDecisionsPage(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, op := s.signedIn("ann", 0), s.signedIn("op", domain.RoleOperator)
	post := ann.post("A post")
	for i := range 51 {
		s.m.judge(post, domain.Rejected, fmt.Sprintf("Reason %d.", i))
	}
	first := string(op.do("GET", "/decisions?status=rejected", "").want(200).Body)
	_, next, _ := strings.Cut(first, `<a href="/decisions?status=rejected&amp;cursor=`)
	next, _, _ = strings.Cut(next, `"`)
	if next == "" || strings.Contains(first, "Reason 0.") {
		t.Fatalf("%s", first)
	}
	last := string(op.do("GET", "/decisions?status=rejected&cursor="+next, "").want(200).Body)
	if !strings.Contains(last, "Reason 0.") || strings.Contains(last, "Reason 1.") || !strings.Contains(last, `<a href="/decisions?status=rejected" rel="first"`) {
		t.Errorf("%s", last)
	}
	ann.do("GET", "/decisions", "").want(403)

	s.m.decisions[len(s.m.decisions)-1].By = s.signedIn("mia", domain.RoleModerator).user
	log := string(op.do("GET", "/decisions", "").want(200).Body)
	if !strings.Contains(log, ` dir="auto">mia</a>`) || !strings.Contains(log, "<bdi>ann</bdi>") {
		t.Errorf("who decided about whose text? %s", log)
	}
}
