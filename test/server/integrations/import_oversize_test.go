package integrations_test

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
	s := testserver.Start(t)
	tab := newUploadTab(s)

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
		tab.browser.Client.Transport = withHeaders{
			"Accept":  "text/html",
			"Referer": s.URL + tc.page,
			"Expect":  tc.expect,
		}
		tab.submit(tc.action, make([]byte, tc.size))
		tab.page.Want(http.StatusRequestEntityTooLarge)
		tab.await(tc.want...)
	}

	tab.submit("/api/posts", make([]byte, 1<<20))
	if !strings.HasPrefix(tab.page.Body, "{") {
		t.Errorf("the API's response is %.100s", tab.page.Body)
	}
}
