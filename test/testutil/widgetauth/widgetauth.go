// Package widgetauth plays the browser's part in the comment widget's sign-in, over plain HTTP.
package widgetauth

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/htmlform"
)

// A Response has been read completely.
type Response struct {
	Status int
	Header http.Header
	Body   string // empty for an event stream
	Path   string // of the last request, after redirects

	tb testing.TB
}

// Want ends the test unless the response has the status and contains the texts.
func (r Response) Want(status int, texts ...string) Response {
	r.tb.Helper()
	if r.Status != status || slices.ContainsFunc(texts, func(s string) bool { return !strings.Contains(r.Body, s) }) {
		r.tb.Fatalf("%s: got status %d, want %d with %q:\n%s", r.Path, r.Status, status, texts, r.Body)
	}
	return r
}

// Form returns a page's visible text, and the values that the form with the ID would send.
func (r Response) Form(id string) (text string, form url.Values) {
	r.tb.Helper()
	return htmlform.Parse(r.tb, strings.NewReader(r.Body), id)
}

// Field returns a string field of a JSON response, or "".
func (r Response) Field(name string) string {
	var fields map[string]any
	_ = json.Unmarshal([]byte(r.Body), &fields) // other responses have no fields
	text, _ := fields[name].(string)
	return text
}

// A Browser has cookies for one server, and a page of the site Origin open that embeds Space.
type Browser struct {
	Server, Origin, Space string
	// Verifier belongs to the pop-up that was opened last.
	Verifier string
	Client   *http.Client

	tb testing.TB
}

// New returns a browser without cookies. It follows only relative redirects, so it never leaves the server.
func New(tb testing.TB, server, origin, space string) *Browser {
	jar, _ := cookiejar.New(nil) // never fails
	b := &Browser{Server: server, Origin: origin, Space: space, tb: tb}
	b.Client = &http.Client{
		Jar: jar,
		CheckRedirect: func(r *http.Request, _ []*http.Request) error {
			if !strings.HasPrefix(r.Response.Header.Get("Location"), "/") {
				return http.ErrUseLastResponse
			}
			return nil
		},
	}
	tb.Cleanup(b.Client.CloseIdleConnections)
	return b
}

// Do sends a request with the browser's cookies. See [Send].
func (b *Browser) Do(method, path, body string, headers ...string) Response {
	b.tb.Helper()
	return Send(b.tb, b.Client, method, b.Server+path, body, headers...)
}

// Send sends a request. The headers are pairs of names and values; empty values are left out.
func Send(tb testing.TB, c *http.Client, method, url, body string, headers ...string) Response {
	tb.Helper()
	req, err := http.NewRequestWithContext(tb.Context(), method, url, strings.NewReader(body))
	if err != nil {
		tb.Fatal(err)
	}
	for pair := range slices.Chunk(headers, 2) {
		if pair[1] != "" {
			req.Header.Set(pair[0], pair[1])
		}
	}
	resp, err := c.Do(req)
	if err != nil {
		tb.Fatal(err)
	}
	defer resp.Body.Close()
	var text []byte
	if resp.Header.Get("Content-Type") != "text/event-stream" {
		if text, err = io.ReadAll(resp.Body); err != nil {
			tb.Fatal(err)
		}
	}
	return Response{resp.StatusCode, resp.Header, string(text), resp.Request.URL.Path, tb}
}

// Fetch sends a JSON request from the embedding page. The token may be empty.
func (b *Browser) Fetch(token, method, path, body string) Response {
	b.tb.Helper()
	if token != "" {
		token = "Bearer " + token
	}
	return b.Do(method, path, body, "Origin", b.Origin, "Authorization", token, "Content-Type", "application/json",
		"If-Match", "*")
}

// Open opens the pop-up with a new verifier, and returns its first page.
func (b *Browser) Open(page string) Response {
	b.tb.Helper()
	b.Verifier = rand.Text() + rand.Text()
	sum := sha256.Sum256([]byte(b.Verifier))
	challenge := base64.RawURLEncoding.EncodeToString(sum[:])
	query := url.Values{"space": {b.Space}, "return": {page}, "challenge": {challenge}}
	return b.Do("GET", "/embed/signin?"+query.Encode(), "")
}

var hiddenField = regexp.MustCompile(`<input type="hidden" name="(\w+)" value="([^"]*)"`)

// Submit sends a page's form with its hidden fields and the given ones.
func (b *Browser) Submit(page Response, action string, fields url.Values) Response {
	b.tb.Helper()
	_, form, found := strings.Cut(page.Body, `<form method="post" action="`+action+`"`)
	if !found {
		b.tb.Fatalf("no form for %s: %d %s", action, page.Status, page.Body)
	}
	form, _, _ = strings.Cut(form, "</form>")
	for _, m := range hiddenField.FindAllStringSubmatch(form, -1) {
		fields.Set(m[1], html.UnescapeString(m[2]))
	}
	return b.Do("POST", action, fields.Encode(), "Content-Type", "application/x-www-form-urlencoded")
}

// Authorize goes through the pop-up, signing in if necessary, and returns the code.
func (b *Browser) Authorize(email, password string) string {
	b.tb.Helper()
	page := b.Open(b.Origin + "/article")
	if strings.Contains(page.Body, `action="/login"`) {
		page = b.Submit(page, "/login", url.Values{"email": {email}, "password": {password}})
	}
	return Code(b.Submit(page, "/embed/authorize", url.Values{"allow": {"1"}}))
}

// Code returns the code in a redirect to the embedding page, or "".
func Code(redirect Response) string {
	_, fragment, _ := strings.Cut(redirect.Header.Get("Location"), "#")
	result, _ := url.ParseQuery(fragment) // a malformed fragment has no code
	return result.Get("ticketing-code")
}

// Exchange requests tokens for one kind of credential. A code is sent with the verifier.
func (b *Browser) Exchange(kind, credential string) Response {
	b.tb.Helper()
	grant := map[string]string{kind: credential}
	if kind == "code" {
		grant["verifier"] = b.Verifier
	}
	body, _ := json.Marshal(grant) // strings always encode
	return b.Fetch("", "POST", "/api/embed/token?space="+b.Space, string(body))
}

// Tokens is Exchange for a credential that must be accepted.
func (b *Browser) Tokens(kind, credential string) (access, refresh string) {
	b.tb.Helper()
	r := b.Exchange(kind, credential)
	if r.Status != http.StatusOK {
		b.tb.Fatalf("exchanging a %s: %d %s", kind, r.Status, r.Body)
	}
	return r.Field("accessToken"), r.Field("refreshToken")
}
