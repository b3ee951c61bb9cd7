package contract

import (
	"fmt"
	"io"
	"mime"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
)

const (
	exampleBlog = "../../examples/static-blog"
	// recordFaults runs first on every page. It keeps exceptions and policy violations across reloads.
	recordFaults = `for (const type of ["error", "unhandledrejection", "securitypolicyviolation"]) {
		addEventListener(type, e => sessionStorage.faults = (sessionStorage.faults ?? "") +
			[type, e.message, e.reason, e.violatedDirective, e.blockedURI].join(" "));
	}`
	// hashRouter redirects from a fragment that is not a route, as common routers do.
	hashRouter = `if (!/^#[/!]/.test(location.hash)) history.replaceState(null, "", "#/");`
	appHead    = `<link rel="canonical" href="/app/"><script src="/router.js"></script><title>`
)

// A blog is the example site on one site (localhost), with its comments on a server on another (127.0.0.1).
type blog struct {
	*server
	origin string
	staff  *client
}

// startBlog follows the example's README.
func startBlog(t *testing.T, env ...string) *blog {
	t.Helper()
	return serveWith(t, t.TempDir(), append(operatorEnv(), env...)).hostBlog()
}

// hostBlog starts the example site, with its comments on s.
func (s *server) hostBlog() *blog {
	t := s.t
	t.Helper()
	b := &blog{server: s}
	site := httptest.NewUnstartedServer(b)
	b.origin = "http://" + strings.Replace(site.Listener.Addr().String(), "127.0.0.1", "localhost", 1)
	site.Start()
	t.Cleanup(site.Close)
	b.staff = b.operator()
	b.staff.must(t, 201, "POST", "/api/spaces", map[string]any{"slug": "blog", "name": "The Allotment", "public": true})
	b.allowGuests("")
	return b
}

func (b *blog) allowGuests(policy string) {
	b.staff.must(b.t, 200, "PUT", "/api/embed/settings?space=blog",
		map[string]any{"origins": []string{b.origin}, "guests": policy})
}

func (b *blog) importDisqus() {
	b.t.Helper()
	export, err := b.exampleFile("disqus.xml")
	file := filepath.Join(b.t.TempDir(), "disqus.xml")
	if err == nil {
		err = os.WriteFile(file, []byte(export), 0o600)
	}
	if err != nil {
		b.t.Fatal(err)
	}
	if out, err := b.operate("import", "disqus", file, "--space", "blog"); err != nil {
		b.t.Fatalf("%v\n%s", err, out)
	}
	b.awaitCount("/tomatoes/", 5)
	b.awaitCount("/compost/", 1)
}

// exampleFile returns a file of the example with the addresses of this test.
func (b *blog) exampleFile(name string) (string, error) {
	text, err := os.ReadFile(filepath.Join(exampleBlog, name))
	return strings.NewReplacer("http://127.0.0.1:8080", b.url, "http://localhost:8000", b.origin,
		`<link rel="stylesheet"`, `<script src="/faults.js"></script><link rel="stylesheet"`,
	).Replace(string(text)), err
}

// ServeHTTP serves the example. Any other directory is an article with a widget. /cookies sets and echoes a cookie,
// and /app/ is a single-page app.
func (b *blog) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name := path.Clean(r.URL.Path)
	switch {
	case name == "/faults.js" || name == "/router.js":
		w.Header().Set("Content-Type", "text/javascript")
		_, _ = io.WriteString(w, map[string]string{"/faults.js": recordFaults, "/router.js": hashRouter}[name])
		return
	case name == "/cookies":
		w.Header().Set("Set-Cookie", "control=1; SameSite=None; Secure")
		w.Header().Set("Access-Control-Allow-Origin", r.Header.Get("Origin"))
		w.Header().Set("Access-Control-Allow-Credentials", "true")
		w.Header().Set("Content-Type", "text/html")
		_, _ = fmt.Fprintf(w, "%d cookies", len(r.Cookies()))
		return
	case path.Ext(name) == "":
		name += "/index.html"
	}
	text, err := b.exampleFile(name)
	if err != nil && path.Ext(name) == ".html" {
		text, err = b.exampleFile("compost/index.html")
	}
	if err != nil {
		http.NotFound(w, r)
		return
	}
	if name == "/app/index.html" {
		text = strings.Replace(text, "<title>", appHead, 1)
	}
	w.Header().Set("Content-Type", mime.TypeByExtension(path.Ext(name)))
	_, _ = io.WriteString(w, text)
}

// comment posts through the API. The parent may be empty.
func (b *blog) comment(by *client, page, parent, text string) reply {
	b.t.Helper()
	body := map[string]string{"url": b.origin + page, "text": text, "format": "markdown"}
	if parent != "" {
		body["parentId"] = parent
	}
	return by.must(b.t, 201, "POST", "/api/embed/comments?space=blog", body)
}

// publish posts a comment, and waits until it is public.
func (b *blog) publish(by *client, page, parent, text string) reply {
	b.t.Helper()
	c := b.comment(by, page, parent, text)
	visitor, query := b.client(), "/api/embed/thread?space=blog&strings=0&limit=1&url="+escaped(b.origin+page)
	wait(b.t, "publication of "+text, func() bool {
		r, _ := visitor.do(b.t.Context(), "GET", query+"&comment="+c.str("id"), nil)
		return strings.Contains(r.raw, `"comment":{"id":"`+c.str("id"))
	})
	return c
}

func (b *blog) awaitCount(page string, n int) {
	b.t.Helper()
	visitor := b.client()
	wait(b.t, fmt.Sprint(page, " has ", n, " comments"), func() bool {
		r := visitor.must(b.t, 200, "GET", "/api/embed/counts?space=blog&url="+escaped(b.origin+page), nil)
		return strings.Contains(r.raw, fmt.Sprintf("[%d]", n))
	})
}

// openTicket waits for the open ticket of a kind about a comment.
func (b *blog) openTicket(kind, comment string) (ticket map[string]any) {
	b.t.Helper()
	wait(b.t, "a ticket of kind "+kind, func() bool {
		items, _ := b.staff.must(b.t, 200, "GET", "/api/tickets?space=blog&kind="+kind, nil).body["items"].([]any)
		for _, item := range items {
			if ticket, _ = item.(map[string]any); ticket["subject"] == comment && ticket["state"] != "closed" {
				return true
			}
		}
		return false
	})
	return ticket
}

func (b *blog) decide(kind, comment, outcome string) {
	b.t.Helper()
	b.staff.must(b.t, 200, "POST", fmt.Sprintf("/api/tickets/%s/decide", b.openTicket(kind, comment)["id"]),
		map[string]string{"outcome": outcome, "note": "Off topic."})
}

func commentPath(c reply) string { return "/api/posts/" + c.str("postId") + "/comments/" + c.str("id") }
