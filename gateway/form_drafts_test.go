package gateway

import (
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"ticketing/domain"
)

var hiddenField = regexp.MustCompile(`<input type="hidden" name="([^"]+)" value="([^"]*)">`)

// signIn submits the sign-in page that a form has led to.
func (b *browser) signIn(page response, email string) response {
	b.t.Helper()
	v := url.Values{"email": {email}, "password": {"correct horse battery"}}
	for _, f := range hiddenField.FindAllStringSubmatch(string(page.Body), -1) {
		v.Set(f[1], html.UnescapeString(f[2]))
	}
	return b.send("POST", "/login", v.Encode())
}

// After a session has expired, signing in restores the form's text without submitting it.
func TestTextOutlivesTheSession(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.anonymous().do("POST", "/api/users/signup", signUpAnn).want(201)
	b := s.browser()
	post := s.signedIn("bob", 0).post("A title")
	const text = "Two lines,\nand <b>\"quotes\"</b> & more."
	for path, field := range map[string]string{"/new": "body", "/posts/" + post.String() + "/comments": "text",
		"/ask": "text"} {
		b.cookies = map[string]string{"session": "over"}
		page := b.send("POST", path, encoded(csrfField, "old", keyField, "0123456789abcdef", "title", "A title", field,
			text)).want(401)
		if page.Header.Get("WWW-Authenticate") != "" ||
			!strings.Contains(string(page.Body), "Your text will be restored") {
			t.Fatalf("%s: %v %s", path, page.Header, page.Body)
		}
		posts, tickets := len(s.node.posts()), len(s.node.tickets(domain.TicketFilter{}))
		form := b.signIn(page, "ann@example.org").want(409)
		if !strings.Contains(string(form.Body), "has not been submitted yet") ||
			!strings.Contains(html.UnescapeString(string(form.Body)), text) {
			t.Errorf("%s: %s", path, form.Body)
		}
		if !strings.Contains(string(form.Body), `action="`+path+`"`) || len(s.node.posts()) != posts ||
			len(s.node.tickets(domain.TicketFilter{})) != tickets {
			t.Errorf("%s: the form leads elsewhere, or was sent", path)
		}
	}
	// A wrong password keeps the draft.
	b.cookies = map[string]string{}
	page := b.send("POST", "/new", encoded("title", "A title", "body", text)).want(401)
	again := b.signIn(response{t, 401, nil, []byte(strings.Replace(string(page.Body), `name="next"`, `name="password"`,
		1))}, "ann@example.org").want(401)
	if form := b.signIn(again, "ann@example.org").want(409); !strings.Contains(html.UnescapeString(string(form.Body)),
		text) {
		t.Errorf("%s", form.Body)
	}
}

// An error page keeps the typed text. After a success, the next page tells the browser to discard its draft.
func TestPagesAfterForms(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	b := s.browser()
	b.cookies["session"] = s.signedIn("ann", 0).cookie
	if a := b.send("POST", "/new", encoded(csrfField, "old", "title", "A title", "body",
		"A long text.")).want(403); !strings.Contains(string(a.Body), "A long text.") {
		t.Errorf("%s", a.Body)
	}
	a := b.send("POST", "/new", encoded(csrfField, b.token("/new"), keyField, "0123456789abcdef", "title", "A title",
		"body", "A long text.")).want(303)
	if live := b.send("GET", "/", "", "HX-Request", "true").want(200); strings.Contains(string(live.Body),
		"data-sent") {
		t.Error("a live page takes the mark of another")
	}
	if next := b.send("GET", a.Header.Get("Location"), "").want(200); !strings.Contains(string(next.Body),
		`data-sent="0123456789abcdef"`) {
		t.Errorf("%s", next.Body)
	}
	if later := b.send("GET", "/", "").want(200); strings.Contains(string(later.Body), "data-sent") {
		t.Error("it is said twice")
	}
}
