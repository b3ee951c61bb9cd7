package testserver

import (
	"bytes"
	"encoding/json"
	"errors"
	"mime/multipart"
	"net/http"
	"slices"
	"strings"

	"ticketing/client"
	"ticketing/test/testutil/browser"
)

// Must returns v, and panics if there is an error. The stack trace shows which step of a test failed.
func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// StatusOf takes the results of a client's call, and returns the HTTP status of its error. Any success is 200.
func StatusOf(_ any, err error) int {
	if refusal, ok := errors.AsType[*client.Error](err); ok {
		return refusal.Status
	}
	return Must(http.StatusOK, err)
}

// Client returns an API client with a token and a default space. Both may be empty.
func (s *Site) Client(token, space string) *client.Client {
	return Must(client.New(s.URL, client.Options{Token: token, Space: space}))
}

// Do sends a request with a bearer token, which may be empty, and follows no redirect. The body is JSON below /api/
// and a form elsewhere. The headers are pairs of names and values.
func (s *Site) Do(token, method, path, body string, headers ...string) browser.Response {
	s.T.Helper()
	direct := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	return browser.Send(s.T, direct, method, s.URL+path, body, append(usualHeaders(token, path), headers...)...)
}

// Get is [Site.Do] with the method GET.
func (s *Site) Get(token, path string, headers ...string) browser.Response {
	s.T.Helper()
	return s.Do(token, http.MethodGet, path, "", headers...)
}

// DoJSON is [Site.Do] with a body that it encodes as JSON.
func (s *Site) DoJSON(token, method, path string, body any, headers ...string) browser.Response {
	s.T.Helper()
	return s.Do(token, method, path, JSON(body), append([]string{"Content-Type", "application/json"}, headers...)...)
}

// Follow is [Site.Do] with redirects.
func (s *Site) Follow(token, method, path, body string) browser.Response {
	s.T.Helper()
	return browser.Send(s.T, http.DefaultClient, method, s.URL+path, body, usualHeaders(token, path)...)
}

// Upload posts a form with a file; see [Multipart].
func (s *Site) Upload(token, path, filename string, content []byte, fields ...string) browser.Response {
	s.T.Helper()
	body, contentType := Multipart(filename, content, fields...)
	return s.Do(token, http.MethodPost, path, body, "Content-Type", contentType)
}

func usualHeaders(token, path string) []string {
	contentType := "application/x-www-form-urlencoded"
	if strings.HasPrefix(path, "/api/") {
		contentType = "application/json"
	}
	if token != "" {
		token = "Bearer " + token
	}
	return []string{"Content-Type", contentType, "Authorization", token}
}

// JSON returns the JSON encoding of v.
func JSON(v any) string { return string(Must(json.Marshal(v))) }

// Multipart encodes a form from pairs of names and values. If there is content, the field "file" has it.
func Multipart(filename string, content []byte, fields ...string) (body, contentType string) {
	var b bytes.Buffer
	w := multipart.NewWriter(&b)
	for pair := range slices.Chunk(fields, 2) {
		Must(0, w.WriteField(pair[0], pair[1]))
	}
	if content != nil {
		Must(Must(w.CreateFormFile("file", filename)).Write(content))
	}
	Must(0, w.Close())
	return b.String(), w.FormDataContentType()
}
