package browser

import (
	"encoding/json"
	"html"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
)

// A Response has been read completely.
type Response struct {
	Status int
	Header http.Header
	Body   string // empty for an event stream
	Path   string // of the last request, after redirects

	tb testing.TB
}

// Want ends the test unless the response has the status, and its body contains the texts.
func (r Response) Want(status int, texts ...string) Response {
	r.tb.Helper()
	r.require(status, r.Body, texts)
	return r
}

// WantText is [Response.Want] for a page's visible text.
func (r Response) WantText(status int, texts ...string) Response {
	r.tb.Helper()
	r.require(status, r.Text(), texts)
	return r
}

func (r Response) require(status int, content string, texts []string) {
	r.tb.Helper()
	if r.Status != status {
		r.tb.Fatalf("%s: got status %d, want %d:\n%s", r.Path, r.Status, status, assert.Excerpt(content))
	}
	if !assert.Contains(r.tb, r.Path, content, texts...) {
		r.tb.FailNow()
	}
}

// WantSuccess ends the test unless the status is 2xx.
func (r Response) WantSuccess() Response {
	r.tb.Helper()
	if r.Status/100 != 2 {
		r.tb.Fatalf("%s: got status %d, want a success:\n%s", r.Path, r.Status, assert.Excerpt(r.Body))
	}
	return r
}

// WantRedirect ends the test unless a form was accepted: the status is 303, and the target is not the sign-in page.
func (r Response) WantRedirect() Response {
	r.tb.Helper()
	r.Want(http.StatusSeeOther)
	if strings.HasPrefix(r.Location(), "/login") {
		r.tb.Fatalf("%s redirects to the sign-in page", r.Path)
	}
	return r
}

// Lacks fails the test if the body contains any of the texts.
func (r Response) Lacks(texts ...string) Response {
	r.tb.Helper()
	assert.Lacks(r.tb, r.Path, r.Body, texts...)
	return r
}

// Location returns the target of a redirect, or "".
func (r Response) Location() string { return r.Header.Get("Location") }

// Text returns a page's visible text, with single spaces and without the options of menus.
func (r Response) Text() string {
	r.tb.Helper()
	text, _ := r.Form("")
	return text
}

// Link returns the first link or form action on a page that contains part.
func (r Response) Link(part string) string {
	r.tb.Helper()
	pattern := regexp.MustCompile(`(?:href|action)="([^"]*` + regexp.QuoteMeta(part) + `[^"]*)"`)
	found := pattern.FindStringSubmatch(r.Body)
	if found == nil {
		r.tb.Fatalf("%s has no link or form with %q:\n%s", r.Path, part, assert.Excerpt(r.Body))
	}
	return html.UnescapeString(found[1])
}

// Decode stores a JSON response in v.
func (r Response) Decode(v any) {
	r.tb.Helper()
	if err := json.Unmarshal([]byte(r.Body), v); err != nil {
		r.tb.Fatalf("%s: %v:\n%s", r.Path, err, assert.Excerpt(r.Body))
	}
}

// Field returns a string field of a JSON response, or "".
func (r Response) Field(name string) string {
	var fields map[string]any
	_ = json.Unmarshal([]byte(r.Body), &fields) // other responses have no fields
	text, _ := fields[name].(string)
	return text
}
