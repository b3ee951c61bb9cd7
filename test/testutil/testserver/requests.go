package testserver

import (
	"bytes"
	"mime/multipart"
	"net/http"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/widgetauth"
)

// Password is the password of every [Member].
const Password = "a long passphrase"

// Must returns v, and panics if there is an error. The stack trace shows which step of a test failed.
func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// Client returns an API client with a token and a default space. Both may be empty.
func (s *Site) Client(token, space string) *client.Client {
	return Must(client.New(s.URL, client.Options{Token: token, Space: space}))
}

// Member is an account with a signed-in client.
type Member struct {
	*client.Client
	ID    domain.ID
	Email string
}

// Member signs up an account whose address is the lowercase name at example.org. Its client defaults to the space.
func (s *Site) Member(tb testing.TB, name, space string) Member {
	c := s.Client("", space)
	email := strings.ToLower(name) + "@example.org"
	u := Must(c.SignUp(tb.Context(), email, Password, name))
	Must(0, c.SignIn(tb.Context(), email, Password))
	return Member{c, u.ID, email}
}

// Browser returns a browser that has signed in with a password.
func (s *Site) Browser(tb testing.TB, email, password string) *widgetauth.Browser {
	tb.Helper()
	b := widgetauth.New(tb, s.URL, "", "")
	b.Submit(b.Do("GET", "/login", ""), "/login", map[string][]string{"email": {email}, "password": {password}})
	return b
}

// Do sends a request with a bearer token, which may be empty, and follows no redirect. The body is JSON below /api/
// and a form elsewhere. The headers are pairs of names and values.
func (s *Site) Do(tb testing.TB, token, method, path, body string, headers ...string) widgetauth.Response {
	tb.Helper()
	direct := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	return widgetauth.Send(tb, direct, method, s.URL+path, body, append(usualHeaders(token, path), headers...)...)
}

// Follow is [Site.Do] with redirects.
func (s *Site) Follow(tb testing.TB, token, method, path, body string) widgetauth.Response {
	tb.Helper()
	return widgetauth.Send(tb, http.DefaultClient, method, s.URL+path, body, usualHeaders(token, path)...)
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
