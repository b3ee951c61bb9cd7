package gateway

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/rules"
)

const wasm = "\x00asm\x01\x00\x00\x00"

func TestRoutesAreGuarded(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	id := domain.NewID(1, s.clock.now(), 1).String()
	fill := strings.NewReplacer("{post}", id, "{comment}", id, "{id}", id, "{name}", "rule", "{file}", "x", "{node}", "n1")
	nobody, ann, mod := s.anonymous(), s.signedIn("ann", 0), s.signedIn("mod", domain.RoleModerator)
	for _, r := range apiRoutes(t) {
		path := fill.Replace(r.Pattern)
		if r.Access >= edge.User {
			if a := nobody.do(r.Method, path, ""); a.Status != 401 {
				t.Errorf("%s %s answers nobody %d", r.Method, r.Pattern, a.Status)
			}
		}
		if r.Access >= edge.Moderator {
			if a := ann.do(r.Method, path, ""); a.Status != 403 {
				t.Errorf("%s %s answers a user %d", r.Method, r.Pattern, a.Status)
			}
		}
		if r.Access >= edge.Operator {
			if a := mod.do(r.Method, path, ""); a.Status != 403 {
				t.Errorf("%s %s answers a moderator %d", r.Method, r.Pattern, a.Status)
			}
		}
		if changes(r.Method) && r.Limit == 0 {
			t.Errorf("%s %s takes no body", r.Method, r.Pattern)
		}
	}
}

func TestTickets(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob, mod := s.signedIn("ann", 0), s.signedIn("bob", 0), s.signedIn("mod", domain.RoleModerator)
	post := ann.post("One")
	comment := ann.comment(post, "a comment")
	hidden := ann.do("POST", "/api/posts", `{"title":"pending","body":"b"}`).want(201).str("id")
	report := func(kind, subject string) string {
		return `{"kind":"report","subjectKind":"` + kind + `","subject":"` + subject + `","text":"Spam."}`
	}
	a := bob.do("POST", "/api/tickets", report("post", post.String())).want(201)
	if a.id("id").Slot() != ann.user.Slot() || a.str("author") != ann.user.String() || a.str("state") != "open" {
		t.Errorf("%s", a.Body)
	}
	bob.do("POST", "/api/tickets", report("comment", comment.String())).want(201)
	bob.do("POST", "/api/tickets", report("comment", post.String())).want(404)
	bob.do("POST", "/api/tickets", report("post", hidden)).want(404)
	for _, bad := range []string{
		report("user", post.String()), report("post", "nonsense"), report("post", ""), `{"kind":"held","text":"x"}`, `{"kind":"support","text":""}`,
		`{"kind":"support","text":"x","subjectKind":"post"}`, `{"kind":"support","text":"x","state":"closed"}`,
	} {
		bob.do("POST", "/api/tickets", bad).want(400)
	}
	ann.do("POST", "/api/tickets", `{"kind":"support","text":"Help."}`).want(201)
	if n := len(ann.do("GET", "/api/tickets", "").want(200).items()); n != 1 {
		t.Errorf("ann has %d", n)
	}
	if n := len(mod.do("GET", "/api/tickets?state=open", "").want(200).items()); n != 3 {
		t.Errorf("the moderator sees %d", n)
	}
	mod.do("GET", "/api/tickets?state=half", "").want(400)
	path := "/api/tickets/" + a.str("id")
	bob.do("GET", path, "").want(200)
	ann.do("GET", path, "").want(404) // she is reported, and does not learn by whom
	bob.do("POST", path+"/decide", `{"outcome":"approve"}`).want(403)
	mod.do("POST", path+"/decide", `{"outcome":"maybe"}`).want(400)
	d := mod.do("POST", path+"/decide", `{"outcome":"reject","note":"It is spam."}`).want(200)
	if d.str("state") != "closed" || d.str("decidedBy") == "" || d.names() != "ann bob mod" {
		t.Errorf("%s", d.Body)
	}
	if b := bob.do("GET", path, "").want(200); b.str("decidedBy") != "" || b.str("note") == "" || b.names() != "ann bob " {
		t.Errorf("%s", b.Body)
	}
	mod.do("POST", path+"/decide", `{"outcome":"reject"}`).want(409)
}

// names are what a ticket says beside the ids of its author, its opener, and who decided.
func (a answer) names() string {
	return a.str("authorName") + " " + a.str("openerName") + " " + a.str("decidedByName")
}

