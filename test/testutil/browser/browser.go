// Package browser sends requests and reads pages as a browser without JavaScript does. It also plays the browser's part
// in the comment widget's sign-in.
package browser

import (
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
)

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

// DisableRedirects makes the browser return each redirect instead of following it.
func (b *Browser) DisableRedirects() {
	b.Client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
}

// Do sends a request with the browser's cookies. See [Send].
func (b *Browser) Do(method, path, body string, headers ...string) Response {
	b.tb.Helper()
	return Send(b.tb, b.Client, method, b.Server+path, body, headers...)
}

// Get requests a page with the browser's cookies.
func (b *Browser) Get(path string, headers ...string) Response {
	b.tb.Helper()
	return b.Do(http.MethodGet, path, "", headers...)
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
