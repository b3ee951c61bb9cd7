package content_test

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/test/testutil/testserver"
)

// withHeaders adds what browsers send with a form.
type withHeaders map[string]string

func (h withHeaders) RoundTrip(r *http.Request) (*http.Response, error) {
	for name, value := range h {
		r.Header.Set(name, value)
	}
	return http.DefaultTransport.RoundTrip(r)
}

func TestOversizeFormIsShownAgain(t *testing.T) {
	t.Parallel()
	b := signIn(t, testserver.Start(t))
	for _, tc := range []struct {
		page, action string
		size         int
		expect       string
		want         []string
	}{
		{"/appearance", "/appearance", 1_500_000, "", []string{"at most 1 MB", `type="file"`}},
		{"/admin/imports", "/admin/imports", 40 << 20, "", []string{"15 MB", "ticketing import", `type="file"`}},
		{"/elsewhere", "/admin/imports", 16 << 20, "100-continue", []string{"15 MB", `type="file"`}},
		{"/plugins/scripts", "/plugins/scripts/save", 5 << 20, "", []string{"at most 4 MB"}},
		{"/moderation/lists", "/moderation/lists", 5 << 20, "", []string{"at most 4 MB", `type="file"`}},
		{"/new", "/new", 42 << 20, "", []string{"at most 40 MB", "<textarea"}},
	} {
		b.Client.Transport = withHeaders{"Accept": "text/html", "Referer": b.Server + tc.page,
			"Expect": tc.expect}
		if b.submit(tc.action, make([]byte, tc.size)); b.status != http.StatusRequestEntityTooLarge {
			t.Errorf("%s: status %d", tc.action, b.status)
		}
		b.await(tc.want...)
	}
	if b.submit("/api/posts", make([]byte, 1<<20)); !strings.HasPrefix(b.page, "{") {
		t.Errorf("the API's response is %.100s", b.page)
	}
}