func TestPluginsAndRules(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	upload := func(name, module string) answer {
		return op.do("POST", "/api/plugins/"+name+"/versions", module, "Content-Type", "application/wasm")
	}
	a := upload("links", wasm).want(201)
	if a.str("name") != "links" || a.str("digest") != domain.DigestOf([]byte(wasm)).String() || a.str("state") != "probed" {
		t.Errorf("%s", a.Body)
	}
	if b := upload("links", wasm).want(200); string(b.Body) != string(a.Body) {
		t.Errorf("%s", b.Body)
	}
	upload("links", "<html>").want(400)
	for _, want := range []string{"module refused", domain.DigestOf([]byte("<html>")).String(), "This is not a Wasm module."} {
		if !strings.Contains(s.logs.String(), want) {
			t.Errorf("the log says nothing of %q after a module was refused", want)
		}
	}
	op.do("POST", "/api/plugins/links/versions", "", "Content-Type", "application/wasm").want(400)
	op.do("POST", "/api/plugins/links/versions", wasm).want(415)
	for _, name := range []string{"Links", "a%20b", "%E2%82%AC", strings.Repeat("a", 41), "-a", "1a", "a_b", "a.b"} {
		if a := upload(name, wasm).want(400); !strings.Contains(string(a.Body), `"field":"name"`) || !strings.Contains(string(a.Body), "start with a letter") {
			t.Errorf("%s: %s", name, a.Body)
		}
		op.do("GET", "/api/plugins/"+name+"/versions", "").want(404)
	}
	upload("links", wasm+strings.Repeat("x", domain.UsualModule-len(wasm))).want(201)
	upload("a%0d%0a", wasm).want(400)
	if n := len(op.do("GET", "/api/plugins/links/versions", "").want(200).items()); n != 2 {
		t.Errorf("%d versions", n)
	}

	rule := `{"active":"` + a.str("digest") + `","config":{"max":3},"onFailure":"allow","scope":["comment"]}`
	op.do("GET", "/api/rules/links", "").want(404)
	r := op.do("PUT", "/api/rules/links", rule).want(201)
	if r.Header.Get("ETag") != `"1"` || r.json()["generation"] != 1.0 || r.json()["config"].(map[string]any)["max"] != 3.0 {
		t.Errorf("%v %s", r.Header, r.Body)
	}
	op.do("PUT", "/api/rules/links", rule).want(428)
	op.do("PUT", "/api/rules/links", rule, "If-Match", `"7"`).want(412)
	op.do("PUT", "/api/rules/links", rule, "If-Match", `*`).want(200)
	for _, bad := range []string{
		`{"active":"sha256:00"}`, `{}`, strings.Replace(rule, `{"max":3}`, `[1]`, 1), strings.Replace(rule, "allow", "ignore", 1),
		strings.Replace(rule, `"comment"`, `"all"`, 1), strings.Replace(rule, `"comment"`, `"comment","ticket"`, 1),
		strings.Replace(rule, `{"max":3}`, strings.Repeat(`{"a":`, 40)+"1"+strings.Repeat("}", 40), 1),
	} {
		op.do("PUT", "/api/rules/links", bad, "If-Match", "*").want(400)
	}
	op.do("DELETE", "/api/rules/links", "").want(428)
	for _, bad := range []string{`{"reason":"x"}`, `{"why":1}`, `{`} {
		op.do("DELETE", "/api/rules/links", bad, "If-Match", `"2"`).want(400)
		op.do("POST", "/api/rules/links/rollback", bad).want(400)
	}
	if d := op.do("DELETE", "/api/rules/links", `{"why":"Not needed."}`, "If-Match", `"2"`).want(200); d.str("active") != "" || d.str("previous") == "" || s.m.why != "Not needed." {
		t.Errorf("%s because of %q", d.Body, s.m.why)
	}
	if b := op.do("POST", "/api/rules/links/rollback", "").want(200); b.str("active") != a.str("digest") || s.m.why != "" {
		t.Errorf("%s because of %q", b.Body, s.m.why)
	}
	if l := op.do("GET", "/api/rules", "").want(200); l.json()["generation"] != 4.0 || l.items()[0].(map[string]any)["etag"] != `"4"` {
		t.Errorf("%s", l.Body)
	}

	signed := strings.Replace(rule, "{", `{"signed":true,`, 1)
	op.do("PUT", "/api/rules/links", signed, "If-Match", `"4"`).want(200)
	for _, c := range []struct {
		body, match string
		want        any
	}{{rule, `"5"`, true}, {rule, "*", true}, {strings.Replace(signed, "true", "false", 1), "*", nil}} {
		if got := op.do("PUT", "/api/rules/links", c.body, "If-Match", c.match).want(200).json()["signed"]; got != c.want {
			t.Errorf("after %s: signed is %v", c.body, got)
		}
	}
	if op.do("POST", "/api/rules/links/rollback", `{"why":"Too strict."}`).want(200); s.m.why != "Too strict." {
		t.Errorf("because of %q", s.m.why)
	}
}

