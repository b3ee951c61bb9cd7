package passkeytest

import (
	"io"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

// A Browser keeps cookies, follows redirects and submits forms.
type Browser struct {
	// Origin is the address that the browser believes it is at. Requests go to Server, which a test may change.
	Origin, Server string
	Transport      http.RoundTripper
	Cookies        map[string]string

	// Status, Path and Body describe the current page.
	Status     int
	Path, Body string

	tb testing.TB
}

// NewBrowser returns a browser for a server on 127.0.0.1, which it calls localhost.
func NewBrowser(tb testing.TB, server string) *Browser {
	return &Browser{
		Origin:    strings.Replace(server, "127.0.0.1", "localhost", 1),
		Server:    server,
		Transport: http.DefaultTransport,
		Cookies:   map[string]string{},
		tb:        tb,
	}
}

// Clone returns a browser with a copy of the cookies and of the current page.
func (b *Browser) Clone() *Browser {
	c := *b
	c.Cookies = maps.Clone(b.Cookies)
	return &c
}

// Open loads a page.
func (b *Browser) Open(path string) *Browser { return b.send("GET", path, nil) }

// Post sends a form.
func (b *Browser) Post(path string, form url.Values) *Browser { return b.send("POST", path, form) }

func (b *Browser) send(method, path string, form url.Values) *Browser {
	req := must(http.NewRequestWithContext(b.tb.Context(), method, b.Server+path, strings.NewReader(form.Encode())))
	_, req.Host, _ = strings.Cut(b.Origin, "://")
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	req.Header.Set("Origin", b.Origin)
	req.Header.Set("Referer", b.Origin+b.Path)
	for name, value := range b.Cookies {
		req.AddCookie(&http.Cookie{Name: name, Value: value})
	}
	resp := must(b.Transport.RoundTrip(req))
	defer resp.Body.Close()
	for _, c := range resp.Cookies() {
		b.Cookies[c.Name] = c.Value
		if c.Value == "" {
			delete(b.Cookies, c.Name)
		}
	}
	if resp.StatusCode == http.StatusSeeOther {
		return b.Open(resp.Header.Get("Location"))
	}
	b.Status, b.Path, b.Body = resp.StatusCode, path, string(must(io.ReadAll(resp.Body)))
	return b
}

// Want fails the test unless the page has the status and contains the text.
func (b *Browser) Want(status int, text string) *Browser {
	b.tb.Helper()
	if b.Status != status || !strings.Contains(b.Body, text) {
		_, main, _ := strings.Cut(b.Body, "<main")
		b.tb.Fatalf("%s: status %d, want %d and %q in:\n%.3000s", b.Path, b.Status, status, text, main)
	}
	return b
}

// form finds the first form for which match is true, and returns it with its hidden fields and the given pairs.
func (b *Browser) form(match func(*html.Node) bool, pairs []string) (*html.Node, url.Values) {
	b.tb.Helper()
	for form := range must(html.Parse(strings.NewReader(b.Body))).Descendants() {
		if form.Data != "form" || !match(form) {
			continue
		}
		values := url.Values{}
		for n := range form.Descendants() {
			if attribute(n, "type") == "hidden" {
				values.Add(attribute(n, "name"), attribute(n, "value"))
			}
		}
		for i := 0; i < len(pairs); i += 2 {
			values.Set(pairs[i], pairs[i+1])
		}
		return form, values
	}
	b.Want(0, "the form")
	return nil, nil
}

// Submit sends the first ordinary form whose action ends in the given text, with pairs of names and values.
func (b *Browser) Submit(action string, pairs ...string) *Browser {
	b.tb.Helper()
	form, values := b.form(func(n *html.Node) bool {
		return strings.HasSuffix(attribute(n, "action"), action) && attribute(n, "data-passkey") == ""
	}, pairs)
	return b.Post(attribute(form, "action"), values)
}

// Ceremony runs the ceremony of the page's passkey form, and returns the request without sending it.
func (b *Browser) Ceremony(a *Authenticator, pairs ...string) (action string, values url.Values) {
	b.tb.Helper()
	form, values := b.form(func(n *html.Node) bool { return attribute(n, "data-passkey") != "" }, pairs)
	values.Set("passkey", a.Respond(b.Origin, attribute(form, "data-options")))
	return attribute(form, "action"), values
}

// Present submits the page's passkey form.
func (b *Browser) Present(a *Authenticator, pairs ...string) *Browser {
	b.tb.Helper()
	return b.Post(b.Ceremony(a, pairs...))
}

func attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}
