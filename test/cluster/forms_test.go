package cluster

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"mime/multipart"
	"net/http"
	"net/url"
	"path"
	"regexp"
	"testing"

	"ticketing/test/testutil/browser"
)

var hiddenField = regexp.MustCompile(`name="(csrf_token|preview)" value="([^"]*)"`)

// openBrowser returns a browser in which a user has signed in, or a visitor's if email is empty.
func openBrowser(tb testing.TB, n *Node, email string) *browser.Browser {
	b := browser.New(tb, n.URL, "", "")
	if email != "" {
		b.Submit(b.Get("/login"), "/login", url.Values{"email": {email}, "password": {operatorPassword}})
	}
	return b
}

// submitForm submits a page's form as the operator, with text as a compressed CSV file unless it is nil. It returns the
// last segment of the next page's path.
func submitForm(tb testing.TB, n *Node, page string, text []byte, fields map[string]string) (next string, _ error) {
	operator := openBrowser(tb, n, operatorEmail)
	for _, m := range hiddenField.FindAllStringSubmatch(operator.Get(page).Want(http.StatusOK).Body, -1) {
		fields[m[1]] = m[2]
	}

	var body bytes.Buffer // writes to it do not fail
	form := multipart.NewWriter(&body)
	for name, value := range fields {
		_ = form.WriteField(name, value)
	}
	if text != nil {
		file, _ := form.CreateFormFile("file", "a.csv.gz")
		z := gzip.NewWriter(file)
		_, _ = z.Write(text)
		_ = z.Close()
	}
	_ = form.Close()

	r := operator.Do(http.MethodPost, page, body.String(), "Content-Type", form.FormDataContentType())
	if r.Status != http.StatusOK {
		return "", fmt.Errorf("status %d: %s", r.Status, r.Text())
	}
	return path.Base(r.Path), nil
}