func TestUploadLimitIsForOperators(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	for _, c := range []*client{s.anonymous(), s.signedIn("ann", 0), s.signedIn("mod", domain.RoleModerator)} {
		for _, path := range []string{"/api/plugins/links/versions", "/api/import"} {
			cookie := ""
			if c.cookie != "" {
				cookie = "Cookie: session=" + c.cookie + "\r\n"
			}
			got := s.raw(t, "POST "+path+" HTTP/1.1\r\nHost: HOST\r\n"+cookie+fmt.Sprintf("Content-Length: %d\r\n\r\n", bodyLimit+1))
			if len(got) != 1 || got[0] != 413 {
				t.Errorf("%s: %v", path, got)
			}
		}
	}
	op := s.signedIn("op", domain.RoleOperator)
	got := s.raw(t, "POST /api/plugins/links/versions HTTP/1.1\r\nHost: HOST\r\nCookie: session="+op.cookie+
		fmt.Sprintf("\r\nContent-Length: %d\r\n\r\n", domain.UsualModule+edge.ModuleExcess+1))
	if len(got) != 1 || got[0] != 413 {
		t.Errorf("%v", got)
	}
}

// A server takes modules as large as it is set to, and says so of a larger one before it is sent.
func TestModuleSize(t *testing.T) {
	t.Parallel()
	for _, size := range []int{64 << 10, domain.MaxModule} {
		s := newSite(t, func(c *edge.Config) { c.ModuleSize = size })
		op := s.signedIn("op", domain.RoleOperator)
		path := "/api/plugins/links/versions"
		op.do("POST", path, wasm+strings.Repeat("x", size-len(wasm)), "Content-Type", "application/wasm").want(201)
		for _, expects := range []string{"", "Expect: 100-continue\r\n"} {
			status, text := s.announce(t, fmt.Sprintf("POST %s HTTP/1.1\r\nHost: %s\r\nCookie: session=%s\r\n%sContent-Length: %d\r\n\r\n", path, s.addr, op.cookie, expects, 20<<20))
			if want := fmt.Sprintf("at most %d KiB. To allow more, raise the setting rules.module_size.",
				size>>10); status != 413 || !strings.Contains(text, want) {
				t.Errorf("%q: %d %s, want %s", expects, status, text, want)
			}
		}
	}
}

// How large a module may be says nothing about the other forms of plugins.
func TestModuleSizeBoundsNoOtherForm(t *testing.T) {
	t.Parallel()
	s := newSite(t, func(c *edge.Config) { c.ModuleSize = 64 << 10 })
	op := s.signedIn("op", domain.RoleOperator)
	for _, tc := range []struct {
		path   string
		length int
		want   int
	}{
		{"/plugins", 64<<10 + edge.ModuleExcess + edge.FormOverhead, 100},
		{"/plugins", 64<<10 + edge.ModuleExcess + edge.FormOverhead + 1, 413},
		{"/plugins/links/rule", edge.RuleLimit, 100},
		{"/plugins/links/backtest", 2 * rules.MaxLabelsFile, 100},
		{"/plugins/links/backtest", 2*rules.MaxLabelsFile + 1, 413},
	} {
		status, text := s.announce(t, fmt.Sprintf("POST %s HTTP/1.1\r\nHost: %s\r\nCookie: session=%s\r\nExpect: 100-continue\r\nContent-Length: %d\r\n\r\n", tc.path, s.addr, op.cookie, tc.length))
		if status != tc.want {
			t.Errorf("%s with %d bytes: %d %s", tc.path, tc.length, status, text)
		}
	}
}

// announce sends the head of a request alone, and returns the answer.
func (s *site) announce(t *testing.T, head string) (status int, text string) {
	t.Helper()
	nc, err := net.Dial("tcp", s.addr)
	if err != nil {
		t.Fatal(err)
	}
	defer nc.Close()
	if _, err := io.WriteString(nc, head); err != nil {
		t.Fatal(err)
	}
	r, err := http.ReadResponse(bufio.NewReader(nc), nil)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return r.StatusCode, string(body)
}

func TestDecisions(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob, mod := s.signedIn("ann", 0), s.signedIn("bob", 0), s.signedIn("mod", domain.RoleModerator)
	post := ann.post("One")
	comment := ann.comment(post, "c")
	for _, id := range []domain.ID{post, comment} {
		for _, c := range []*client{ann, mod} {
			a := c.do("GET", "/api/decisions?subject="+id.String(), "").want(200)
			if d, _ := a.items()[0].(map[string]any); len(a.items()) != 1 || d["status"] != "approved" || d["authorName"] != "ann" {
				t.Errorf("%s", a.Body)
			}
		}
		bob.do("GET", "/api/decisions?subject="+id.String(), "").want(404)
	}
	mod.do("GET", "/api/decisions?kind=post&subject="+comment.String(), "").want(404)
	mod.do("GET", "/api/decisions?kind=user&subject="+comment.String(), "").want(400)
	mod.do("GET", "/api/decisions?subject=x", "").want(400)
	if n := len(mod.do("GET", "/api/decisions?limit=1", "").want(200).items()); n != 1 {
		t.Errorf("%d", n)
	}
	ann.do("GET", "/api/decisions", "").want(403)
}

func TestImport(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	send := func(rows string) answer {
		return op.do("POST", "/api/import", rows, "Content-Type", "application/x-ndjson").want(200)
	}
	rows := `{"type":"comment","key":"c2","post":"p1","author":"u1","parent":"c1","text":"A reply","createdAt":"2015-05-28T21:40:00Z"}
{"type":"user","key":"u1","name":"Julius NM"}

{"type":"post","key":"p1","author":"u1","title":"A video","body":"About it","createdAt":"2013-11-07T06:20:48Z"}
{"type":"comment","key":"c1","post":"p1","author":"u1","text":"Check this out","createdAt":"2015-05-28T21:39:52.376Z"}
{"type":"comment","key":"c3","post":"p1","author":"u1","text":"No date"}
{"type":"comment","key":"c4","post":"nowhere","author":"u1","text":"x"}
{"type":"comment","key":"c5","post":"p1","author":"u1","parent":"c6","text":"x"}
{"type":"comment","key":"c6","post":"p1","author":"u1","parent":"c5","text":"x"}
{"type":"robot","key":"r"}
not json`
	a := send(rows)
	if v := a.json(); v["created"] != 5.0 || v["failed"] != 5.0 {
		t.Fatalf("%s", a.Body)
	}
	items := a.items()
	row := func(i int) map[string]any { return items[i].(map[string]any) }
	if row(1)["line"] != 2.0 || row(2)["line"] != 4.0 || !strings.Contains(row(5)["error"].(string), "post") {
		t.Errorf("%s", a.Body)
	}
	reply := s.m.comments[mustID(t, row(0)["id"])]
	if reply.Parent != mustID(t, row(3)["id"]) || reply.Author.Name != "Julius NM" || reply.CreatedAt.Year() != 2015 {
		t.Errorf("%+v", reply)
	}
	s.clock.advance(time.Second)
	b := send(rows)
	if v := b.json(); v["created"] != 0.0 || v["failed"] != 5.0 || b.items()[2].(map[string]any)["id"] != row(2)["id"] {
		t.Errorf("again: %s", b.Body)
	}
	// Later requests name earlier rows by id.
	c := send(fmt.Sprintf(`{"type":"comment","key":"c7","postId":%q,"authorId":%q,"parentId":%q,"text":"Later"}`, row(2)["id"], row(1)["id"], row(3)["id"]))
	if c.json()["created"] != 1.0 {
		t.Errorf("%s", c.Body)
	}
	op.do("POST", "/api/import", strings.Repeat("{}\n", 1001), "Content-Type", "application/x-ndjson").want(400)
}

func mustID(t *testing.T, v any) domain.ID {
	t.Helper()
	id, err := domain.ParseID(fmt.Sprint(v))
	if err != nil {
		t.Fatal(err)
	}
	return id
}

func TestHealthAndMetrics(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	c := s.anonymous()
	c.do("GET", "/healthz", "").want(200)
	c.do("GET", "/readyz", "").want(200)
	s.g.Drain()
	c.do("GET", "/readyz", "").want(503)
	for _, path := range []string{"/metrics", "/debug/pprof/", "/.git/config"} {
		c.do("GET", path, "").want(404)
	}
}

// The log of decisions is read to its end, page after page.
func TestDecisionLog(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, mod := s.signedIn("ann", 0), s.signedIn("mod", domain.RoleModerator)
	post := ann.post("One")
	for range 4 {
		ann.comment(post, "c")
	}
	seen := map[any]bool{}
	for path := "/api/decisions?limit=2"; path != ""; {
		a := mod.do("GET", path, "").want(200)
		for _, d := range a.items() {
			seen[d.(map[string]any)["id"]] = true
		}
		if path = a.str("next"); path != "" {
			path = "/api/decisions?limit=2&cursor=" + path
		}
	}
	if len(seen) != 5 {
		t.Errorf("%d decisions", len(seen))
	}
	s.m.judge(post, domain.Rejected, "Because.")
	if n := len(mod.do("GET", "/api/decisions?status=rejected", "").want(200).items()); n != 1 {
		t.Errorf("%d were rejected", n)
	}
	cursor := mod.do("GET", "/api/decisions?limit=1", "").want(200).str("next")
	mod.do("GET", "/api/decisions?status=approved&cursor="+cursor, "").want(400)
	mod.do("GET", "/api/decisions?before=yesterday", "").want(400)
}

// Exports of other platforms have threads without a body, deleted comments, authors without a name, and other times when
// they are made again.
func TestImportFromElsewhere(t *testing.T) {
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	send := func(rows string) (items []any) {
		a := op.do("POST", "/api/import", rows, "Content-Type", "application/x-ndjson").want(200)
		if a.json()["failed"] != 0.0 {
			t.Fatalf("%s", a.Body)
		}
		return a.items()
	}
	id := func(items []any, i int) domain.ID { return mustID(t, items[i].(map[string]any)["id"]) }
	rows := `{"type":"user","key":"u","name":"Bea\tB.","email":"Bea@people.example"}
{"type":"post","key":"1","title":"Tom &amp; Ann","format":"html","link":"https://garden.example/","createdAt":"2015-01-01T00:00:00Z","status":"approved"}
{"type":"comment","key":"1","post":"1","author":"u","text":"<p>Hello,</p><p>World.</p>","format":"html","status":"approved"}
{"type":"comment","key":"2","post":"1","parent":"1","status":"deleted"}
{"type":"comment","key":"3","post":"1","parent":"2","text":"Cheap","status":"rejected"}
{"type":"comment","key":"4","post":"1","text":"New to the rules"}
{"type":"comment","key":"5","post":"1","text":"\n"}
{"type":"comment","key":"6","post":"1","text":"*Hello*","format":"markdown","status":"approved"}`
	items := send(rows)
	if c := s.m.comments[id(items, 7)]; c.Format != domain.Markdown || c.Text != "*Hello*" {
		t.Errorf("%+v", c)
	}
	p := s.m.posts[id(items, 1)]
	if p.Title != "Tom & Ann" || p.Body != "https://garden.example/" || p.Status != domain.Approved || !p.Visible() {
		t.Errorf("%+v", p)
	}
	if p.Author.Name != "Unnamed" {
		t.Errorf("by %+v", p.Author)
	}
	for i, want := range []struct {
		text    string
		status  domain.Status
		visible bool
	}{{"Hello,\n\nWorld.", domain.Approved, true}, {"", domain.Approved, false}, {"Cheap", domain.Rejected, false},
		{"New to the rules", domain.Pending, false}, {"", domain.Approved, false}} {
		c := s.m.comments[id(items, 2+i)]
		if c.Text != want.text || c.Status != want.status || c.Visible() != want.visible ||
			!c.CreatedAt.Equal(p.CreatedAt.Add(time.Duration(i)*time.Millisecond)) {
			t.Errorf("comment %d: %+v", i+1, c)
		}
	}
	if u := s.m.users[id(items, 0)]; u.Name != "Bea B." || u.Email != "bea@people.example" || u.Verified {
		t.Errorf("%+v", u)
	}
	if page := op.do("GET", "/posts/"+p.ID.String(), "").want(200); !strings.Contains(string(page.Body),
		`<a href="https://garden.example/" rel="nofollow ugc noopener">https://garden.example/</a></p>`) {
		t.Errorf("the link cannot be clicked: %s", page.Body)
	}
	s.clock.advance(time.Second)
	again := send(strings.ReplaceAll(rows, "2015-01-01T00:00:00Z", "2015-01-01T02:00:00+01:00"))
	for i := range items {
		if again[i].(map[string]any)["created"] != false || id(again, i) != id(items, i) {
			t.Errorf("again: %v, %v before", again[i], items[i])
		}
	}
}

// Who has opened an account with somebody else's address, and never proved it, does not get that person's texts.
func TestImportForOthersAddress(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	eve := s.signedIn("eve", 0).user
	s.m.hashes[eve] = "a password"
	email := s.m.users[eve].Email
	rows := fmt.Sprintf(`{"type":"user","key":"u","name":"Real","email":%q}`, email)
	a := op.do("POST", "/api/import", rows, "Content-Type", "application/x-ndjson").want(200)
	if got := mustID(t, a.items()[0].(map[string]any)["id"]); got == eve {
		t.Errorf("%s", a.Body)
	}
}
